// Builds failures from the catalogue, and words them for the app. A failure's message is the English text for the terminal, and its sentence
// is the same message as a code with arguments. Code that a server runs may use only the messages of en/shared-failures.ts.
//
// A remedy names a flag in the terminal, and a field or button in the app. It either refers to en/controls.ts, which has both names, or the
// message has a second wording whose key ends in `_terminal`.

import {
  Failure,
  type FailureCode,
  type FailureMessage,
  type FailureOptions,
  type Phrase,
  type PlainFailure,
  type Wording,
} from '../base/failure.ts';
import { catalogues } from './catalogues.ts';
import type { Catalogue } from './en/index.ts';
import { sentence, type ArgumentsOf, type KeyIn } from './message.ts';
import type { DataNote } from './note-messages.ts';
import { render, renderCode } from './render.ts';
import type { ResultLanguage } from './result-numbers.ts';

const textsIn = (language: ResultLanguage) => ({ language, catalogue: catalogues[language] });

export type FailureKey = KeyIn<Catalogue['failures']>;
/** The arguments that the message of a key needs. */
export type FailureArguments<Key extends FailureKey> = ArgumentsOf<`failures.${Key}`>;

/** Returns a failure whose message is the catalogue's English text for the key. */
export function failureFor<Key extends FailureKey>(
  code: FailureCode,
  key: Key,
  ...rest: [...FailureArguments<Key>, options?: FailureOptions]
): Failure;
export function failureFor(code: FailureCode, key: string, args: Phrase['args'] = {}, options?: FailureOptions) {
  return failureWith(code, { code: `failures.${key}`, args }, options);
}

/** Works like `failureFor`, for a message that is already built. */
export const failureWith = (code: FailureCode, said: Phrase, options?: FailureOptions): Failure =>
  new Failure(code, messageWith(said), options);

const messageWith = (said: Phrase): FailureMessage => ({ text: inEnglish(said), sentence: sentenceOf(said) });

/** Returns the message for a failure that other code builds, such as `orFail` or a subclass of `Failure`. */
export function failureMessage<Key extends FailureKey>(key: Key, ...args: FailureArguments<Key>): FailureMessage;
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
  return others.length === 0 ? first : sentence('failures.both', { first, second: notesPhrase(others) });
}

/** Renders a message for the terminal. */
export const inEnglish = (said: Wording): string => render(said, { ...textsIn('en'), isTerminal: true });

function isKnown(part: Wording): boolean {
  if (typeof part !== 'object' || part === null) return true;
  if (!('code' in part)) return part.every(isKnown);
  return renderCode(part.code, {}, textsIn('en')) !== null && Object.values(part.args ?? {}).every(isKnown);
}

/** Returns the app's wording of a failure. Returns null if it has no sentence that this version knows, so that `detail` must be shown. */
export function translatedFailure({ sentence: said }: PlainFailure, language: ResultLanguage): string | null {
  if (said === undefined || !isKnown(said)) return null;
  return render(language === 'en' ? said : without(englishOnly, said), textsIn(language));
}
