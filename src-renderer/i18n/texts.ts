// The types of translations: a tree of string literals, from which TypeScript learns each key and its arguments, and the same tree for
// another language.

export type TextTree = { readonly [key: string]: string | TextTree };

export type Texts<Tree> = { readonly [Key in keyof Tree]: Tree[Key] extends string ? string : Texts<Tree[Key]> };

/** Preserves the literal type of every text, from which `t` infers the names of its arguments. */
export function defineTexts<const Tree extends TextTree>(texts: Tree): Tree {
  return texts;
}
