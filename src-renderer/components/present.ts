// Removes undefined props. react-aria's optional props do not accept `undefined`, so an absent value must be omitted altogether.

type Present<T> = { readonly [Key in keyof T as undefined extends T[Key] ? never : Key]: T[Key] } & {
  readonly [Key in keyof T as undefined extends T[Key] ? Key : never]?: Exclude<T[Key], undefined>;
};

/** Returns a copy of `props` without the properties that are undefined. */
export function present<T extends object>(props: T): Present<T>;
export function present(props: object): object {
  return Object.fromEntries(Object.entries(props).filter(([, value]) => value !== undefined));
}
