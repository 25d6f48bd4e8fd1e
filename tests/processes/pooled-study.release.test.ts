// A real study from its feasibility to its report: a server, three hospitals that train under masks, and a fourth that validates.

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { officePaperFolder, writePaperTexts } from '../../src-enclave/workflows/host/paper-texts.ts';
import { metricsSchema } from '../../src-enclave/common/schemas/results/metrics.ts';
import { officeViewSchema } from '../../src-enclave/common/schemas/study/office.ts';
import { builtProgram } from '../support/built-programs.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { cliHere } from '../support/cli-here.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

const lastOf = (text: string): unknown => JSON.parse(text.trim().split('\n').at(-1) ?? '');

it('gives the office the same metrics as a centralised evaluation of all test rows', async () => {
  const folder = temporaryFolder();
  const store = join(folder, 'store');
  const here = async (line: string) => lastOf((await cliHere(wordsOf(line), folder, store)).lines.join('\n'));
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: store }, signal: stop.signal };
  const run = async (line: string) =>
    lastOf(
      (await promisify(execFile)(process.execPath, [builtProgram('cloister'), ...wordsOf(line), '--json'], place))
        .stdout,
    );
  await here(`model add ${await writeTinyModel(join(folder, 'tiny'))}`);
  writeSmallData(folder, { train: 120, validation: 0, test: 0 });
  const from = (start: number, length: number): number[] => Array.from({ length }, (_, at) => start + at);
  const names = ['ash', 'birch', 'cedar', 'dahlia'];
  const splits = names.map((_, at) => ({ train: from(30 * at, 16), val: [], test: from(30 * at + 16, 14) }));
  const all = { train: from(0, 16), val: [], test: splits.slice(0, 3).flatMap(({ test }) => test) };
  for (const [at, split] of [...splits, all].entries())
    writeFileSync(join(folder, `${names[at] ?? 'all'}.json`), JSON.stringify(split));
  const [policyFile, study] = [join(folder, 'policy.json'), join(folder, 'study')];
  writeFileSync(policyFile, simulatedPolicy);
  const who = '--title Pairs --office Office --purpose Test --hospitals ash,birch,cedar --licence MIT --simulated';
  const how = '--model tiny --max-tokens 16 --rounds 1 --secure-aggregation --feasibility --compare-alone';
  const { termsHash } = z.object({ termsHash: z.string() }).parse(await here(`study study ${who} ${how}`));
  const server = await startServer({ study, policyFile, state: join(folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  for (const name of names) {
    const where = `--policy policy.json --server ws://127.0.0.1:${server.port} --out ${name}.cloister-study`;
    await here(`invite --study study --hospital ${name} ${where}${name === 'dahlia' ? ' --validates' : ''}`);
  }
  const rows = '--data data.csv --text chq --pair faq --label entails --threads 1 --engine onnx';
  const joined = Promise.all(
    names.map((name) => run(`join ${name}.cloister-study --approve ${termsHash} ${rows} --split ${name}.json`)),
  );
  await expect
    .poll(() => readFileSync(join(folder, 'state/status.json'), 'utf8'), { timeout: 200_000, interval: 500 })
    .toContain('Waiting for the study office to start training');
  await writePaperTexts(officePaperFolder(join(folder, 'study')), { abstract: 'Typed in the app.' });
  await run('office resume study');
  const followed = z.object({
    kind: z.literal('result'),
    view: officeViewSchema,
    saved: z.array(z.string()),
    report: z.string(),
  });
  const { view, saved, report } = followed.parse(await run('office follow study'));
  await joined;

  const [feasibility, results, validation] = view.counts ?? [];
  expect(feasibility?.feasibility).toMatchObject({ training: { rows: 48 }, test: { rows: 42 } });
  const evaluated = await here(`evaluate --adapter ${saved[0]} --task pair ${rows} --split all.json`);
  const { examples, accuracy, macroF1, auroc, loss } = z.object({ test: metricsSchema }).parse(evaluated).test;
  const { model, baseline, alone } = results?.pooled ?? {};
  expect(model).toMatchObject({ examples, accuracy, macroF1, loss: expect.closeTo(loss, 4) });
  // This model's scores lie so close that the rounding of another batch turns some pairs round.
  expect(model?.auroc).toBeCloseTo(auroc ?? 2, 1);
  expect([baseline?.examples, alone?.examples]).toEqual([42, 42]);
  expect(validation?.byHospital).toMatchObject([{ hospital: 'dahlia', pooled: { model: { examples: 30 } } }]);
  expect(readFileSync(join(folder, report), 'utf8')).toMatch(
    /Typed in the app[^]*on 42 documents from 3 hospitals[^]*on 30 documents from dahlia[^]*TRIPOD/,
  );
  const log = JSON.stringify(await here('audit show --limit 1000'));
  expect(log.match(/"sent":"[\w-]+"(?=,"topic")/g)?.toSorted()).toEqual([
    '"sent":"by-name"',
    ...from(0, 6).map(() => '"sent":"masked"'),
  ]);
});
