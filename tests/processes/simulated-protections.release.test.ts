// Simulations with one-time pads on real processes. Each must end with the adapter of the same run without pads.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { PadBook } from '../../src-enclave/security/channel/pad-book.ts';
import { planStudy } from '../../src-enclave/programs/cli/study/study-choices.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { resultOf, runCli, type CliEnd, type CliOptions } from '../support/cli-process.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

async function simulations(common: string) {
  const folder = temporaryFolder();
  const data = writeSmallData(folder, { train: 32, validation: 8, test: 8 });
  const model = await writeTinyModel(join(folder, 'tiny'));
  const quick = '--partition iid --together steps --rounds 2 --max-tokens 16 --threads 1 --no-local';
  const run = (flags: string, options: Partial<CliOptions> = {}) =>
    runCli(['simulate', ...data, '--model', model, ...`${quick} ${common} ${flags}`.split(' ')], {
      folder,
      ...options,
    });
  return { folder, run };
}

const statusOf = ({ events }: CliEnd): string =>
  events.flatMap((event) => (event.kind === 'status' ? event.message : [])).join('\n');

it('resumes a killed run with all protections, reports them, and leaves no pad book', async () => {
  const { folder, run } = await simulations('--hospitals 3 --epochs 2 --shielded');
  resultOf(await run('--secure-aggregation --out calm'));
  await run('--demo --out killed', { stopAt: { signal: 'SIGKILL', event: ({ kind }) => kind === 'step' } });
  const pads = join(folder, 'killed/federation/pads');
  expect(existsSync(join(pads, 'hospital-1/pad.bin'))).toBe(true);
  const end = await run('--demo --out killed --resume');
  resultOf(end);
  expect(adapterDigest(join(folder, 'killed'))).toBe(adapterDigest(join(folder, 'calm')));
  expect(statusOf(end)).toMatch(
    /Attestation: 3 hospitals .*SIMULATED.*\nOne-time pads: .* 3 pad books.*\nSecure aggregation: .* totals of 3 hospitals/,
  );
  expect(existsSync(pads)).toBe(false);

  const study = { title: 'Falls', office: 'Ash', purpose: 'Research', hospitals: 'ash,birch', licence: 'MIT' };
  const { choices } = await planStudy({ ...study, like: join(folder, 'killed') }, { cores: 1, storeRoot: '' });
  expect([choices.channel, choices.minimumHospitals]).toEqual(['keystream', 2]);
});

it('replaces a pad book that runs out on the server, and survives faults', async () => {
  const { folder, run } = await simulations('--hospitals 1 --epochs 2 --batch 8');
  resultOf(await run('--out plain'));
  const running = run('--demo --out padded --faults kill-hospital,kill-server,wrong-software');
  // While the hospital's process starts, all but 20 kB of the server's direction is marked as used.
  const side = join(folder, 'padded/federation/pads/server/hospital-1');
  await expect.poll(() => existsSync(join(side, 'book.json')), { interval: 5, timeout: 120_000 }).toBe(true);
  const pad = await PadBook.open(side);
  await pad.marks.adopt({ send: 0, receive: pad.book.halfBytes - 20_000, granted: 0 });
  await pad.close();
  const end = await running;
  resultOf(end);
  expect(adapterDigest(join(folder, 'padded'))).toBe(adapterDigest(join(folder, 'plain')));
  expect(statusOf(end)).toMatch(/Secure aggregation is off: [^]* from 2 pad books/);
  expect(statusOf(end)).not.toContain('totals of');
});
