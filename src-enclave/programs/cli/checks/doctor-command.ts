// Implements `cloister doctor`, which diagnoses this computer for the person who has to get Cloister working in a hospital's network. The
// checks and their messages are in host/checkup; this file prints them and derives the exit code.

import { resolve } from 'node:path';
import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import type { Check, CheckState } from '../../../workflows/host/checkup/check.ts';
import { checkUp } from '../../../workflows/host/checkup/check-up.ts';
import { readServer } from '../../../workflows/host/checkup/server-checks.ts';
import { tfjsNodeChecks } from '../../../workflows/host/checkup/tfjs-node-check.ts';
import { tryConfinement } from '../../../workflows/host/probes.ts';
import type { Invocation } from '../invocation.ts';
import type { OutputStream } from '../cli-context.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

const checkTimeoutMs = 10_000;

const flagsSchema = z.object({
  server: z.string().trim().min(1, '--server must be an address').optional(),
  state: z.string().trim().min(1, '--state is empty; pass the path of a folder').optional(),
});

/**
 * Runs the engine's self-test. The engine is imported lazily, because it is the heaviest part and the other checks must still be reported
 * if it fails to load.
 */
async function testEngine() {
  const [{ agreesWithReference }, { noWeights }, { createExecutor, plainComputing }] = await Promise.all([
    import('../../../ml/engine/self-test.ts'),
    import('../../../ml/engine/executor.ts'),
    import('../../../ml/engine/choose-engine.ts'),
  ]);
  const engine = createExecutor(plainComputing, noWeights, 1);
  return { name: engine.name, agrees: await agreesWithReference(engine) };
}

const installation = {
  roots: async () => (await import('../../../security/attestation/self-test.ts')).readRootsOfTrust(),
  document: async () => (await import('../../../security/attestation/self-test.ts')).verifyTestDocument(),
  hasKeystore: async () => await (await import('../../../security/storage/keystore.ts')).systemKeystore().isAvailable(),
};

/** @throws Failure option-invalid. */
export async function runDoctor({ given, context, print }: Invocation): Promise<ExitCode> {
  const flags = flagsSchema.safeParse(given);
  if (!flags.success)
    throw new Failure('option-invalid', `${flags.error.issues[0]?.message ?? 'An option is invalid'}.`);
  const server = flags.data.server === undefined ? null : readServer(flags.data.server);
  const folder = resolve(flags.data.state ?? context.dataRoot);
  const options = {
    server,
    folder,
    engine: testEngine,
    gpu: { storeRoot: context.storeRoot },
    installation,
    timeoutMs: checkTimeoutMs,
    now: () => Date.now(),
  };
  const checks = [...(await checkUp({ ...options, confinement: tryConfinement })), ...tfjsNodeChecks()];
  print({ checks }, describe(checks, context.stdout));
  return checks.some(({ state }) => state === 'failed') ? exitCodes.badInput : exitCodes.ok;
}

const words: Readonly<Record<CheckState, string>> = {
  ok: 'ok',
  caution: 'warning',
  failed: 'FAILED',
  'not-checked': 'not checked',
};
const stateWidth = 13;
const minLineWidth = 60;

/** Wraps text at spaces into lines of the given width. */
function wrapped(text: string, width: number): readonly string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1) ?? '';
    if (line !== '' && line.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines;
}

function describe(checks: readonly Check[], { isTTY, columns }: OutputStream): readonly string[] {
  // Output to a file or a pipe is not wrapped.
  const width = isTTY === true && columns !== undefined ? Math.max(minLineWidth, Math.min(columns, 110)) : Infinity;
  const row = (first: string, text: string): readonly string[] =>
    wrapped(text, width - stateWidth).map((line, index) => (index === 0 ? first : '').padEnd(stateWidth) + line);
  return [
    'These checks change nothing on this computer. You can send the "Help desk" lines to your IT department.',
    '',
    ...checks.flatMap(({ state, title, found, why, fix }) => [
      ...row(words[state], `${title}: ${found}`),
      ...row('', `Why: ${why}`),
      ...(fix === null ? [] : row('', `Help desk: ${fix}`)),
    ]),
    '',
    summary(checks),
  ];
}

function summary(checks: readonly Check[]): string {
  const titles = (state: CheckState): string =>
    checks
      .filter((check) => check.state === state)
      .map(({ title }) => title)
      .join(', ');
  const [bad, look, open] = [titles('failed'), titles('caution'), titles('not-checked')];
  return [
    bad === '' ? 'No check failed.' : `Failed: ${bad}.`,
    ...(look === '' ? [] : [`Needs attention: ${look}.`]),
    ...(open === '' ? [] : [`Not checked: ${open}.`]),
  ].join(' ');
}
