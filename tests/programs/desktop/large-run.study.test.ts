import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sampleSimulation } from '../../../src-enclave/common/ipc/run-calls.ts';
import { enclaveInTest } from '../../support/enclave-in-test.ts';
import { followRun } from '../../support/followed-run.ts';
import { caseCount } from '../../support/soak.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const module = join(import.meta.dirname, '../../support/synthetic-enclave.ts');

const rounds = caseCount({ usual: 100, soak: 500 });

it('a long run of 50 hospitals sends at most ten progress notices a second, and the enclave stays responsive', async () => {
  const args = ['--round-ms', '0', '--rounds', String(rounds)];
  const enclave = enclaveInTest(temporaryFolder(), { module, args });
  const since = performance.now();
  let notices = 0;
  enclave.listen('runs.progress', () => notices++);
  const { id } = await enclave.client.runs.start(sampleSimulation);
  const followed = await followRun(enclave, id);
  const finished = enclave.waitFor('runs.progress', ({ summary }) => summary.state === 'finished');
  // The process answers while events rush by.
  let answers = 0;
  const over = finished.then(() => 'over' as const);
  while ((await Promise.race([over, enclave.client.runs.list()])) !== 'over') answers++;
  const { summary } = await finished;
  expect(summary).toMatchObject({ rounds, roundsDone: rounds, hospitals: 50 });
  expect(answers).toBeGreaterThan(2);
  const record = await enclave.client.runs.get({ id });
  expect(record.points).toHaveLength(rounds + 1 + rounds * 50 + 1 + 50);
  expect(await followed.record()).toMatchObject({
    version: record.version,
    points: record.points,
    roundRows: record.roundRows,
  });
  // All were sent in this time, however late they were heard.
  expect(notices).toBeLessThanOrEqual(10 * ((performance.now() - since) / 1000 + 1));
});
