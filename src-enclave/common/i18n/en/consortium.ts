// The English texts about a consortium’s offers and known hospitals.

export const consortium = {} as const;
