// The default of `--threads`. It is separate from the option table, which a server does not load.

export const usualThreads = (cores: number): number => Math.max(1, Math.min(cores, 256));

export type ThreadChoice = {
  /** The largest number of threads. An engine may use fewer (ml/engine/engine-threads.ts), unless the user chose the number. */
  readonly threads: number;
  readonly hasChosenThreads?: true | undefined;
};

/** @param chosen The value of `--threads`, or null if the user gave none. */
export const threadChoice = (chosen: number | null, cores: number): ThreadChoice =>
  chosen === null ? { threads: usualThreads(cores) } : { threads: chosen, hasChosenThreads: true };
