// The types and constructors for entries of the option table. They are plain data without zod, so that `--help` can print them without
// loading anything else.

import type { z } from 'zod';

export type ParserName =
  | 'accelerators'
  | 'aggregate'
  | 'dataset'
  | 'deadline'
  | 'encoding'
  | 'faults'
  | 'hiddenRows'
  | 'labels'
  | 'labelValues'
  | 'partition'
  | 'resume'
  | 'sample'
  | 'split'
  | 'study'
  | 'targets'
  | 'task';

type Details = {
  /** The default value. Without one, an omitted option is null: either unset, or derived from other options later. */
  readonly default?: unknown;
  /** The text that the help shows as the default, if the default value alone does not explain it. */
  readonly otherwise?: string;
  /** The help of a second flag `--no-…`, for a toggle whose default depends on the other options. */
  readonly declined?: string;
  /** The placeholder for the value in the help, such as `<file>`. */
  readonly value?: string;
  readonly isNeeded?: true;
  /**
   * Set if the option affects what is trained, so that plans, terms and reports record it (see recorded.ts). New options must use
   * `if-chosen`, which omits the default value, so that earlier plans stay equal and earlier terms keep their hash. `apart` means that the
   * option is recorded in a field of a different shape.
   */
  readonly recorded?: 'always' | 'if-chosen' | 'apart';
  /** The adapter kinds that the option applies to. If absent, it applies to all. */
  readonly adapters?: readonly string[];
  /** True if the value is a fraction that is displayed as a percentage. */
  readonly isShare?: true;
  /** The narrower range that the app's form allows. */
  readonly form?: { readonly min: number; readonly max: number };
};

export type Option = Details & { readonly help: string } & (
    | { readonly kind: 'whole' | 'real'; readonly min: number; readonly max: number }
    | { readonly kind: 'choice'; readonly values: readonly string[] }
    | { readonly kind: 'parsed'; readonly parser: ParserName }
    | { readonly kind: 'text' | 'toggle' }
  );

/** Options by their camel-case name: `learningRate` is the flag `--learning-rate`. */
export type Options = Readonly<Record<string, Option>>;
/** The options of one command, grouped by the headings of its help. */
export type OptionGroups = Readonly<Record<string, Options>>;

/** The value type of an option entry. It is `Parsed` for an entry that has a parser. */
export type PlainValue<Entry, Parsed> = Entry extends { kind: 'whole' | 'real' }
  ? number
  : Entry extends { kind: 'toggle' }
    ? boolean
    : Entry extends { values: readonly (infer Value)[] }
      ? Value
      : Entry extends { kind: 'text' }
        ? string
        : Parsed;
export type Shape<Values> = { [Name in keyof Values]: z.ZodType<Values[Name]> };

/** Merges an entry with its optional details, preserving the literal type of `more`. */
const entry = <const Base, More extends Details>(base: Base, more: More | undefined): Omit<Base, 'value'> & More =>
  Object.assign({}, base, more);

export const whole = <const More extends Details>(min: number, max: number, help: string, more?: More) =>
  entry({ kind: 'whole', value: '<n>', min, max, help }, more);

export const real = <const More extends Details>(min: number, max: number, help: string, more?: More) =>
  entry({ kind: 'real', value: '<x>', min, max, help }, more);

export const choice = <const Values extends readonly string[], const More extends Details>(
  value: string,
  values: Values,
  help: string,
  more?: More,
) => entry({ kind: 'choice', value, values, help }, more);

export const text = <const More extends Details>(value: string, help: string, more?: More) =>
  entry({ kind: 'text', value, help }, more);

/** Defines an option whose value is read by a named parser in option-schemas.ts. */
export const parsed = <const Parser extends ParserName, const More extends Details>(
  value: string,
  parser: Parser,
  help: string,
  more?: More,
) => entry({ kind: 'parsed', value, parser, help }, more);

/** Defines a boolean flag, which is off unless given. With `default: true` the flag is `--no-…` instead. */
export const toggle = <const More extends Details>(help: string, more?: More) => entry({ kind: 'toggle', help }, more);

export const flagOf = (name: string): string =>
  `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
