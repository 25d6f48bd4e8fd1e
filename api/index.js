// Cloister for programs (docs/api.md). Each call is the command of that name in a process of its own, so that records, engines
// and the need for Node 24 stay out of the caller's. Plain JavaScript: nothing is built when the package is installed.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** @import { Adapter, AdapterOptions, Controls, Options, Prediction, Run } from './index.js' */

const program = fileURLToPath(new URL('../bin/cloister.js', import.meta.url));

export class CloisterError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.name = 'CloisterError';
    this.code = code;
  }
}

/**
 * `maxTokens: 64` is `--max-tokens=64`: with the sign, a value that begins with a hyphen stays a value.
 * @param {Options} options
 */
function flagsOf(options) {
  return Object.entries(options).flatMap(([name, value]) => {
    const flag = name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    if (value === undefined) return [];
    // Its default depends on the other options, so both values need their flag.
    if (name === 'secureAggregation') return [value ? `--${flag}` : `--no-${flag}`];
    if (typeof value === 'boolean') return value === switchedOn.has(name) ? [] : [value ? `--${flag}` : `--no-${flag}`];
    return [`--${flag}=${String(value)}`];
  });
}

/** Options that are true unless a flag `--no-…` says otherwise. */
const switchedOn = new Set(['words', 'local']);

/**
 * @param {string} command
 * @param {Options} options
 * @param {Controls} controls
 */
function start(command, options, { signal, cwd, env = process.env }) {
  signal?.throwIfAborted();
  // The channel ends the command when this process is gone.
  const child = spawn(process.execPath, [program, command, ...flagsOf(options), '--json'], {
    cwd,
    env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['pipe', 'pipe', 'inherit', 'ipc'],
  });
  const { stdin, stdout } = child;
  if (stdin === null || stdout === null) throw new TypeError('the pipes were not made');
  // Why it has ended is told by its last line.
  stdin.on('error', () => {});
  /** @type {Promise<string>} */
  const ended = new Promise((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('exit', (code, killer) => resolve(killer ?? `exit code ${code}`));
  });
  const interrupt = () => child.killed || child.kill('SIGTERM');
  signal?.addEventListener('abort', interrupt);
  void ended.then(() => signal?.removeEventListener('abort', interrupt));
  const lines = createInterface({ input: stdout, crlfDelay: Infinity })[Symbol.asyncIterator]();
  return {
    stdin,
    ended,
    /** The next event. @throws CloisterError, or the reason of the signal. */
    async next() {
      const line = await lines.next();
      const event = line.done === true ? null : JSON.parse(line.value);
      if (event !== null && event.kind !== 'error') return event;
      const end = await ended;
      signal?.throwIfAborted();
      throw new CloisterError(event?.code ?? 'ended', event?.message ?? `cloister ${command} has ended: ${end}.`);
    },
    /** As Ctrl-C does: what has been done is kept. */
    async stop() {
      interrupt();
      while ((await lines.next()).done !== true);
      await ended;
    },
  };
}

/**
 * @template Result
 * @param {string} command
 * @returns {(options: Options, controls?: Controls) => Run<Result>}
 */
const runOf =
  (command) =>
  (options, controls = {}) => {
    /** @type {{ result: Result } | { error: unknown }} */
    let outcome = { error: new CloisterError('cancelled', 'Stopped before the end.') };
    const events = (async function* () {
      /** @type {ReturnType<typeof start> | undefined} */
      let running;
      try {
        running = start(command, options, controls);
        running.stdin.end();
        let event = await running.next();
        for (; event.kind !== 'result'; event = await running.next()) yield event;
        await running.ended;
        outcome = { result: event };
        yield event;
      } catch (error) {
        outcome = { error };
        throw error;
      } finally {
        await running?.stop();
      }
    })();
    return {
      [Symbol.asyncIterator]: () => events,
      async result() {
        while ((await events.next()).done !== true);
        if ('error' in outcome) throw outcome.error;
        return outcome.result;
      },
    };
  };

export const train = runOf('train');
export const simulate = runOf('simulate');
export const evaluate = runOf('evaluate');
export const predict = runOf('predict');

/**
 * @param {string} folder
 * @param {AdapterOptions & Controls} [options]
 * @returns {Promise<Adapter>}
 */
export async function loadAdapter(folder, { signal, cwd, env, ...options } = {}) {
  const running = start('answer', { ...options, adapter: folder }, { signal, cwd, env });
  let ready = await running.next();
  while (ready.kind !== 'ready') ready = await running.next();
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  return {
    task: ready.task,
    labels: ready.labels,
    predict(texts) {
      /** @returns {Promise<Prediction[]>} */
      const ask = async () => {
        running.stdin.write(`${JSON.stringify(texts)}\n`);
        const reply = await running.next();
        if (reply.kind === 'refused') throw new CloisterError(reply.code, reply.message);
        return reply.predictions;
      };
      const asked = last.then(ask, ask);
      last = asked;
      return asked;
    },
    async close() {
      await last.catch(() => {});
      running.stdin.end();
      await running.ended;
    },
  };
}
