// What one check of a check-up says: plain data, so that a terminal, a program and a help desk get the same words. It
// never carries credentials: whoever makes a sentence from an address or a variable leaves them out.

import type { CheckCause, CheckLine } from '../../protocol/contracts/app-records.ts';
import type { Catalogue } from '../../protocol/words/en/index.ts';
import { wordsFor, wordsOf } from '../../protocol/words/sentence.ts';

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
  'roots',
  'evidence',
  'system-keystore',
  'isolation',
  'second-program',
  // Made by the installed app's `--check` alone, when they are asked for.
  'updates',
  'simulation',
] as const;
export type CheckId = (typeof checkIds)[number];

/** What the sentences say, as data for who has words of its own: the app's window, or a program. */
export type CheckReason = { readonly cause: CheckCause; readonly args: CheckLine['args'] };

export type Check<Id extends CheckId = CheckId> = {
  readonly id: Id;
  readonly title: string;
  readonly state: CheckState;
  /** One sentence, or two, on what was found. */
  readonly found: string;
  readonly why: string;
  /** To be sent to a help desk as it is; null where nothing has to be done. */
  readonly fix: string | null;
  /** Null for a check whose state says it all. */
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

/** As the app's contract calls it. */
export const verdictOf = (state: CheckState): CheckLine['verdict'] => (state === 'ok' ? 'proved' : state);

export const machineWords = wordsOf('machineChecks').en;

/** @param moreWhy What a terminal says beside the words that the app has too. */
export function textsOf<Id extends keyof typeof machineWords>(id: Id, moreWhy = ''): CheckTexts<Id> {
  return { id, title: machineWords[id].title, why: joined(machineWords[id].why, moreWhy) };
}

type More = { readonly found?: string | false; readonly fix?: string | false };
const joined = (...parts: readonly (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' ');

/** A check of the way to a server, in the words that the app has too. `more` is what a terminal says beside them. */
export function worded<const Id extends keyof Catalogue['networkChecks']>(id: Id, moreWhy = '') {
  const words = (key: string, args = {}): string => wordsFor(`networkChecks.${id}.${key}`, args) ?? '';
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

export const noServerNamed = (before = 'No server was named'): Finding =>
  notChecked(`${before}: give --server with the address in the invitation.`, { cause: 'no-server', args: {} });

/**
 * A check that breaks has proved nothing, and must not keep the others from being made. What was thrown is named by its
 * code or kind only: its message may quote anything.
 */
export async function makeCheck<Id extends CheckId>(
  texts: CheckTexts<Id>,
  look: () => Finding | Promise<Finding>,
): Promise<Check<Id>> {
  try {
    return { ...texts, ...(await look()) };
  } catch (error) {
    const code = codeOf(error);
    return { ...texts, ...notChecked(`This check could not be made (${code}).`, { cause: 'broken', args: { code } }) };
  }
}

/** The code of an error, else its kind. */
export function codeOf(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}
