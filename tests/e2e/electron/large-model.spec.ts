// Electron limits one buffer to 2 GiB and all buffers together to 15 GiB. MedGemma-4b in float32 is too large for both limits.
// The test needs 8 GB of disk space. With CLOISTER_BENCH_LOADING=1 it is also a benchmark, in which a run loads the weights. That takes
// some minutes and 9 GB of memory.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lengthLimits } from '../../../src-enclave/common/schemas/datasets/text-lengths.ts';
import { trainingChoiceSchema } from '../../../src-main/contract/index.ts';
import { residentBytes } from '../../../src-main/services/resident-memory.ts';
import { writeMedGemma } from '../../support/large-models.ts';
import { enclavePid, expect, test, withApp } from '../app/app-fixture.ts';

const model = 'medgemma-4b-it';
const parameters = 3_880_263_168;
const patiently = { timeout: 600_000, intervals: [2000] };

/** Prints the time and memory that the process has used so far (proc(5)). */
function report(what: string, pid: number): void {
  const peak = Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024;
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ').slice(11, 13) ?? [];
  const used = `${((Number(user) + Number(system)) / 100).toFixed(0)} s of CPU, peak ${(peak / 1e9).toFixed(2)} GB`;
  process.stdout.write(`${what} after ${process.uptime().toFixed(0)} s (${used})\n`);
}

test('a model of MedGemma’s shape is added', { tag: '@release' }, async () => {
  test.skip(process.platform !== 'linux', 'The memory of the enclave is read from /proc.');
  test.setTimeout(1_200_000);
  await withApp(async (app) => {
    const { page, api } = app;
    const folder = writeMedGemma(join(app.home, model));
    await page.evaluate(() => (window.location.hash = '#/add-model'));
    await page.getByText('Folder', { exact: true }).first().click();
    await app.pick(folder, () => page.getByRole('button', { name: /^Choose folder/ }).click());
    await page.getByRole('button', { name: /^Add/ }).last().click();
    await expect.poll(async () => (await api.models.jobs()).length).toBe(1);
    // The animated progress bar would take CPU time from the check.
    await page.evaluate(() => (window.location.hash = '#/activity'));
    await expect.poll(async () => (await api.models.jobs())[0]?.state, patiently).toMatch(/done|failed/);
    expect(await api.models.jobs()).toMatchObject([{ failure: null, model }]);
    const pid = await enclavePid(app);
    report('Added', pid);
    expect((await api.models.list()).find(({ name }) => name === model)).toMatchObject({ parameters });
    if (process.env['CLOISTER_BENCH_LOADING'] !== '1') return;

    const choice = trainingChoiceSchema.parse({ kind: 'train', model, maxTokens: lengthLimits.min });
    const { id } = await api.runs.start(choice);
    const state = async () => (await api.runs.get({ id })).summary.state;
    // The run reports no event between loading and its first step. A weight takes two bytes in int16.
    const isLoaded = (): boolean => (residentBytes(pid) ?? 0) > 2 * parameters;
    await expect.poll(async () => isLoaded() || (await state()) === 'failed', patiently).toBe(true);
    report('Loaded', pid);
    await api.runs.stop({ id });
    await expect.poll(state, patiently).toMatch(/stopped|failed/);
    report('Stopped', pid);
    expect(await api.runs.get({ id })).toMatchObject({ summary: { state: 'stopped' }, plan: { arithmetic: 'int16' } });
    expect(await enclavePid(app)).toBe(pid);
  });
});
