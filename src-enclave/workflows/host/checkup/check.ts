// Defines the result of one check as plain data, so that the terminal, other programs and a help desk all get the same text. A result must
// never contain credentials, so code that quotes an address or a variable has to remove them.

import type { CheckCause, CheckLine } from '../../../common/ipc/app-records.ts';
import type { Catalogue } from '../../../common/i18n/en/index.ts';
import { messageFor, messagesOf } from '../../../common/i18n/sentence.ts';

export type CheckState = 'ok' | 'caution' | 'failed' | 'not-checked';

export const checkIds = [
  'proxy',
  'server',
  'tls',
  'clock',
  'disk',
  'folder',
  'keystore',
  'processor',
  'memory',
  'primitives',
  'engine',
  'gpu',
  'roots',
  'evidence',
  'system-keystore',
  'isolation',
  'second-program',
  // This runs only if tfjs-node was set up.
  'tfjs-node',
  // These run only on request, in the installed app's `--check`.
  'updates',
  'simulation',
] as const;
export type CheckId = (typeof checkIds)[number];

/** The finding in structured form, for consumers that produce their own text, such as the app's window. */
export type CheckReason = { readonly cause: CheckCause; readonly args: CheckLine['args'] };

export type Check<Id extends CheckId = CheckId> = {
  readonly id: Id;
  readonly title: string;
  readonly state: CheckState;
  /** One or two sentences that describe the finding. */
  readonly found: string;
  readonly why: string;
  /** A request that can be forwarded to a help desk unchanged. Null if no action is needed. */
  readonly fix: string | null;
  /** Null if the state alone describes the result. */
  readonly reason: CheckReason | null;
};

export type CheckTexts<Id extends CheckId = CheckId> = Pick<Check<Id>, 'id' | 'title' | 'why'>;
export type Finding = Pick<Check, 'state' | 'found' | 'fix' | 'reason'>;

export const fine = (found: string): Finding => ({ state: 'ok', found, fix: null, reason: null });
export const caution = (found: string, fix: string): Finding => ({ state: 'caution', found, fix, reason: null });
export const failed = (found: string, fix: string): Finding => ({ state: 'failed', found, fix, reason: null });
export const notChecked = (found: string, reason: CheckReason | null = null): Finding => ({
  state: 'not-checked',
  found,
  fix: null,
  reason,
});

/** Converts a state to the verdict that the app's contract uses. */
export const verdictOf = (state: CheckState): CheckLine['verdict'] => (state === 'ok' ? 'proved' : state);

export const machineMessages = messagesOf('machineChecks').en;

/** @param moreWhy Extra explanation for the terminal, appended to the text that it shares with the app. */
export function textsOf<Id extends keyof typeof machineMessages>(id: Id, moreWhy = ''): CheckTexts<Id> {
  return { id, title: machineMessages[id].title, why: joined(machineMessages[id].why, moreWhy) };
}

type More = { readonly found?: string | false; readonly fix?: string | false };
const joined = (...parts: readonly (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' ');

/** Builds the texts and findings of a network check from the catalogue that the app also uses. `more` adds text for the terminal. */
export function networkCheckTexts<const Id extends keyof Catalogue['networkChecks']>(id: Id, moreWhy = '') {
  const words = (key: string, args = {}): string => messageFor(`networkChecks.${id}.${key}`, args) ?? '';
  return {
    texts: { id, title: words('title'), why: joined(words('why'), moreWhy) },
    finding: (state: CheckState, cause: CheckCause, args: CheckLine['args'], more: More = {}): Finding => ({
      state,
      found: joined(words(`${verdictOf(state)}.${cause}`, args), more.found),
      fix: state === 'caution' || state === 'failed' ? joined(words(`fix.${cause}`, args), more.fix) : null,
      reason: { cause, args },
    }),
  };
}

export const noServerNamed = (before = 'No server was specified'): Finding =>
  notChecked(`${before}. Pass --server with the address from the invitation.`, { cause: 'no-server', args: {} });

/**
 * Runs one check. If it throws, it is reported as not checked, so that the other checks still run. Only the error's code or name is shown,
 * because its message could contain sensitive data.
 */
export async function makeCheck<Id extends CheckId>(
  texts: CheckTexts<Id>,
  look: () => Finding | Promise<Finding>,
): Promise<Check<Id>> {
  try {
    return { ...texts, ...(await look()) };
  } catch (error) {
    const code = codeOf(error);
    return { ...texts, ...notChecked(`This check could not be run (${code}).`, { cause: 'broken', args: { code } }) };
  }
}

/** Returns an error's code, or its name if it has no code. */
export function codeOf(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}
