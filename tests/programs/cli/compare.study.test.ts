// `cloister compare` with tiny models: its table, every task, resuming, and changes of a registered dataset.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { readEvents } from '../../../src-enclave/reports/read-events.ts';
import { cliHere } from '../../support/cli-here.ts';
import { dataFlags, tasks, writeEveryTask } from '../../support/combinations.ts';
import { freePort } from '../../support/free-port.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const resultSchema = z.object({
  measure: z.enum(['auroc', 'accuracy', 'microF1', 'perplexity']),
  methods: z.array(z.looseObject({ method: z.string(), score: z.number(), bytes: z.number(), out: z.string() })),
  missing: z.array(z.object({ method: z.string(), reason: z.string() })),
});
const lineSchema = z.looseObject({ kind: z.string() });
const quick = '--hospitals 2 --rounds 1 --epochs 1';
const classifier = `${tasks[0]} ${dataFlags(tasks[0] ?? '')} ${quick}`;

async function workplace(home = temporaryFolder()) {
  const folder = temporaryFolder();
  await writeEveryTask(folder);
  const compare = async (line: string, interruptAt?: Parameters<typeof cliHere>[3]) => {
    const { exitCode, lines } = await cliHere(['compare', ...line.split(/ +/)], folder, home, interruptAt);
    const printed = lines.map((one) => lineSchema.parse(JSON.parse(one)));
    const last = printed.at(-1);
    const result = () => {
      expect(last).toMatchObject({ kind: 'result', command: 'compare' });
      return resultSchema.parse(last);
    };
    return {
      exitCode,
      printed,
      last,
      result,
      ran: printed.flatMap((one) => (one.kind === 'method' ? one['method'] : [])),
    };
  };
  return { folder, compare };
}

it('estimates first, resumes where it stopped, and runs only what is missing', async () => {
  const { folder, compare } = await workplace();
  const stopped = await compare(
    `${classifier} --out all`,
    (event) => event.kind === 'started' && event.plan.recipe.split !== undefined,
  );
  expect(stopped.printed[0]?.kind).toBe('estimate');
  expect(stopped.last).toMatchObject({ exitCode: 130, message: expect.stringContaining('compare --resume all') });
  expect((await compare('--resume all --seed 2')).last).toMatchObject({ code: 'option-invalid' });
  expect((await compare(`${classifier} --out all`)).last).toMatchObject({ code: 'run-exists' });

  const resumed = await compare(`${classifier} --out all --resume`);
  expect(resumed.ran).toEqual(['split', 'split-spf']);
  const { methods } = resumed.result();
  expect(methods.map((one) => [one.method, one['serverSees'], one['isShielded'], one.bytes > 0])).toEqual([
    ['local', null, false, false],
    ['plain', 'totals', false, true],
    ['shielded', 'totals', true, true],
    ['shielded-prefix', 'totals', true, true],
    ['split', 'texts', false, true],
    ['split-spf', 'texts', false, true],
  ]);
  expect((await compare('--resume all --methods local,prefix')).ran).toEqual(['prefix']);
  expect(readFileSync(join(folder, 'all', 'report.html'), 'utf8')).toMatch(/P-tuning v2, unshielded[^]*<svg/);
});

async function expectScoresOrReason(task: string): Promise<void> {
  const { folder, compare } = await workplace();
  const isLinear = task.includes('minilm-med');
  const flags = `${task} ${dataFlags(task)} ${isLinear ? '--hospitals 2' : quick} --methods local,prefix,split --out all`;
  const { measure, methods, missing } = (await compare(flags)).result();
  const refused = isLinear ? ['prefix', 'split'] : /fields|pretraining/.test(task) ? ['split'] : [];
  expect(missing).toEqual(refused.map((method) => ({ method, reason: expect.stringContaining('cannot be combined') })));
  expect(methods).toHaveLength(4 - refused.length);
  for (const { method, score, out, fromPlain } of methods) {
    const run = (await readEvents(join(folder, out, 'metrics.jsonl'))).find((event) => event.kind === 'result');
    expect(score).toBeCloseTo(
      Number(run?.[method === 'local' ? 'localOnly' : 'federated']?.[measure]),
      measure === 'perplexity' ? 1 : 5,
    );
    const paired = expect.objectContaining({ difference: expect.closeTo(score - Number(methods[1]?.score), 5) });
    expect(fromPlain).toEqual(method === 'plain' ? null : paired);
  }
}

it.each(tasks.slice(0, 2))('gives the scores of its runs, or a reason, with %s', expectScoresOrReason);
it.each(tasks.slice(2))(
  'gives the scores of its runs, or a reason, with %s',
  { tags: ['release'] },
  expectScoresOrReason,
);

it('applies protections to the methods that can have them', async () => {
  const { compare } = await workplace();
  const { methods, missing } = (
    await compare(`${classifier} --hospitals 3 --secure-aggregation --epsilon 8 --methods split,split-spf`)
  ).result();
  expect(methods).toMatchObject([{ serverSees: 'totals', model: 'fine-tuned' }, { serverSees: 'texts' }]);
  expect(missing).toMatchObject([{ method: 'split-spf' }]);
});

it('runs the other methods if one fails, and gives the reason', async () => {
  const { compare } = await workplace();
  const unreachable = `127.0.0.1:${await freePort()}`;
  const { exitCode, result } = await compare(
    `${classifier} --methods shielded,split --accelerator ${unreachable} --out all`,
  );
  expect(exitCode).toBe(2);
  expect(result().methods.map(({ method }) => method)).toEqual(['plain', 'split']);
  expect(result().missing).toEqual([{ method: 'shielded', reason: expect.stringContaining('accelerator') }]);
});

it.each([
  ['--estimate', { kind: 'result', seconds: expect.any(Number) }],
  ['--methods splitt', { message: expect.stringContaining('no method “splitt”') }],
  ['--spf 7', { code: 'option-invalid' }],
  ['--resume', { code: 'run-missing' }],
])('writes nothing with %s', async (flag, last) => {
  const { folder, compare } = await workplace();
  expect((await compare(`${classifier} --out all ${flag}`)).last).toMatchObject(last);
  expect(existsSync(join(folder, 'all'))).toBe(false);
});

it('stays on its dataset version, restarts after a withdrawal, and fails once the dataset is erased', async () => {
  const site = await Site.create();
  const { folder, compare } = await workplace(site.home);
  writePassphrase(folder);
  const run = async (flags: string) =>
    await site.whileClosed(
      async () => await compare(`--dataset letters ${flags} --out all --passphrase-file passphrase.txt`),
    );
  const settings = `--model ./encoder ${quick} --methods plain`;
  expect((await run(`--study other ${settings}`)).last).toMatchObject({ code: 'not-permitted' });
  expect((await run(`--study pilot ${settings}`)).ran).toEqual(['plain']);

  await site.import('letters', [...patients, 'yam', 'sorrel']);
  expect((await run('--resume --methods split')).ran).toEqual(['split']);

  const backup = await site.backUp();
  await site.withdraw('dill');
  const again = await run('--resume');
  expect(again.printed[0]).toMatchObject({ code: 'rows-changed' });
  expect(again.ran).toEqual(['plain', 'split']);

  await site.restore(backup);
  expect((await run('--resume')).result()).toEqual(again.result());

  await site.withdraw({ scope: 'dataset', dataset: 'letters' });
  expect(await run('--resume')).toMatchObject({ ran: [], last: { kind: 'error' } });
});
