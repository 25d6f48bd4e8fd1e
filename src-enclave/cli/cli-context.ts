// What the program needs from the world, so that tests can give it streams, a clock and interrupts of their own.

import type { CommandTable } from './commands.ts';

/** A text stream: process.stdout, process.stderr or a test's. */
export type OutputStream = NodeJS.WritableStream & { readonly isTTY?: boolean; readonly columns?: number };

type InterruptSignal = 'SIGINT' | 'SIGTERM';

/** The part of `process` that delivers interrupts. */
type InterruptSource = {
  on(signal: InterruptSignal, listener: () => void): unknown;
  off(signal: InterruptSignal, listener: () => void): unknown;
};

/** What a command needs beside the data folder. */
export type CommandPlaces = {
  /** Flags, arguments or options: it may read what they name, and the rows and the model that a run or an adapter there names. */
  readonly named: unknown;
  readonly reads?: readonly string[];
  /** Folders to write in; they are made, and removed again where they stay empty. */
  readonly own?: readonly string[];
  /** Folders to put files into. */
  readonly addsTo?: readonly string[];
  readonly accelerators?: readonly string[];
};

/** Everything that a relay and its child processes need. It does not get the data folder as a whole. */
export type RelayPlaces = {
  readonly reads: readonly string[];
  readonly own: readonly string[];
  /** Further folders of its own, which are made if they do not exist yet. */
  readonly made: readonly string[];
};

export type CliContext = {
  /** Once, before the first record is read; left out where the process is not the command's own. @throws Failure not-confined. */
  readonly confine?: (places: CommandPlaces) => Promise<void>;
  /** Called instead of `confine` by a command that keeps the network. Such a command can never read rows. */
  readonly confineRelay?: (places: RelayPlaces) => Promise<void>;
  readonly commands: CommandTable;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly interrupts: InterruptSource;
  /** Ends the process at once: the second interrupt. */
  readonly exitNow: (exitCode: number) => void;
  /** Wall clock: records are dated and judged by it. */
  readonly nowMs: () => number;
  readonly cores: number;
  readonly dataRoot: string;
  readonly storeRoot: string;
  readonly version: string;
};
