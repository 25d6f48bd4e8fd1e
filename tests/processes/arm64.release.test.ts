// Trains on arm64 and on this computer, and compares the results. `.ci/arm64` provides the installation and the emulated Node.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { openSafetensors } from '../../src-enclave/ml/model/weights/safetensors.ts';
import { recordedEvents } from '../support/cli-runs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const emulated = process.env['CLOISTER_ARM64'] ?? '';
const installations = {
  x64: { node: process.execPath, root: join(import.meta.dirname, '../..') },
  arm64: { node: join(emulated, 'node'), root: emulated },
};

const rows = Array.from({ length: 40 }, (_, day) =>
  day % 2 === 0 ? `Fever and cough on day ${day}.,yes` : `The wound was dry on day ${day}.,no`,
);
/** The learning rates turn off the linear stage, so the saved adapter is the fine-tuned one. */
const command = [
  'train --model ./tiny --task classification --data notes.csv --text text --label label',
  '--learning-rate 0.02 --head-learning-rate 0.02 --epochs 10 --batch 16 --threads 2',
].flatMap((line) => line.split(' '));
const resultSchema = z.object({ environment: z.object({ platform: z.string(), engine: z.string() }) });

async function train(arch: keyof typeof installations, folder: string, flags: readonly string[]) {
  const { node, root } = installations[arch];
  const args = [...command, '--out', arch, ...flags];
  await promisify(execFile)(node, [join(root, 'bin/cloister.js'), ...args], {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, `home-${arch}`) },
  });
  const events = recordedEvents(join(folder, arch));
  const adapter = openSafetensors(join(folder, arch, 'adapter/adapter_model.safetensors'));
  const parameters = [...adapter.tensors.keys()].flatMap((name) => [...adapter.read(name)]);
  adapter.close();
  const losses = events.filter(({ kind }) => kind === 'step').map(({ loss }) => Number(loss));
  return { ...resultSchema.parse(events.at(-1)).environment, losses, parameters };
}

function relativeDistance(actual: readonly number[], expected: readonly number[]): number {
  expect(actual).toHaveLength(expected.length);
  return Math.hypot(...expected.map((value, at) => value - (actual[at] ?? 0))) / Math.hypot(...expected);
}

it.runIf(emulated !== '').each([
  { adapter: 'lora', arithmetic: 'float32' },
  { adapter: 'lora', arithmetic: 'int16' },
  { adapter: 'prefix', arithmetic: 'float32' },
  { adapter: 'prefix', arithmetic: 'int16' },
])(
  '$adapter in $arithmetic learns the same on arm64 as on x64',
  { timeout: 1_200_000 },
  async ({ adapter, arithmetic }) => {
    const folder = temporaryFolder();
    await writeTinyModel(join(folder, 'tiny'));
    writeFileSync(join(folder, 'notes.csv'), ['text,label', ...rows].join('\n'));
    const flags = ['--adapter', adapter, '--arithmetic', arithmetic];
    const x64 = await train('x64', folder, flags);
    const arm64 = await train('arm64', folder, flags);
    const ofLosses = relativeDistance(arm64.losses, x64.losses);
    const ofParameters = relativeDistance(arm64.parameters, x64.parameters);
    process.stdout.write(`${adapter}, ${arm64.engine}: losses differ by ${ofLosses}, parameters by ${ofParameters}\n`);
    expect(arm64).toMatchObject({ platform: expect.stringContaining('arm64'), engine: x64.engine });
    expect(arm64.losses.at(-1)).toBeLessThan(0.9 * (arm64.losses[0] ?? 0));
    expect(ofLosses).toBeLessThan(1e-5);
    expect(ofParameters).toBeLessThan(1e-4);
  },
);
