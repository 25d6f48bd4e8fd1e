// Holds draft text for fields that are not yet part of a saved form, such as those in a dialog. If the surrounding page provides
// `TypedTextContext`, it preserves the drafts; otherwise they are lost when the field unmounts.

import { createContext, useContext, useState } from 'react';

type TypedText = {
  readonly typed: Readonly<Record<string, string>>;
  readonly onType: (changed: Readonly<Record<string, string>>) => void;
};

export const TypedTextContext = createContext<TypedText | null>(null);

/**
 * Works like `useState` for a field's text.
 * @param key Identifies the field uniquely within the page.
 */
export function useTypedText(key: string, initial = ''): readonly [string, (text: string) => void] {
  const kept = useContext(TypedTextContext);
  const own = useState(initial);
  return kept === null ? own : [kept.typed[key] ?? initial, (text) => kept.onType({ [key]: text })];
}

/** Returns a function that clears all drafts whose key starts with a prefix. Call it once their record has been created. */
export function useForgetTyped(): (prefix: string) => void {
  const kept = useContext(TypedTextContext);
  return (prefix) => {
    const names = Object.keys(kept?.typed ?? {}).filter((name) => name.startsWith(prefix));
    if (names.length > 0) kept?.onType(Object.fromEntries(names.map((name) => [name, ''])));
  };
}
