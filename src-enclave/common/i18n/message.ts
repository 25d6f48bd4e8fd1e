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

/** Pairs the code of each message in a tree with the names of its arguments. */
type Entries<Tree, Path extends string = ''> = {
  [Key in keyof Tree & string]: Tree[Key] extends string
    ? [code: `${Path}${Stem<Key>}`, names: Names<Tree[Key]> | (Key extends Stem<Key> ? never : 'count')]
    : Entries<Tree[Key], `${Path}${Key}.`>;
}[keyof Tree & string];
/** The names of the arguments of each message in a catalogue, by its code. */
export type NamesByCode<Tree> =
  Entries<Tree> extends infer All extends [string, unknown] ? { [Entry in All as Entry[0]]: Entry[1] } : never;
/** The arguments of a message that has these placeholders. Others are allowed, for the messages that it includes. */
export type ArgumentsFor<Name, Value> = [Name] extends [never]
  ? [args?: Readonly<Record<string, Value>>]
  : [args: Readonly<Record<Name & string, Value>> & Readonly<Record<string, Value>>];

export type Code = keyof NamesByCode<Catalogue>;

/** A message whose keys the compiler checks against the catalogue. */
export type Sentence = Phrase<Code>;
export type Argument = Wording<Code>;

export const sentence = (code: Code, args: Sentence['args'] = {}): Sentence => ({ code, args });

/** Joins parts with semicolons. */
export const clauses = (...parts: readonly Argument[]): Sentence => sentence('values.clauses', { parts });
/** Joins parts with full stops. */
export const sentences = (...parts: readonly Argument[]): Sentence => sentence('values.sentences', { parts });
