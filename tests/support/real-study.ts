// A study through the commands that its people use: `study`, `serve`, `join` and `office follow`, each in a process of its own.

import { spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { z } from 'zod';
import { createSerialQueue } from '../../src-enclave/common/base/serial-queue.ts';
import { officeViewSchema } from '../../src-enclave/common/schemas/study/office.ts';
import { builtProgram } from './built-programs.ts';
import { connectionTurns } from './connection-turns.ts';
import { startServer } from './federation/server-process.ts';
import { simulatedPolicy } from './federation/study-on-disk.ts';
import { onlyStatedProtections } from './stated-protections.ts';
import { createPadBook } from '../../src-enclave/security/channel/pad-book.ts';

const resultSchema = z.object({ view: officeViewSchema, saved: z.array(z.string()) });

const isWaiting = (lines: string): boolean => /"hospitals":\[".*"kind":"waiting"/.test(lines);

export type RealStudy = {
  /** All paths are relative to it, and `store` in it is the commands' data folder. */
  readonly folder: string;
  readonly study: readonly string[];
  /** The flags of `join` for each hospital. */
  readonly hospitals: Readonly<Record<string, readonly string[]>>;
  /** Called with each hospital's process. If it is killed, the hospital joins again. */
  readonly onJoin?: (hospital: string, child: ChildProcess) => void;
  /** If set, one hospital is online at a time. As soon as it waits for another, its process is killed or its connection is cut. */
  readonly takesTurns?: 'killed' | 'cut' | undefined;
  /** If set, the study requires one-time pads, and each hospital gets a book of this size in `books/NAME`. */
  readonly padBytes?: number | undefined;
};

/** Returns an `onJoin` that kills a hospital once, at its third training step, and a check that this has happened. */
export function killInTraining(victim: string) {
  let steps = 0;
  const onJoin = (hospital: string, child: ChildProcess): void => {
    child.stdout?.on('data', (lines: string) => {
      if (hospital === victim && lines.includes('"kind":"step"') && ++steps === 3) child.kill('SIGKILL');
    });
  };
  return { onJoin, hasResumed: () => steps > 3 };
}

/** Returns the office's view at the end, and the folders of the rounds that it saved. */
export async function runRealStudy({ folder, study, hospitals, onJoin, takesTurns, padBytes }: RealStudy) {
  const stop = new AbortController();
  // A test that times out never reaches the `finally` below. Benchmarks call this function outside a test.
  if (process.env['VITEST'] !== undefined) onTestFinished(() => stop.abort());
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: join(folder, 'store') }, signal: stop.signal };
  const inTurn = createSerialQueue();
  async function start(args: readonly string[], hasTurn: boolean, onStart?: (child: ChildProcess) => void) {
    const child = spawn(process.execPath, [builtProgram('cloister'), ...args, '--json'], place);
    const ended = new Promise<number | null>((resolve) => child.on('exit', resolve).on('error', resolve));
    let printed = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      printed += chunk;
      if (hasTurn && isWaiting(chunk)) child.kill('SIGKILL');
    });
    onStart?.(child);
    const [errors, code] = await Promise.all([text(child.stderr), ended]);
    return { errors, code, printed };
  }
  async function run(args: readonly string[], onStart?: (child: ChildProcess) => void): Promise<unknown> {
    const { errors, code, printed } = await (takesTurns === 'killed' && args[0] === 'join'
      ? inTurn(() => start(args, true, onStart))
      : start(args, false, onStart));
    if (code === null && !stop.signal.aborted) return await run(args, onStart);
    if (code !== 0) throw new Error(`${args.join(' ')} failed: ${errors}${printed.slice(-1000)}`);
    return JSON.parse(printed.trim().split('\n').at(-1) ?? '');
  }

  const names = Object.keys(hospitals);
  const about = `--title Study --office Office --purpose Test --hospitals ${names.join()} --simulated`.split(' ');
  const withPads = (...flags: readonly string[]): readonly string[] => (padBytes === undefined ? [] : flags);
  const { termsHash } = z
    .object({ termsHash: z.string() })
    .parse(await run(onlyStatedProtections(['study', 'study', ...about, ...study, ...withPads('--channel', 'pad')])));
  const policyFile = join(folder, 'policy.json');
  writeFileSync(policyFile, simulatedPolicy);
  const pads = join(folder, 'pads');
  if (padBytes !== undefined) {
    mkdirSync(pads);
    mkdirSync(join(folder, 'books'));
    for (const name of names)
      await createPadBook({ a: join(folder, 'books', name), b: join(pads, name) }, padBytes, new Date());
  }
  const server = await startServer({
    study: join(folder, 'study'),
    policyFile,
    state: join(folder, 'state'),
    more: withPads('--pads', pads),
    signal: stop.signal,
  });
  try {
    const turns = takesTurns === 'cut' ? connectionTurns(server.port, stop.signal) : null;
    const invite = async (name: string, port: number, file = name): Promise<void> => {
      const where = `--study study --policy policy.json --server ws://127.0.0.1:${port}`.split(' ');
      await run(['invite', ...where, '--hospital', name, '--out', `${file}.cloister-study`]);
    };
    for (const name of names) await invite(name, (await turns?.open(name)) ?? server.port);
    // The office connects to the address of its last invitation, and must not take a turn.
    if (turns) await invite(names[0] ?? '', server.port, 'unused');
    const joined = Object.entries(hospitals).map(([name, flags]) =>
      run(
        [
          'join',
          `${name}.cloister-study`,
          '--approve',
          termsHash,
          '--state',
          name,
          ...flags,
          ...withPads('--pad', `books/${name}`),
        ],
        (child) => {
          child.stdout?.on('data', (lines: string) => isWaiting(lines) && turns?.endTurn(name));
          onJoin?.(name, child);
        },
      ),
    );
    const [followed] = await Promise.all([run(['office', 'follow', 'study']), ...joined]);
    return resultSchema.parse(followed);
  } finally {
    stop.abort();
    await server.end('SIGKILL');
  }
}
