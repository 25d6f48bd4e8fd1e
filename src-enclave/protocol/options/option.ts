// What an entry of the table of options is. Plain data without zod, since `--help` prints it and loads nothing else.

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
  | 'partition'
  | 'resume'
  | 'sample'
  | 'split'
  | 'study'
  | 'targets'
  | 'task';

type Details = {
  /** Null where left out: not chosen, or following from other choices. */
  readonly default?: unknown;
  /** What help gives as the default, where the value does not say it. */
  readonly otherwise?: string;
  /** What help calls its value, such as `<file>`. */
  readonly value?: string;
  readonly isNeeded?: true;
  /**
   * It decides what is trained, so plan, terms and report have it (recorded.ts). A new option is `if-chosen`: at its default it is
   * left out, so that earlier plans stay equal and earlier terms keep their hash. `apart`: they have it in a field of another shape.
   */
  readonly recorded?: 'always' | 'if-chosen' | 'apart';
  /** The adapters that it means something for; all where left out. */
  readonly adapters?: readonly string[];
  /** Shown as a percentage. */
  readonly isShare?: true;
  /** The narrower range of the app's form. */
  readonly form?: { readonly min: number; readonly max: number };
};

export type Option = Details & { readonly help: string } & (
    | { readonly kind: 'whole' | 'real'; readonly min: number; readonly max: number }
    | { readonly kind: 'choice'; readonly values: readonly string[] }
    | { readonly kind: 'parsed'; readonly parser: ParserName }
    | { readonly kind: 'text' | 'toggle' }
  );

/** By name: `learningRate` is the flag `--learning-rate`. */
export type Options = Readonly<Record<string, Option>>;
/** Of one command, by the headings of its help. */
export type OptionGroups = Readonly<Record<string, Options>>;

/** The value of an entry; `Parsed` where a parser makes it. */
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

/** `more` is an argument that may be left out, and keeps its literal type. */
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

/** Read by a parser of option-schemas.ts. */
export const parsed = <const Parser extends ParserName, const More extends Details>(
  value: string,
  parser: Parser,
  help: string,
  more?: More,
) => entry({ kind: 'parsed', value, parser, help }, more);

/** Off unless given; with `default: true` its flag is `--no-…`. */
export const toggle = <const More extends Details>(help: string, more?: More) => entry({ kind: 'toggle', help }, more);

export const flagOf = (name: string): string =>
  `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
