import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  sampleSimulation,
  trainingChoiceSchema,
  type SimulationChoice,
} from '../../../src-enclave/common/ipc/run-calls.ts';
import type { RunRecord, RunState } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { adapterDigest, recordedEvents } from '../../support/cli-runs.ts';
import { enclaveInTest } from '../../support/enclave-in-test.ts';
import { startEnclaveProcess, type EnclaveUnderTest } from '../../support/enclave-process.ts';
import { followRun } from '../../support/followed-run.ts';
import { asOfFormerSample } from '../../support/former-sample.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { writeUnusableMark } from '../../../src-enclave/ml/model/adapters/unusable-mark.ts';

const choice: SimulationChoice = {
  ...sampleSimulation,
  model: 'tiny',
  method: { kind: 'federated' },
  hospitals: 2,
  rounds: 4,
  maxTokens: 16,
  usesProtocol: false,
  dataset: null,
  study: null,
};

async function addTiny(to: EnclaveUnderTest): Promise<void> {
  await to.client.models.add({
    jobId: 'a',
    path: tinyModel,
    title: 'tiny',
    name: null,
    isOwned: false,
    hub: null,
  });
}

const small = () => ({ module: builtProgram('small-enclave'), args: ['--rows', shared] });
const enclaveAt = (home: string): EnclaveUnderTest => enclaveInTest(home, small());

/** A data folder with the tiny model in it, and an enclave at it: for what ends the enclave. The others share one. */
async function startWithTiny(): Promise<{ enclave: EnclaveUnderTest; dataRoot: string }> {
  const own = temporaryFolder();
  const first = enclaveAt(own);
  await addTiny(first);
  return { enclave: first, dataRoot: own };
}

const runFolder = (home: string, id: string): string => join(home, 'runs', id);
/** The tiny model learns nothing, and the app exports no model that is marked as unusable. */
const clearMark = (home: string, id: string) => writeUnusableMark(join(runFolder(home, id), 'adapter'), false);
const inState =
  (...states: readonly RunState[]) =>
  ({ state }: { readonly state: RunState }): boolean =>
    states.includes(state);

/** Resolves when the run is in the state, now or later. */
async function untilState(of: EnclaveUnderTest, id: string, ...states: readonly RunState[]): Promise<void> {
  const later = of.waitFor('runs.changed', (summary) => summary.id === id && inState(...states)(summary));
  const { summary } = await of.client.runs.get({ id });
  if (inState(...states)(summary)) {
    later.catch(() => undefined);
    return;
  }
  await later;
}

async function untilRound(of: EnclaveUnderTest, id: string, round: number): Promise<void> {
  await of.waitFor('runs.progress', (patch) => patch.id === id && patch.summary.roundsDone >= round);
}

let shared = '';
let tinyModel = '';
/** The run that nobody disturbed: its adapter, its events and its record. */
let undisturbed: { readonly digest: string; readonly events: readonly unknown[]; readonly record: RunRecord };
/** What it ran on, and the tests after it that end nothing. */
let enclave: EnclaveUnderTest;
let dataRoot = '';

beforeAll(async () => {
  shared = mkdtempSync(join(tmpdir(), 'cloister-enclave-'));
  tinyModel = await writeTinyModel(join(shared, 'tiny'));
  dataRoot = join(shared, 'data');
  writeSmallData(shared, { train: 64, validation: 8, test: 24 });
  enclave = startEnclaveProcess(dataRoot, small());
  await addTiny(enclave);
  const { id } = await enclave.client.runs.start(choice);
  await untilState(enclave, id, 'finished', 'failed');
  const record = await enclave.client.runs.get({ id });
  const folder = runFolder(dataRoot, id);
  undisturbed = { digest: adapterDigest(folder), events: recordedEvents(folder), record };
});
afterAll(async () => {
  enclave.child.kill('SIGKILL');
  await enclave.exit;
  rmSync(shared, { recursive: true, force: true });
});

function resultIn(home: string, id: string): { readonly digest: string; readonly events: readonly unknown[] } {
  const folder = runFolder(home, id);
  return { digest: adapterDigest(folder), events: recordedEvents(folder) };
}

describe('a run', () => {
  it('finishes with a record of every round', () => {
    const { summary, roundRows, points, plan, now, environment } = undisturbed.record;
    expect(summary).toMatchObject({ state: 'finished', model: 'tiny', rounds: 4, roundsDone: 4, isResumed: false });
    expect(summary.federated?.examples).toBe(24);
    expect(summary.localOnly?.accuracy).toBeGreaterThan(0);
    expect(summary.exchangedBytes).toBeGreaterThan(10_000);
    expect(summary.guessing).toBe(0.5);
    expect(roundRows.map(({ round }) => round)).toEqual([1, 2, 3, 4]);
    expect(points.filter(({ setting, hospital }) => setting === 'federated' && hospital === null)).toHaveLength(6);
    expect(plan?.federation?.hospitals).toHaveLength(2);
    expect(environment).toHaveProperty('engine');
    expect(now).toBeNull();
  });

  it('sends patches that add up to the same record as a fresh read', async () => {
    const { id } = await enclave.client.runs.start(choice);
    const states: RunState[] = [];
    enclave.listen('runs.changed', ({ state }) => states.push(state));
    const finished = enclave.waitFor('runs.progress', ({ summary }) => summary.state === 'finished');
    const followed = await followRun(enclave, id);
    await finished;
    const { environment, peakMemoryBytes, ...read } = await enclave.client.runs.get({ id });
    expect(environment).not.toBeNull();
    expect(peakMemoryBytes).toBeGreaterThan(0);
    expect(await followed.record()).toMatchObject(read);
    expect(states).toEqual(['running', 'finished']);
  });

  it('that is paused finishes its round, and resumes to the same result', async () => {
    const { id } = await enclave.client.runs.start(choice);
    await untilRound(enclave, id, 1);
    const pausing = enclave.waitFor('runs.changed', inState('pausing'));
    const paused = enclave.waitFor('runs.changed', inState('paused'));
    await enclave.client.runs.pause({ id });
    await pausing;
    const { roundsDone } = await paused;
    expect(roundsDone).toBeGreaterThanOrEqual(1);
    const { summary, points } = await enclave.client.runs.get({ id });
    expect(points.at(-1)).toMatchObject({ setting: 'federated', hospital: null, round: summary.roundsDone });
    await enclave.client.runs.resume({ id });
    await untilState(enclave, id, 'finished', 'failed');
    expect(resultIn(dataRoot, id)).toEqual({ digest: undisturbed.digest, events: undisturbed.events });
  });

  it('that is stopped resumes to the same result', async () => {
    const { id } = await enclave.client.runs.start(choice);
    await untilRound(enclave, id, 1);
    await enclave.client.runs.stop({ id });
    const stopped = await enclave.client.runs.get({ id });
    expect(stopped).toMatchObject({ summary: { state: 'stopped' }, now: null });
    await enclave.client.runs.resume({ id });
    await untilState(enclave, id, 'finished', 'failed');
    expect((await enclave.client.runs.get({ id })).summary.isResumed).toBe(true);
    expect(resultIn(dataRoot, id)).toEqual({ digest: undisturbed.digest, events: undisturbed.events });
  });

  it('whose process is killed resumes in the next process, to the same result', async () => {
    const { enclave: first, dataRoot: home } = await startWithTiny();
    const { id } = await first.client.runs.start(choice);
    await untilRound(first, id, 1);
    first.child.kill('SIGKILL');
    await first.exit;
    const next = enclaveAt(home);
    await untilState(next, id, 'finished', 'failed');
    expect(resultIn(home, id)).toEqual({ digest: undisturbed.digest, events: undisturbed.events });
  });

  it('with split training also resumes to the same result', async () => {
    const tooDeep = { ...choice, method: { kind: 'split', cut: 2, spf: null } } as const;
    const before = await enclave.client.runs.list();
    await expect(enclave.client.runs.start(tooDeep)).rejects.toMatchObject({ code: 'option-invalid' });
    expect(await enclave.client.runs.list()).toEqual(before);
    const split = { ...choice, method: { kind: 'split', cut: 1, spf: 0.5 }, rounds: 3, local: false } as const;
    const calm = await enclave.client.runs.start(split);
    await untilState(enclave, calm.id, 'finished', 'failed');
    const { summary, plan } = await enclave.client.runs.get(calm);
    expect(summary).toMatchObject({ state: 'finished', method: 'split', roundsDone: 3 });
    expect(plan?.recipe.split?.cut).toBe(1);
    const { id } = await enclave.client.runs.start(split);
    await untilRound(enclave, id, 1);
    await enclave.client.runs.stop({ id });
    await enclave.client.runs.resume({ id });
    await untilState(enclave, id, 'finished', 'failed');
    expect(resultIn(dataRoot, id).digest).toBe(resultIn(dataRoot, calm.id).digest);
  });

  it('that is paused stays paused after a restart', async () => {
    const { enclave: first, dataRoot: home } = await startWithTiny();
    const { id } = await first.client.runs.start(choice);
    await untilRound(first, id, 1);
    await first.client.runs.pause({ id });
    await untilState(first, id, 'paused');
    await first.end();
    const next = enclaveAt(home);
    expect(await next.client.runs.list()).toMatchObject([{ id, state: 'paused' }]);
    await next.client.runs.resume({ id });
    await untilState(next, id, 'finished', 'failed');
    expect(resultIn(home, id)).toEqual({ digest: undisturbed.digest, events: undisturbed.events });
  });

  it('blocks other runs from starting until it ends', async () => {
    const { id } = await enclave.client.runs.start({ ...choice, rounds: 50 });
    await expect(enclave.client.runs.start(choice)).rejects.toMatchObject({ code: 'run-busy' });
    await expect(enclave.client.runs.remove({ id })).rejects.toMatchObject({ code: 'run-busy' });
    await expect(enclave.client.models.remove({ name: 'tiny' })).rejects.toMatchObject({ code: 'model-in-use' });
    await enclave.client.runs.stop({ id });
    const removed = enclave.waitFor('runs.removed', (payload) => payload.id === id);
    await enclave.client.runs.remove({ id });
    await removed;
    await expect(enclave.client.runs.get({ id })).rejects.toMatchObject({ code: 'run-missing' });
    const other = await enclave.client.runs.start({ ...choice, rounds: 2 });
    await untilState(enclave, other.id, 'finished');
  });

  it('of a model that is not in the model list is refused', async () => {
    const before = await enclave.client.runs.list();
    for (const model of ['nothing', join(dataRoot, 'models', 'tiny')])
      await expect(enclave.client.runs.start({ ...choice, model })).rejects.toMatchObject({ code: 'model-missing' });
    expect(await enclave.client.runs.list()).toEqual(before);
  });

  it('that cannot be prepared fails with its reason', async () => {
    // Its virtual tokens leave this model no room for text.
    const path = join(temporaryFolder(), 'short');
    const sizes = { hidden_size: 32, num_hidden_layers: 2, num_attention_heads: 4, intermediate_size: 64 };
    const config = { ...sizes, model_type: 'qwen2', vocab_size: 1280, max_position_embeddings: 256 };
    await writeRandomModel(path, config, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
    await enclave.client.models.add({ jobId: 'b', path, title: 'short', name: null, isOwned: false, hub: null });
    const { id } = await enclave.client.runs.start({
      ...choice,
      model: 'short',
      adapter: 'prefix',
      virtualTokens: 256,
    });
    const { failure } = await enclave.waitFor('runs.changed', inState('failed'));
    expect(failure).toMatchObject({ code: 'option-invalid' });
    expect(failure?.detail).not.toContain('--');
    expect((await enclave.client.runs.get({ id })).summary.state).toBe('failed');
  });
});

describe('an export', () => {
  it('of a finished run loads and scores the same again', async () => {
    const { id } = undisturbed.record.summary;
    const folder = join(dataRoot, 'exports');
    mkdirSync(folder);
    await expect(enclave.client.runs.exportAdapter({ id, folder })).rejects.toThrow('not usable');
    await clearMark(dataRoot, id);
    const first = await enclave.client.runs.exportAdapter({ id, folder });
    expect(first).toEqual({
      folderName: 'exports',
      fileName: `SIMULATED-tiny-${id}`,
      checkedAccuracy: undisturbed.record.summary.federated?.accuracy,
    });
    expect((await enclave.client.runs.exportAdapter({ id, folder })).fileName).toBe(`SIMULATED-tiny-${id}-2`);
    const exported = join(folder, first.fileName);
    expect(readdirSync(exported).sort()).toEqual([
      'README.md',
      'adapter_config.json',
      'adapter_model.safetensors',
      'classify.py',
      'cloister.json',
      'keyword_search.py',
      'languages.json',
      'load_adapter.py',
      'note_statements.py',
      'text-profile.json',
    ]);
    const card = readFileSync(join(exported, 'README.md'), 'utf8');
    for (const words of ['SIMULATED', 'Do not use this model for clinical decisions', ' of 24 correct'])
      expect(card).toContain(words);
    expect((await enclave.client.runs.report({ id })).html).toMatch(/^<!doctype html>[^]*SIMULATED/i);
  });

  it('of an unfinished run is the last aggregated round, and is refused before the first', async () => {
    const { id } = await enclave.client.runs.start({ ...choice, rounds: 50 });
    const folder = temporaryFolder();
    await expect(enclave.client.runs.exportAdapter({ id, folder })).rejects.toMatchObject({ code: 'run-busy' });
    await enclave.client.runs.stop({ id });
    await expect(enclave.client.runs.exportAdapter({ id, folder })).rejects.toMatchObject({
      code: 'run-nothing-to-export',
    });
    await enclave.client.runs.resume({ id });
    await untilRound(enclave, id, 1);
    await enclave.client.runs.stop({ id });
    const saved = await enclave.client.runs.exportAdapter({ id, folder });
    expect(saved.checkedAccuracy).toBeGreaterThan(0);
    expect(existsSync(join(runFolder(dataRoot, id), 'adapter'))).toBe(false);
    expect(readFileSync(join(folder, saved.fileName, 'README.md'), 'utf8')).toContain('did not finish');
  });
});

describe('trying out the model of a run', () => {
  it('works without the rows of a sample that is no longer shipped, except for listing its mistakes', async () => {
    const { models, runs } = enclave.client;
    const { id } = await runs.start({ ...choice, rounds: 1, local: false });
    await untilState(enclave, id, 'finished');
    asOfFormerSample(runFolder(dataRoot, id));
    const tried = { id, from: 'run' as const };
    expect((await models.tryIt({ ...tried, text: 'one', pair: 'another' })).labels).toEqual(['false', 'true']);
    await expect(models.mistakes(tried)).rejects.toMatchObject({ code: 'sample-gone' });
    const folder = temporaryFolder();
    await clearMark(dataRoot, id);
    const { fileName, checkedAccuracy } = await runs.exportAdapter({ id, folder });
    expect(checkedAccuracy).toBeNull();
    expect(readFileSync(join(folder, fileName, 'README.md'), 'utf8')).toContain('not re-evaluated');
  });

  it('returns probabilities, stores nothing of the text, and lets the process exit cleanly', async () => {
    const { id } = undisturbed.record.summary;
    const text = 'zyxwv a made-up sentence';
    const { models, runs } = enclave.client;
    const tried = { id, from: 'run' as const };
    const { labels, adapter, isTruncated } = await models.tryIt({ ...tried, text, pair: 'another' });
    expect(labels).toEqual(['false', 'true']);
    expect(adapter.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 5);
    expect(isTruncated).toBe(false);
    await expect(models.tryIt({ ...tried, text, pair: null })).rejects.toMatchObject({ code: 'option-invalid' });

    const words = await models.decidingWords({ ...tried, text, pair: 'another' });
    expect(words?.texts.map((ofText) => ofText.map((word) => word.text))).toEqual([text.split(' '), ['another']]);
    expect(Math.max(...(words?.texts.flat() ?? []).map(({ share }) => Math.abs(share)))).toBeCloseTo(1, 5);

    const { examples, wrong, rows } = await models.mistakes(tried);
    expect(rows.length).toBe(Math.min(wrong, 50));
    expect(rows.every(({ truth, said }) => truth !== said)).toBe(true);
    expect(rows.map(({ sure }) => sure)).toEqual(rows.map(({ sure }) => sure).toSorted((a, b) => b - a));
    const { confusion, summary } = await runs.get({ id });
    const right = confusion?.counts.reduce((sum, row, label) => sum + (row[label] ?? 0), 0) ?? 0;
    expect(wrong).toBe(examples - right);
    expect(summary.federated?.accuracy).toBeCloseTo(right / examples, 10);

    const { html } = await runs.page({ id, title: 'Fragen <1>', language: 'de' });
    expect(html).toContain('<html lang="de">');
    expect(html).toContain('Fragen &lt;1&gt;');
    expect(html).toContain('Nichts hat diesen Computer verlassen.');
    expect(await enclave.end()).toEqual({ code: 0, signal: null });
    expect(enclave.output()).toBe('');
    const files = readdirSync(dataRoot, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    for (const file of files) expect(readFileSync(join(file.parentPath, file.name), 'latin1')).not.toContain('zyxwv');
  });
});

describe('local training, without hospitals', () => {
  const here = trainingChoiceSchema.parse({ kind: 'train', model: 'tiny', maxTokens: 16 });

  it('can be paused, survives a restart, and ends with the same adapter as an uninterrupted run', async () => {
    const { enclave: first, dataRoot: home } = await startWithTiny();
    const { id } = await first.client.runs.start(here);
    await first.client.runs.pause({ id });
    await untilState(first, id, 'paused');
    const out = temporaryFolder();
    await expect(first.client.runs.exportAdapter({ id, folder: out })).rejects.toMatchObject({
      code: 'run-nothing-to-export',
    });
    first.child.kill('SIGKILL');
    await first.exit;

    const second = enclaveAt(home);
    await second.client.runs.resume({ id });
    await untilState(second, id, 'finished', 'failed');
    const plain = await second.client.runs.start(here);
    await untilState(second, plain.id, 'finished', 'failed');
    const { summary, plan } = await second.client.runs.get({ id });
    expect(summary).toMatchObject({ kind: 'train', state: 'finished', hospitals: 0, isResumed: true });
    expect(plan?.federation).toBeNull();
    expect(adapterDigest(runFolder(home, id))).toBe(adapterDigest(runFolder(home, plain.id)));

    await clearMark(home, id);
    const saved = await second.client.runs.exportAdapter({ id, folder: out });
    expect(saved.fileName).toBe(`tiny-${id}`);
    // Of a rare finding the card has the cases that the exported files find, and no accuracy is told.
    const { found, cases, falseAlarms } = summary.test?.finding ?? {};
    expect(saved.checkedAccuracy).toBeNull();
    expect(readFileSync(join(out, saved.fileName, 'README.md'), 'utf8')).toContain(
      `found ${found} of ${cases} cases of “yes”, with ${falseAlarms} false positives`,
    );
    expect(readFileSync(join(out, saved.fileName, 'README.md'), 'utf8')).not.toMatch(/virtual|simulated/i);
    const { html } = await second.client.runs.page({ id, title: 'Here', language: 'en' });
    expect(html).toContain('The model was trained on a single computer.');
    expect(html).toContain('Word-count baseline');
    const { threshold } = await second.client.models.moveThreshold({ id, from: 'run', find: 50 });
    const moved = await second.client.runs.get({ id });
    expect(moved.summary.test?.finding).toMatchObject({ threshold, movedToFind: 50 });
    expect(moved.confusion?.counts[1]?.[1]).toBe(moved.summary.test?.finding?.found);
    expect(html.slice(html.indexOf('<main'))).not.toMatch(/virtual|simulated/i);
  });
});
