// Builds failures from the catalogue, and translates them for the app. A failure's message is always English, and its sentence is the same
// message as a key with arguments. The catalogue's index does not list these sections, so that a server's bundle does not contain them.
//
// The German messages are shown only in the app. They therefore leave out the advice about flags, which the app also removes from the
// English ones.

import { Failure, type FailureCode, type FailureOptions, type Phrase, type Wording } from '../base/failure.ts';
import type { FailureRecord } from '../schemas/results/run-record.ts';
import { failures as de } from './de/failures.ts';
import { failures as en } from './en/failures.ts';
import type { DataNote } from './note-messages.ts';
import { render, renderCode } from './render.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { catalogues, type messagesIn } from './sentence.ts';

const texts = {
  en: { language: 'en', catalogue: { ...catalogues.en, failures: en } },
  de: { language: 'de', catalogue: { ...catalogues.de, failures: de } },
} as const;

type Words = ReturnType<typeof messagesIn<typeof en>>;
export type FailureKey = keyof Words;
/** The arguments that the message of a key needs. */
export type ArgumentsOf<Key extends FailureKey> = Words[Key] extends (args: infer Args) => string
  ? [args: { readonly [Name in keyof Args]: Wording }]
  : [args?: Readonly<Record<string, never>>];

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
  new Failure(code, inEnglish(said), { ...options, sentence: sentenceOf(said) });

/** Puts text that exists only in English into the English message, and `other` into its translations. */
export const englishOr = (english: string, other: Wording = ''): Phrase => ({
  code: 'failures.englishOnly',
  args: { value: english, other },
});

/** Returns the form of a message that is stored and translated. `changeText` is applied to each literal argument. */
export function sentenceOf({ code, args = {} }: Phrase, changeText = (text: string) => text): Phrase {
  const kept = (part: Wording): Wording => {
    if (typeof part === 'string') return changeText(part);
    if (typeof part !== 'object' || part === null) return part ?? null;
    if (!('code' in part)) return part.map(kept);
    return part.code === 'failures.englishOnly' ? kept(part.args?.['other']) : sentenceOf(part, changeText);
  };
  return { code, args: Object.fromEntries(Object.entries(args).map(([name, part]) => [name, kept(part)])) };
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
  const first = englishOr(note.message, { code: `notes.${note.code}`, args: Object.fromEntries(args) });
  return others.length === 0 ? first : phrase('both', { first, second: notesPhrase(others) });
}

export const inEnglish = (said: Wording): string => render(said, texts.en);

function isKnown(part: Wording): boolean {
  if (typeof part !== 'object' || part === null) return true;
  if (!('code' in part)) return part.every(isKnown);
  return renderCode(part.code, {}, texts.en) !== null && Object.values(part.args ?? {}).every(isKnown);
}

/** Returns null if `detail` must be shown: in English, or if the failure has no sentence that this version of Cloister knows. */
export const translatedFailure = ({ sentence }: FailureRecord, language: ResultLanguage): string | null =>
  language !== 'en' && sentence !== undefined && isKnown(sentence) ? render(sentence, texts[language]) : null;
