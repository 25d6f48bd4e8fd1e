// The provenance record of an adapter, and what it means for exports, studies, withdrawals and retraining.

import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { productVersion } from '../../../src-enclave/common/base/assets.ts';
import { unpackFiles } from '../../../src-enclave/federation/counts/model-files.ts';
import { floatTensors, readSafetensorsFile } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { certificateOf } from '../../../src-enclave/data/registry/withdrawal.ts';
import { storedAdapterHash } from '../../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { openSite, wardColumns, wardRows } from '../../support/provenance-site.ts';

type Site = Awaited<ReturnType<typeof openSite>>;

const lora = ['--epochs', '1', '--learning-rate', '0.01', '--dropout', '0'];
const noise = (epsilon: number): string[] => ['--epsilon', String(epsilon), '--epochs', '1'];
const wards = ['--task', 'classification', '--labels', 'north,south', '--max-tokens', '16'];

function fileIn(site: Site, rows: string): readonly string[] {
  writeFileSync(site.at('Quernheim.csv'), rows);
  return ['--data', 'Quernheim.csv', ...wardColumns];
}

async function withdrawTen(site: Site): Promise<void> {
  writeFileSync(site.at('keys.txt'), Array.from({ length: 10 }, (_, person) => `p${person}`).join('\n'));
  await site.succeeds('consent', 'withdraw', '--keys', 'keys.txt', '--yes', ...site.unlock);
}

const certificateIn = async (site: Site) =>
  await site.steward(async ({ vault }) => await Promise.resolve(certificateOf(vault, 'WC-0001').certificate));
const runOf = (site: Site, folder: string) => site.provenance(folder, 'adapter')?.lineage[0].run;
const parentOf = (site: Site, folder: string) => site.provenance(folder, 'adapter')?.lineage[0].from;
const nameOf = (site: Site, folder: string): string =>
  `${folder} (${storedAdapterHash(site.at(folder, 'adapter')).slice(0, 12)})`;

const despiteWithdrawal = ({ unlock }: { readonly unlock: readonly string[] }) => [...unlock, '--allow-withdrawn'];

describe('a run that starts from an earlier adapter', () => {
  it('claims no ε that its parent lacked, and is retrained from the retrained parent', async () => {
    const site = await openSite();
    const letters = await site.register('letters', wardRows(60));
    await site.train('first', ...letters, ...lora);
    await site.train('second', ...letters, '--from', 'first', ...noise(0.5));
    const own = {
      kind: 'train',
      datasets: [{ kind: 'registered', name: 'letters@1' }],
      unit: 'person',
      isTestRun: false,
      fineTuning: expect.any(String),
    };
    expect(site.provenance('second', 'adapter')).toEqual({
      lineage: [
        {
          ...own,
          run: expect.stringMatching(/^run-second-/),
          privacy: { epsilon: 0.5, delta: 1e-5 },
          from: nameOf(site, 'first'),
        },
        { ...own, run: runOf(site, 'first'), privacy: null },
      ],
      revealsText: [],
      release: productVersion(),
    });
    expect(site.read('second', 'report.html')).toContain('does not cover what the earlier adapter first');
    expect(site.read('second', 'report.html')).not.toContain('an attacker who has the finished model');
    const before = await site.exported('second');
    for (const said of [before.card, before.text]) {
      expect(said).toContain(`builds on the earlier adapter ${nameOf(site, 'first')}, which was trained without it`);
      expect(said).not.toMatch(/ε|withdrawn/);
    }

    await withdrawTen(site);
    const alone = await site.cloister(
      'consent',
      'retrain',
      'WC-0001',
      '--run',
      runOf(site, 'second') ?? '',
      ...site.unlock,
    );
    expect(alone.last).toMatchObject({
      code: 'not-permitted',
      message: expect.stringContaining('no retrained version'),
    });
    expect((await certificateIn(site)).retrained).toEqual([]);
    await site.succeeds('consent', 'retrain', 'WC-0001', ...site.unlock);
    expect(parentOf(site, 'second-WC-0001')).toBe(nameOf(site, 'first-WC-0001'));
    expect(storedAdapterHash(site.at('first-WC-0001/adapter'))).not.toBe(storedAdapterHash(site.at('first/adapter')));
    expect((await certificateIn(site)).retrained).toMatchObject(
      ['first', 'second'].map((run) => ({ run: runOf(site, run), by: runOf(site, `${run}-WC-0001`) })),
    );

    const refusal = async (...flags: string[]) =>
      (await site.cloister('export', 'first', '--format', 'onnx', '--out', 'refused', '--allow-unusable', ...flags))
        .last;
    expect(await refusal(...site.unlock)).toMatchObject({
      code: 'model-withdrawn',
      message: expect.stringContaining('cloister consent retrain WC-0001'),
    });
    expect(await refusal()).toMatchObject({ code: 'vault-locked' });
    expect(existsSync(site.at('refused'))).toBe(false);
    const after = await site.exported('first', ...despiteWithdrawal(site));
    for (const said of [after.card, after.text]) expect(said).toContain('has since been withdrawn (WC-0001)');
    expect((await site.logged('adapter.exported')).at(-1)?.ids).toEqual({
      format: 'onnx',
      run: runOf(site, 'first'),
      certificate: 'WC-0001',
    });
    expect((await site.logged('adapter.exported')).at(-1)?.counts).toMatchObject({ allowWithdrawn: 1 });
    expect((await site.exported('first', '--unchecked')).card).toMatch(/stored data was locked.*\(WC-0001\)/);
    expect((await site.exported('second-WC-0001', ...site.unlock)).card).not.toContain('withdrawn');
    const late = await site.train('late', ...letters, '--from', 'first', ...lora);
    expect(late.text).toMatch(/"earlier-adapter-withdrawn".*WC-0001/);
  });

  it('is affected by a withdrawal from its parent’s data, whatever it was trained on itself', async () => {
    const site = await openSite();
    await site.train('first', ...(await site.register('letters', wardRows(40))), ...lora);
    const others = await site.register('others', wardRows(40, 'q'));
    await site.train('other', ...others, '--from', 'first', ...lora);
    await site.train('unrelated', ...others, ...lora);
    await site.train('file', ...fileIn(site, wardRows(40, 'r')), '--from', 'other', ...lora);
    expect((await site.study('wards', ...wards, '--from', 'file')).exitCode).toBe(0);
    await withdrawTen(site);
    const first = runOf(site, 'first');
    expect((await certificateIn(site)).notUndone.map(({ run, buildsOn }) => [run, buildsOn])).toEqual([
      [first, undefined],
      [runOf(site, 'other'), first],
      [expect.stringMatching(/^run-file-/), first],
      ['study-wards', first],
    ]);
    expect((await site.exported('file', ...despiteWithdrawal(site))).card).toContain('withdrawn (WC-0001)');
    expect((await site.exported('unrelated', ...site.unlock)).card).not.toContain('withdrawn');
    expect((await site.study('later', ...wards, '--from', 'file', ...site.unlock)).last).toMatchObject({
      code: 'model-withdrawn',
    });
    expect((await site.study('later', ...wards, '--from', 'file', ...despiteWithdrawal(site))).text).toContain(
      'withdrawn (WC-0001)',
    );
    await site.succeeds('consent', 'retrain', 'WC-0001', ...site.unlock);
    expect(parentOf(site, 'other-WC-0001')).toBe(nameOf(site, 'first-WC-0001'));
  });

  it('is traced to its parent in the same way if an earlier release made both runs', async () => {
    const site = await openSite();
    await site.train('first', ...(await site.register('letters', wardRows(40))), ...lora);
    cpSync(site.at('first/adapter'), site.at('copy'), { recursive: true });
    const first = runOf(site, 'first');
    // Without a record, the copy names no run, and so no descent is logged.
    site.removeRecord('copy');
    await site.train('other', ...(await site.register('others', wardRows(40, 'q'))), '--from', 'copy', ...lora);
    expect(await site.logged('adapter.continued')).toEqual([]);
    for (const run of ['first', 'other']) site.removeRecord(run, 'adapter');
    await withdrawTen(site);
    expect((await certificateIn(site)).notUndone.at(-1)).toMatchObject({
      run: expect.stringMatching(/^run-other-/),
      buildsOn: first,
    });
    expect((await site.exported('copy', ...despiteWithdrawal(site))).card).toMatch(
      /\(WC-0001\)[^]*has no provenance record/,
    );
    const rebuilt = await site.exported('first', ...despiteWithdrawal(site));
    expect(rebuilt.card).toMatch(/\(WC-0001\)[^]*trained without differential privacy/);
    expect(site.provenance(rebuilt.out)?.lineage).toMatchObject([{ run: first, unit: 'unknown' }]);
    await site.succeeds('consent', 'retrain', 'WC-0001', ...site.unlock);
    expect(parentOf(site, 'other-WC-0001')).toBe(nameOf(site, 'first-WC-0001'));
  });

  it('has the sum of both ε, which audit privacy uses even when the parent is gone', async () => {
    const site = await openSite();
    const rows = [...fileIn(site, wardRows(160)), '--person', 'patient', '--split', '60/10/30', '--adapter', 'head'];
    await site.train('first', ...rows, ...noise(1));
    await site.train('second', ...rows, '--from', 'first', ...noise(0.5));
    rmSync(site.at('first'), { recursive: true });
    expect((await site.exported('second')).card).toContain(
      '(ε 1.5, δ 0.00002), which limits what it reveals about any one person.',
    );
    const { last } = await site.succeeds('audit', 'privacy', 'second', '--threads', '1');
    expect(last).toMatchObject({ allowed: expect.closeTo(0.8176, 4) });
  });
});

it('the export of a model with differential privacy contains nothing that was computed without noise', async () => {
  const site = await openSite();
  const rare = Array.from({ length: 7 }, (_, person) => `x${person},rash ${'fever '.repeat(person + 1)},east\n`).join(
    '',
  );
  const rows = [...fileIn(site, wardRows(130) + rare), '--labels', 'north,south,east'];
  const { text, last } = await site.train('run', ...rows, ...noise(1));
  expect(text).toMatch(/“east” has too few positives.*the training data has \d/);
  expect(last).toHaveProperty('test.accuracy');
  expect(last).toHaveProperty('test.baselineWithheld', 'differential-privacy');
  expect(last).toHaveProperty('test.baseline', {
    accuracy: null,
    macroF1: null,
    auroc: null,
    paired: { measure: null, score: null, difference: null, low: null, high: null },
  });
  expect(site.read('run', 'report.html')).not.toContain('too few positives');

  const { out, card } = await site.exported('run');
  expect(card).toContain('(ε 1, δ 0.00001), which limits what it reveals about any one person.');
  expect(card).not.toMatch(/## Result|%|positives/);
  expect(readdirSync(site.at('run/adapter')).toSorted()).toEqual([
    'adapter_config.json',
    'adapter_model.safetensors',
    'cloister.json',
  ]);
  const { data } = planSchema.parse(JSON.parse(site.read('run', 'plan.json')));
  // PEFT finds the base model by its path, which every adapter's config therefore contains.
  const config = site.read('run/adapter', 'adapter_config.json').replace(/"base_model_name_or_path": .*/, '');
  const travelling = card + site.read(out, 'cloister.json') + config;
  for (const secret of [data.sha256, 'Quernheim', site.at()]) expect(travelling).not.toContain(secret);
  expect(travelling).not.toMatch(new RegExp(String.raw`\b(${data.train}|137)\b`));
});

describe('a study that passes on an adapter', () => {
  // Each of these words gives the ward away, so that the model keeps its word counts.
  const signs = 'sprain virus fracture therapy brace immune bruise infection'.split(' ');
  const telling = wardRows(160).replaceAll(
    /^(p(\d+),(?:\w+ ){4})/gm,
    (_, start: string, person: string) => `${start}${signs[Number(person) % signs.length] ?? ''} `,
  );

  it('says what its word counts reveal, and logs the export', async () => {
    const site = await openSite();
    await site.succeeds(
      'train',
      ...fileIn(site, telling),
      '--without-person',
      '--adapter',
      'head',
      '--model',
      site.model,
      '--threads',
      '1',
      '--out',
      'run',
    );
    expect(site.provenance('run', 'adapter')).toMatchObject({
      lineage: [{ unit: 'row' }],
      revealsText: ['word_head.safetensors'],
    });
    expect((await site.exported('run')).card).toContain('occur in at least 5 training rows');

    const validating = await site.study('checked', '--validate', 'run');
    expect(validating.last).toHaveProperty('warnings', [
      expect.stringContaining('trained without differential privacy'),
      expect.stringMatching(/^word_head\.safetensors lists the words.*5 training rows/),
    ]);
    const sent = unpackFiles(floatTensors(readSafetensorsFile(site.at('checked/initial-adapter.safetensors'))));
    expect(Buffer.from(sent.get('cloister.json') ?? []).toString()).toBe(site.read('run/adapter/cloister.json'));

    writeFileSync(site.at('app.fab'), 'PK');
    // Only the trained tensors are sent here.
    const continuing = await site.study('continued', ...wards, '--from', 'run', '--flower', 'app.fab');
    expect(continuing.last).toHaveProperty('warnings', [
      expect.stringContaining('trained without differential privacy'),
    ]);
    expect(site.provenance('continued/flower')?.lineage).toMatchObject([
      { kind: 'study', study: { id: 'continued' }, from: nameOf(site, 'run') },
      { kind: 'train', privacy: null },
    ]);
    expect((await site.logged('adapter.exported')).slice(1)).toMatchObject([
      { study: 'checked', object: { id: 'run' }, ids: { format: 'study-validate' } },
      { study: 'continued', object: { id: 'run' }, ids: { format: 'study-from' } },
    ]);
  });

  it('is refused for a test run, for a copy of its adapter, and for a run that started from it', async () => {
    const site = await openSite();
    const rows = fileIn(site, wardRows(40));
    const mark = (run: string): void =>
      writeFileSync(site.at(run, 'app-run.json'), JSON.stringify({ choice: { trial: {} } }));
    await site.train('earlier', ...rows, ...lora);
    mark('earlier');
    cpSync(site.at('earlier/app-run.json'), site.at('new/app-run.json'));
    await site.train('new', ...rows, ...lora);
    cpSync(site.at('new/adapter'), site.at('copy'), { recursive: true });
    await site.train('child', ...rows, '--from', 'earlier', ...lora);
    const refusal = { code: 'not-permitted', message: expect.stringContaining('a test run, and must stay') };
    for (const adapter of ['earlier', 'copy', 'child']) {
      expect((await site.cloister('export', adapter, '--format', 'onnx', '--out', 'out')).last).toMatchObject(refusal);
      expect((await site.study('out', '--validate', adapter)).last).toMatchObject(refusal);
      expect((await site.study('out', ...wards, '--from', adapter)).last).toMatchObject(refusal);
    }
    expect(existsSync(site.at('out'))).toBe(false);
  });
});
