// Helps to test runs of a few seconds: it stores a tiny model with random weights, waits for a run, and hashes its adapter.

import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { RunState, RunSummary } from '../../../src-main/contract/index.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { expect, type RunningApp } from './app-fixture.ts';
import { builtProgram } from '../../support/built-programs.ts';

const run = promisify(execFile);

export const tinyModel = 'tiny-bert';

/** Writes a tiny generative model with random weights, for `addTinyModel`. */
export const writeDecoder = async (path: string) =>
  await writeRandomModel(path, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));

/** Adds the tiny model with the command line, before the app starts. */
export async function addTinyModel(
  home: string,
  write: (path: string) => Promise<unknown> = writeTinyModel,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'cloister-tiny-'));
  try {
    const path = join(folder, tinyModel);
    await write(path);
    await run(process.execPath, [builtProgram('cloister'), 'model', 'add', path], {
      env: { ...process.env, CLOISTER_HOME: home },
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** The run's summary, or null while the enclave is not there to ask. */
async function summaryOf(app: RunningApp, id: string): Promise<RunSummary | null> {
  const runs = await app.api.runs.list().catch(() => []);
  return runs.find((summary) => summary.id === id) ?? null;
}

/** Waits until the run is in one of these states. */
export async function untilState(app: RunningApp, id: string, ...states: readonly RunState[]): Promise<void> {
  await expect
    .poll(async () => (await summaryOf(app, id))?.state ?? 'unknown', { timeout: 180_000 })
    .toMatch(new RegExp(`^(${states.join('|')})$`));
}

/** Waits until at least this many rounds are combined. */
export async function untilRound(app: RunningApp, id: string, round: number): Promise<void> {
  await expect
    .poll(async () => (await summaryOf(app, id))?.roundsDone ?? 0, { timeout: 180_000 })
    .toBeGreaterThanOrEqual(round);
}

/** Digest of the adapter's values in the run's folder. */
export async function adapterDigest(app: RunningApp, id: string): Promise<string> {
  const file = join(app.home, 'runs', id, 'adapter', 'adapter_model.safetensors');
  return createHash('sha256')
    .update(await readFile(file))
    .digest('hex');
}

/** The only folder under `folder`. */
export async function onlyFolder(folder: string): Promise<string> {
  const names = await readdir(folder);
  expect(names).toHaveLength(1);
  return join(folder, names[0] ?? '');
}
