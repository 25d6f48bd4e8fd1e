// Runs an enclave process as an Electron utility process. Electron's API is passed in, so that this folder also loads under plain Node.

import type { UtilityProcess } from 'electron';
import type { Fork, ProcessExit } from './enclave-process.ts';
import { readLines, saysOutOfMemory } from './printed-lines.ts';

type UtilityProcessFactory = {
  fork(
    modulePath: string,
    args: string[],
    options: { env: Record<string, string>; execArgv: string[]; stdio: 'pipe'; serviceName: string },
  ): UtilityProcess;
};

/** @param endedByMemory Returns whether the platform reported that the process ran out of memory. It is called after the process exits. */
export function electronFork(
  utilityProcess: UtilityProcessFactory,
  endedByMemory: (pid: number | null) => boolean = () => false,
): Fork {
  return ({ modulePath, args, environment, name, onOutput }) => {
    const child = utilityProcess.fork(modulePath, [...args], {
      env: { ...environment },
      execArgv: [],
      stdio: 'pipe',
      serviceName: name,
    });
    let hasNoMemory = false;
    for (const stream of [child.stdout, child.stderr])
      readLines(stream, (line) => {
        hasNoMemory ||= saysOutOfMemory(line);
        onOutput(line);
      });
    let pid: number | null = null;
    let exit: ProcessExit | null = null;
    const listeners: ((exit: ProcessExit) => void)[] = [];
    child.on('spawn', () => {
      pid = child.pid ?? null;
    });
    child.on('exit', (code) => {
      exit = { code, isOutOfMemory: endedByMemory(pid) || (hasNoMemory && code !== 0) };
      for (const listener of listeners) listener(exit);
    });
    return {
      get pid() {
        return pid ?? child.pid ?? null;
      },
      send: (message) => {
        if (exit === null) child.postMessage(message);
      },
      onMessage: (listener) => {
        child.on('message', listener);
      },
      onExit: (listener) => {
        if (exit === null) listeners.push(listener);
        else listener(exit);
      },
      kill: () => {
        // UtilityProcess.kill only requests termination, but a hung process must be killed immediately.
        const id = pid ?? child.pid ?? null;
        if (id === null) child.kill();
        else
          try {
            process.kill(id, 'SIGKILL');
          } catch {
            child.kill();
          }
      },
    };
  };
}
