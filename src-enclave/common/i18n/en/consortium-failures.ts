// The English error messages about a consortium’s offers and known hospitals.

export const consortiumFailures = {} as const;
