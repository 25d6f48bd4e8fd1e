// Runs an enclave process as a Node child process. The browser shell, headless servers, tests and the app on Windows use this.

import { spawn } from 'node:child_process';
import { packedMessagesVariable, packMessage, unpackMessage } from '../../common/base/packed-messages.ts';
import { sourceEnvironment, sourceOptions } from '../../common/base/source-program.ts';
import type { EnclaveProcess, Fork, ForkOptions, ProcessExit } from './enclave-process.ts';
import { readLines, saysOutOfMemory } from './printed-lines.ts';

/** How long to keep reading a process's output after it exits, because its last lines say why it ended. */
const outputDrainMs = 1000;

/**
 * Starts a Node child with only the given environment and the setting for Node's compile cache. Its output goes to `onOutput` line by line.
 */
export const nodeFork: Fork = (options) => startNode(options, null);

/** Returns a fork that runs another Node executable. As with Electron's fuses, no debugger can be attached to the child later. */
export function programFork(program: string): Fork {
  return ({ environment, nodeOptions = [], ...options }) =>
    startNode(
      {
        ...options,
        environment: { ...environment, [packedMessagesVariable]: '1' },
        nodeOptions: ['--disable-sigusr1', ...nodeOptions],
      },
      program,
    );
}

function startNode(options: ForkOptions, program: string | null): EnclaveProcess {
  const { modulePath, args, environment, onOutput, nodeOptions = [] } = options;
  const isOther = program !== null;
  // This uses `spawn` because Electron's fuses block `fork`, whatever the executable is.
  const child = spawn(program ?? process.execPath, [...sourceOptions, ...nodeOptions, modulePath, ...args], {
    env: { ...environment, ...sourceEnvironment },
    // Encrypted messages are binary, so they need advanced serialisation or, with JSON, `packMessage`.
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
    // The pipes stay open if the child left a process of its own running, so `close` may never fire.
    setTimeout(told, outputDrainMs).unref();
  });
  // This event means that the child could not be started or could not be killed. Only the first case counts as an exit.
  child.on('error', () => {
    if (child.pid === undefined) end({ code: null, isOutOfMemory: false });
  });
  return {
    pid: child.pid ?? null,
    send: (message) => {
      // Send errors are ignored, because the `exit` event reports a child that is terminating.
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
  throw new TypeError('a message must be an object');
}
