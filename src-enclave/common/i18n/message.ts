// Builds translatable messages as `{ code, args }`. This file loads no catalogue, so code that a server runs can import it.

import type { Phrase, Wording } from '../base/failure.ts';
import type { Catalogue } from './en/index.ts';

export type Stem<Key> = Key extends `${infer Both}_${'one' | 'other'}` ? Both : Key;
/** The names of the placeholders in a template. */
export type Names<Text> = Text extends `${string}{{${infer Name}}}${infer Rest}`
  ? (Name extends `${infer Bare},${string}` ? Bare : Name) | Names<Rest>
  : never;
/** The messages of a section. A message can have several templates: for singular and plural, or for the terminal. */
export type KeyIn<Section> = Exclude<Stem<keyof Section & string>, `${string}_terminal`>;
type NamesIn<Section, Key extends string> =
  | Names<Section[keyof Section & (Key | `${Key}_${'one' | 'other' | 'terminal'}`)]>
  | (Key extends keyof Section ? never : 'count');
/** The arguments that the templates of a message need. */
export type ArgumentsIn<Section, Key extends string> = [NamesIn<Section, Key>] extends [never]
  ? [args?: Readonly<Record<string, never>>]
  : [args: Readonly<Record<NamesIn<Section, Key>, Wording>>];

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
