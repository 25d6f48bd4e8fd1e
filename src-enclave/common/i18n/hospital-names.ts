// Turns hospitals' identifiers into the names that people read. A study's terms hold its hospitals' real names. Virtual hospitals get the
// names of trees: only ids of the form `hospital-N` are replaced, and a tree name does not prove that a run is a simulation.

export type NamingTerms = { readonly names?: Readonly<Record<string, string>> | undefined };

/** Returns the name of a study's hospital, or its identifier if the terms give it no name. Keep using the identifier in calls and files. */
export function hospitalNameIn({ names = {} }: NamingTerms, id: string): string {
  return (Object.hasOwn(names, id) ? names[id] : undefined) ?? id;
}

const hospitalKeys: ReadonlySet<string> = new Set(['hospital', 'hospitals', 'awaited', 'left', 'away']);

/**
 * Returns a copy of an office view, a count, a wait note, a shortage or a hospital's event with names in place of identifiers. The copy is
 * for display only: do not send it, store it or compare it with the terms.
 */
export function withHospitalNames<View>(terms: NamingTerms, view: View): View {
  if (terms.names === undefined) return view;
  const rename = (holder: unknown, listKey?: string): void => {
    if (typeof holder !== 'object' || holder === null) return;
    for (const [field, value] of Object.entries(holder)) {
      const key = listKey ?? field;
      if (typeof value !== 'string') rename(value, Array.isArray(value) ? key : undefined);
      else if (hospitalKeys.has(key)) Reflect.set(holder, field, hospitalNameIn(terms, value));
    }
  };
  const copy = structuredClone(view);
  rename(copy);
  return copy;
}

const trees = [
  'Ash',
  'Birch',
  'Cedar',
  'Elm',
  'Fir',
  'Hazel',
  'Larch',
  'Maple',
  'Oak',
  'Pine',
  'Rowan',
  'Willow',
] as const;

/** Returns the number in an id such as `hospital-1`, or null for an id of another form. */
export function hospitalNumber(id: string): number | null {
  const digits = /^hospital-([1-9]\d{0,5})$/.exec(id)?.[1];
  return digits === undefined ? null : Number(digits);
}

/**
 * Returns a display name: `hospital-2` is Birch. From `hospital-13` on, `numbered` supplies the name, and ids of another form are returned
 * unchanged.
 */
export function hospitalName(id: string, numbered: (number: number) => string): string {
  const number = hospitalNumber(id);
  if (number === null) return id;
  return trees[number - 1] ?? numbered(number);
}
