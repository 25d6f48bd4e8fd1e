// The default of `--threads`. It is separate from the option table, which a server does not load.

export const usualThreads = (cores: number): number => Math.max(1, Math.min(cores, 256));
