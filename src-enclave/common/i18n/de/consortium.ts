// The German texts about a consortium’s offers and known hospitals.

export const consortium = {};
