// An enclave process as a Node child: for the browser shell, headless servers and tests, and for the app on Windows.

import { spawn } from 'node:child_process';
import { packedMark, packMessage, unpackMessage } from '../base/packed-messages.ts';
import { sourceEnvironment, sourceOptions } from '../base/source-program.ts';
import type { EnclaveProcess, Fork, ForkOptions, ProcessExit } from './enclave-process.ts';
import { readLines, saysOutOfMemory } from './printed-lines.ts';

/** How long after its end a process may still be heard: what it printed last says why it ended. */
const lastWordsMs = 1000;

/** The environment is the one given, and where Node keeps compiled code; standard output goes line by line to `onOutput`. */
export const nodeFork: Fork = (options) => startNode(options, null);

/** In another Node than this process is. As under Electron's fuses, no debugger can be attached to it later. */
export function programFork(program: string): Fork {
  return ({ environment, nodeOptions = [], ...options }) =>
    startNode(
      {
        ...options,
        environment: { ...environment, [packedMark]: '1' },
        nodeOptions: ['--disable-sigusr1', ...nodeOptions],
      },
      program,
    );
}

function startNode(options: ForkOptions, program: string | null): EnclaveProcess {
  const { modulePath, args, environment, onOutput, nodeOptions = [] } = options;
  const isOther = program !== null;
  // Not `fork`, which Electron refuses under its fuses whatever the program is.
  const child = spawn(program ?? process.execPath, [...sourceOptions, ...nodeOptions, modulePath, ...args], {
    env: { ...environment, ...sourceEnvironment },
    // Sealed messages are bytes.
    serialization: isOther ? 'json' : 'advanced',
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    windowsHide: isOther,
  });
  let hasNoMemory = false;
  for (const stream of [child.stdout, child.stderr])
    readLines(stream, (line) => {
      hasNoMemory ||= saysOutOfMemory(line);
      onOutput(line);
    });
  let exit: ProcessExit | null = null;
  const listeners: ((exit: ProcessExit) => void)[] = [];
  const end = (how: ProcessExit): void => {
    if (exit !== null) return;
    exit = how;
    for (const listener of listeners) listener(how);
  };
  child.on('exit', (code) => {
    const told = (): void => end({ code, isOutOfMemory: hasNoMemory && code !== 0 });
    child.on('close', told);
    // Its pipes stay open where it has left a process of its own behind.
    setTimeout(told, lastWordsMs).unref();
  });
  // Could not be started, or could not be killed: only the first ends it here.
  child.on('error', () => {
    if (child.pid === undefined) end({ code: null, isOutOfMemory: false });
  });
  return {
    pid: child.pid ?? null,
    send: (message) => {
      // A child that is going away is told of by `exit`.
      if (child.connected) child.send(isOther ? packMessage(message) : toSendable(message), () => {});
    },
    onMessage: (listener) => {
      child.on('message', (message) => listener(isOther ? unpackMessage(message) : message));
    },
    onExit: (listener) => {
      if (exit === null) listeners.push(listener);
      else listener(exit);
    },
    kill: () => {
      child.kill('SIGKILL');
    },
  };
}

function toSendable(message: unknown): object {
  if (typeof message === 'object' && message !== null) return message;
  throw new TypeError('a message is an object');
}
