// Defines the host's interface to a forked enclave process, which is either an Electron utility process or a Node child process.

/** The options for a fork. The process receives nothing else. */
export type ForkOptions = {
  readonly modulePath: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The name shown in the system's process list. */
  readonly name: string;
  readonly onOutput: (line: string) => void;
  /** Command-line options for Node. They apply to a Node child process only. */
  readonly nodeOptions?: readonly string[];
};

/** How a process exited. `code` is null if a signal ended it, and `isOutOfMemory` is true if the platform reported that memory ran out. */
export type ProcessExit = { readonly code: number | null; readonly isOutOfMemory: boolean };

export type EnclaveProcess = {
  readonly pid: number | null;
  /** Sends a JSON value. Does nothing if the process has exited. */
  send(message: unknown): void;
  onMessage(listener: (message: unknown) => void): void;
  /** The listener is called once, even if the process could not be started. */
  onExit(listener: (exit: ProcessExit) => void): void;
  /** Kills the process immediately. */
  kill(): void;
};

export type Fork = (options: ForkOptions) => EnclaveProcess;
