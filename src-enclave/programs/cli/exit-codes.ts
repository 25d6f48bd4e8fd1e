// Defines the program's exit codes. They are documented in the help, so never change a number.

export const exitCodes = { ok: 0, bug: 1, badInput: 2, evidenceBad: 3, policyRefuses: 4, cancelled: 130 } as const;
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];
