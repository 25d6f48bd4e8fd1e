// Builds translatable messages as `{ code, args }`. The compiler checks their codes and arguments against the English catalogue.

import type { Phrase, Wording } from '../base/failure.ts';
import type { Catalogue } from './en/index.ts';

export type Stem<Key> = Key extends `${infer Both}_${'one' | 'other'}` ? Both : Key;
/** The names of the placeholders in a template. */
export type Names<Text> = Text extends `${string}{{${infer Name}}}${infer Rest}`
  ? (Name extends `${infer Bare},${string}` ? Bare : Name) | Names<Rest>
  : never;
/** The messages of a section. A message can have several templates: for singular and plural, or for the terminal. */
export type KeyIn<Section> = Exclude<Stem<keyof Section & string>, `${string}_terminal`>;

type CodeOf<Key extends string> = Key extends `${infer Both}_terminal` ? Both : Stem<Key>;
/** Pairs the code of each message in a tree with the names of its arguments. */
type Entries<Tree, Path extends string = ''> = {
  [Key in keyof Tree & string]: Tree[Key] extends string
    ? [code: `${Path}${CodeOf<Key>}`, names: Names<Tree[Key]> | (Key extends Stem<Key> ? never : 'count')]
    : Entries<Tree[Key], `${Path}${Key}.`>;
}[keyof Tree & string];
/** The names of the arguments of each message in a catalogue, by its code. */
export type NamesByCode<Tree> =
  Entries<Tree> extends infer All extends [string, unknown] ? { [Entry in All as Entry[0]]: Entry[1] } : never;
/** The arguments of a message that has these placeholders. Others are allowed, for the messages that it includes. */
export type ArgumentsFor<Name, Value> = [Name] extends [never]
  ? [args?: Readonly<Record<string, Value>>]
  : [args: Readonly<Record<Name & string, Value>> & Readonly<Record<string, Value>>];

type Placeholders = NamesByCode<Catalogue>;
export type Code = keyof Placeholders;
export type ArgumentsOf<Of extends Code> = ArgumentsFor<Placeholders[Of], Wording>;

/** The type of a translation: it has the keys of the English section, except those for the terminal, which is always English. */
export type Translation<Part> = {
  readonly [Key in keyof Part as Exclude<Key, `${string}_terminal`>]: Part[Key] extends string
    ? string
    : Translation<Part[Key]>;
};

/** A message whose keys the compiler checks against the catalogue. */
export type Sentence = Phrase & { readonly code: Code };

export function sentence<Of extends Code>(code: Of, ...args: ArgumentsOf<Of>): Sentence;
export function sentence(code: Code, args: Phrase['args'] = {}): Sentence {
  return { code, args };
}

/** Joins parts with semicolons. */
export const clauses = (...parts: readonly Wording[]): Sentence => sentence('values.clauses', { parts });
/** Joins parts with full stops. */
export const sentences = (...parts: readonly Wording[]): Sentence => sentence('values.sentences', { parts });
