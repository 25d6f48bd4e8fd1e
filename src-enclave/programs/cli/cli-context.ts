// Defines the CLI's dependencies on its environment, so that tests can supply their own streams, clock and interrupts.

import type { CommandTable } from './commands.ts';

/** A text stream: `process.stdout`, `process.stderr` or a test double. */
export type OutputStream = NodeJS.WritableStream & { readonly isTTY?: boolean; readonly columns?: number };

type InterruptSignal = 'SIGINT' | 'SIGTERM';

/** The part of `process` that delivers interrupts. */
type InterruptSource = {
  on(signal: InterruptSignal, listener: () => void): unknown;
  off(signal: InterruptSignal, listener: () => void): unknown;
};

/** The paths that a confined command needs in addition to the data folder. */
export type CommandPlaces = {
  /**
   * The command's flags, arguments or options. It may read every path that they name. If such a path is a run or an adapter, it may also
   * read the data and the model that this refers to.
   */
  readonly named: unknown;
  readonly reads?: readonly string[];
  /** Folders that the command writes in. Missing ones are created, and removed again at exit if they are still empty. */
  readonly own?: readonly string[];
  /** Folders in which the command may create files. */
  readonly writableFolders?: readonly string[];
  readonly accelerators?: readonly string[];
  /** Set if the command may train on a GPU, which is first timed against this many CPU threads. */
  readonly gpuAgainstThreads?: number;
};

/**
 * The paths that a confined relay (the process that holds the network connection) and its child processes may access. The relay does not
 * get the data folder as a whole.
 */
export type RelayPlaces = {
  readonly reads: readonly string[];
  readonly own: readonly string[];
  /** Further folders that the relay writes in. They are created if they do not exist yet. */
  readonly made: readonly string[];
};

export type CliContext = {
  /**
   * Confines the process. A command calls it once, before it reads the first record. Absent if the command does not have the process to
   * itself.
   * @throws Failure not-confined.
   */
  readonly confine?: (places: CommandPlaces) => Promise<void>;
  /** Confines a command that needs network access, which calls this instead of `confine`. Such a command can never read rows. */
  readonly confineRelay?: (places: RelayPlaces) => Promise<void>;
  /** The stored data's passphrase, if the user has already typed it during this command. */
  readonly typedPassphrase?: string | undefined;
  readonly commands: CommandTable;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly interrupts: InterruptSource;
  /** Ends the process immediately. Called on the second interrupt. */
  readonly exitNow: (exitCode: number) => void;
  /** Returns the wall-clock time, which is used to date records and to check their validity. */
  readonly nowMs: () => number;
  readonly cores: number;
  readonly dataRoot: string;
  readonly storeRoot: string;
  readonly version: string;
};
