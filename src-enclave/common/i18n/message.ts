// Builds translatable messages as `{ code, args }`. This file loads no catalogue, so code that a server runs can import it.

import type { Phrase, Wording } from '../base/failure.ts';
import type { Catalogue } from './en/index.ts';

export type Stem<Key> = Key extends `${infer Both}_${'one' | 'other'}` ? Both : Key;
type Codes<Part> = {
  [Key in keyof Part & string]: Part[Key] extends string ? Stem<Key> : `${Key}.${Codes<Part[Key]>}`;
}[keyof Part & string];
export type Code = Codes<Catalogue>;

/** A message whose keys the compiler checks against the catalogue. */
export type Sentence = Phrase<Code>;
export type Argument = Wording<Code>;

export const sentence = (code: Code, args: Sentence['args'] = {}): Sentence => ({ code, args });

/** Joins parts with semicolons. */
export const clauses = (...parts: readonly Argument[]): Sentence => sentence('values.clauses', { parts });
/** Joins parts with full stops. */
export const sentences = (...parts: readonly Argument[]): Sentence => sentence('values.sentences', { parts });
