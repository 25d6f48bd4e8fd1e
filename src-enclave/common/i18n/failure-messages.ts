// Builds failures from the catalogue, and words them for the app. A failure's message is the English text for the terminal, and its sentence
// is the same message as a key with arguments. The catalogue's index does not list these sections, and code that a server runs must use
// shared-failure.ts instead of this file.
//
// A remedy names a flag in the terminal, and a field or button in the app. It either refers to en/controls.ts, which has both names, or the
// message has a second wording whose key ends in `_terminal`.

import {
  Failure,
  type FailureCode,
  type FailureMessage,
  type FailureOptions,
  type Phrase,
  type Wording,
} from '../base/failure.ts';
import type { FailureRecord } from '../schemas/results/run-record.ts';
import { failures as de } from './de/failures.ts';
import { failures as en } from './en/failures.ts';
import type { ArgumentsIn, KeyIn } from './message.ts';
import type { DataNote } from './note-messages.ts';
import { render, renderCode } from './render.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { catalogues } from './sentence.ts';

const texts = {
  en: { language: 'en', catalogue: { ...catalogues.en, failures: en } },
  de: { language: 'de', catalogue: { ...catalogues.de, failures: de } },
} as const;

export type FailureKey = KeyIn<typeof en>;
/** The arguments that the message of a key needs. */
export type ArgumentsOf<Key extends FailureKey> = ArgumentsIn<typeof en, Key>;

/** Returns a message, or a part of one that another message takes as an argument. */
export function phrase<Key extends FailureKey>(key: Key, ...args: ArgumentsOf<Key>): Phrase;
export function phrase(key: string, args: Phrase['args'] = {}): Phrase {
  return { code: `failures.${key}`, args };
}

/** Returns a failure whose message is the catalogue's English text for the key. */
export function failureFor<Key extends FailureKey>(
  code: FailureCode,
  key: Key,
  ...rest: [...ArgumentsOf<Key>, options?: FailureOptions]
): Failure;
export function failureFor(code: FailureCode, key: string, args: Phrase['args'] = {}, options?: FailureOptions) {
  return failureWith(code, { code: `failures.${key}`, args }, options);
}

/** Works like `failureFor`, for a message that is already built. */
export const failureWith = (code: FailureCode, said: Phrase, options?: FailureOptions): Failure =>
  new Failure(code, messageWith(said), options);

const messageWith = (said: Phrase): FailureMessage => ({ text: inEnglish(said), sentence: sentenceOf(said) });

/** Returns the message for a failure that other code builds, such as `orFail` or a subclass of `Failure`. */
export function failureMessage<Key extends FailureKey>(key: Key, ...args: ArgumentsOf<Key>): FailureMessage;
export function failureMessage(key: string, args: Phrase['args'] = {}): FailureMessage {
  return messageWith({ code: `failures.${key}`, args });
}

const englishOnly = 'failures.englishOnly';
const terminalOnly = 'failures.terminalOnly';

/** Puts text that exists only in English into the English message, and `other` into its translations. The text must not name a flag. */
export const englishOr = (english: string, other: Wording = ''): Phrase => ({
  code: englishOnly,
  args: { value: english, other },
});

/** Puts text into the terminal's message only, and `other` into the app's. The text is neither stored nor sent to the app. */
export const terminalOr = (terminal: string, other: Wording = ''): Phrase => ({
  code: terminalOnly,
  args: { value: terminal, other },
});

/** Replaces each part that has the code `dropped` by its alternative. `changeText` is applied to each literal argument. */
function without(dropped: string, { code, args = {} }: Phrase, changeText = (text: string) => text): Phrase {
  const kept = (part: Wording): Wording => {
    if (typeof part === 'string') return changeText(part);
    if (typeof part !== 'object' || part === null) return part ?? null;
    if (!('code' in part)) return part.map(kept);
    return part.code === dropped ? kept(part.args?.['other']) : without(dropped, part, changeText);
  };
  return { code, args: Object.fromEntries(Object.entries(args).map(([name, part]) => [name, kept(part)])) };
}

/** Returns the form of a message that is stored and sent to the app. `changeText` is applied to each literal argument. */
export function sentenceOf(said: Phrase, changeText?: (text: string) => string): Phrase {
  return without(terminalOnly, said, changeText);
}

/** Returns a number that is formatted in English, such as `1.5 GB`, as an argument that other languages write in their own way. */
export function quantity(english: string): Phrase {
  const [digits = '', unit] = english.replaceAll(',', '').split(/\s/);
  const value = Number.isFinite(Number(digits)) ? Number(digits) : digits;
  return englishOr(english, unit === undefined ? value : { code: 'values.named', args: { name: value, value: unit } });
}

/** Returns the notes on a file as consecutive sentences. */
export function notesPhrase([note, ...others]: readonly DataNote[]): Wording {
  if (note === undefined) return '';
  // These arguments are written as in `renderNote`.
  const args = Object.entries(note.args).map(([name, value]): readonly [string, Wording] => {
    if (name !== 'kind' && name !== 'kinds') return [name, name === 'line' ? String(value) : value];
    const ids = String(value).split(', ');
    return [name, ids.map((id) => ({ code: `sourceKinds.${id}` }))];
  });
  const first = terminalOr(note.message, { code: `notes.${note.code}`, args: Object.fromEntries(args) });
  return others.length === 0 ? first : phrase('both', { first, second: notesPhrase(others) });
}

/** Renders a message for the terminal. */
export const inEnglish = (said: Wording): string => render(said, { ...texts.en, isTerminal: true });

function isKnown(part: Wording): boolean {
  if (typeof part !== 'object' || part === null) return true;
  if (!('code' in part)) return part.every(isKnown);
  return renderCode(part.code, {}, texts.en) !== null && Object.values(part.args ?? {}).every(isKnown);
}

/** Returns the app's wording of a failure. Returns null if it has no sentence that this version knows, so that `detail` must be shown. */
export function translatedFailure({ sentence }: FailureRecord, language: ResultLanguage): string | null {
  if (sentence === undefined || !isKnown(sentence)) return null;
  return render(language === 'en' ? sentence : without(englishOnly, sentence), texts[language]);
}
