// Derives how plans and terms store the options that affect training, and how reports and terms display them. Everything follows from the
// `recorded` property of the entries in table.ts.

import { z } from 'zod';
import { sentence, type Sentence, clauses } from '../i18n/message.ts';
import type { Option, PlainValue, Shape } from './option.ts';
import { adapterOptions, trainingOptions } from './table.ts';

const groups = { adapter: adapterOptions, training: trainingOptions };
type Group = keyof typeof groups;
type Table = typeof adapterOptions & typeof trainingOptions;
type Named<Of, Where> = { [Name in keyof Of]: Of[Name] extends Where ? Name : never }[keyof Of];
type Values<Of, Where> = { [Name in Named<Of, Where>]: PlainValue<Of[Name], 'all' | readonly string[]> };
type Maybe<Some> = { [Name in keyof Some]?: Some[Name] | undefined };
type ZodMaybe<Some> = { [Name in keyof Some]: z.ZodOptional<z.ZodType<Some[Name]>> };

export type RecordedName = Named<Table, { recorded: string }>;
type Always = Values<Table, { recorded: 'always' }>;
type IfChosen = Values<Table, { recorded: 'if-chosen' }>;
type Given = { readonly [Name in RecordedName]?: unknown };

type Entry = readonly [name: RecordedName, option: Option];
const entriesOf = (group: Group): Entry[] =>
  Object.entries<Option>(groups[group]).filter((entry): entry is [RecordedName, Option] => 'recorded' in entry[1]);
const agreed = [...entriesOf('adapter'), ...entriesOf('training')].filter(([, { recorded }]) => recorded !== 'apart');

/** Builds an object with one property per entry. The caller derives the type `Made` from the same entries. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters
function byName<Made>(entries: readonly Entry[], make: (option: Option, name: RecordedName) => unknown): Made {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return Object.fromEntries(entries.map(([name, option]) => [name, make(option, name)])) as Made;
}

/** Returns the schema of an option's value as stored in JSON. Unlike the command line's schemas, it does not parse text. */
function stored(option: Option): z.ZodType {
  if (option.kind === 'toggle') return z.boolean();
  if (option.kind === 'choice') return z.enum(option.values);
  if ('min' in option) return (option.kind === 'whole' ? z.int() : z.number()).min(option.min).max(option.max);
  const line = z.string().trim().min(1).max(400);
  return option.kind === 'text' ? line : z.union([z.literal('all'), z.array(line).min(1).max(64)]);
}

const isChosen = ([name, option]: Entry, values: Given): boolean =>
  ![undefined, null, false, option.default].includes(values[name]);

export const recipeFields = byName<Shape<Always> & ZodMaybe<IfChosen>>(agreed, (option) =>
  option.recorded === 'always' ? stored(option) : stored(option).optional(),
);

/** True if the recipe trains the token embeddings. Only tokens that occur in the texts change, so the adapter reveals which ones do. */
export const trainsEmbeddings = ({ adapter, targets }: Pick<Always, 'adapter' | 'targets'>): boolean =>
  adapter === 'lora' && targets !== 'all' && targets.includes('embeddings');

export const recipeOptions = (values: Always & Given): Always & Maybe<IfChosen> =>
  byName(
    agreed.filter((entry) => entry[1].recorded === 'always' || isChosen(entry, values)),
    (_, name) => values[name],
  );

const ifChosen = agreed.filter(([, { recorded }]) => recorded === 'if-chosen');
export type IfChosenName = keyof IfChosen;
/** The options that a recipe holds only if the user chose them. */
export const ifChosenNames = Object.values(byName<Record<string, IfChosenName>>(ifChosen, (_, name) => name));

/** Returns those options, with `undefined` for each that has its default. */
export const ifChosenOptions = (values: Given): { [Name in IfChosenName]: IfChosen[Name] | undefined } =>
  byName(ifChosen, (option, name) => (isChosen([name, option], values) ? values[name] : undefined));

export type NamedAdapter = {
  readonly adapter: Always['adapter'];
  readonly rank: number | null;
  readonly virtualTokens: number | null;
  readonly dora?: boolean | undefined;
};

/** Returns a short description of an adapter. */
export const adapterSentence = ({ adapter, rank, virtualTokens: count, dora }: NamedAdapter): Sentence =>
  sentence(`adapters.${adapter}`, { name: dora ? 'DoRA' : 'LoRA', rank, count });

/** The options that get no row: the adapter's description covers the first four, and the sentence on training length covers `epochs`. */
const shownElsewhere = ['adapter', 'rank', 'virtualTokens', 'dora', 'epochs'] as const;
export type ShownName = Exclude<RecordedName, (typeof shownElsewhere)[number]>;
const isShown = (name: RecordedName): name is ShownName => !shownElsewhere.some((said) => said === name);

type Shown = Given & { readonly sparse?: { readonly ratio: number; readonly ranking: string } | undefined };

/** Returns a display row for each option of a group that has a value and applies to this adapter. A toggle's row has only a name. */
export function optionRows(
  group: Group,
  { sparse, ...given }: Shown,
): (readonly [name: Sentence, value: Sentence | null])[] {
  const values = { ...given, spf: sparse?.ratio, spfRanking: sparse?.ranking };
  return entriesOf(group).flatMap(([name, { kind, adapters, isShare }]) => {
    const value = values[name] ?? false;
    if (!isShown(name) || value === false || adapters?.includes(String(values.adapter)) === false) return [];
    const shown: Sentence =
      kind === 'real' && typeof value === 'number'
        ? { code: isShare ? 'values.share' : 'values.setting', args: { value } }
        : { code: 'values.plain', args: { value: [value].flat().map(String) } };
    return [[{ code: `options.${name}` }, kind === 'toggle' ? null : shown] as const];
  });
}

/** Returns the rows of `optionRows` joined into one line, or false if there are none. */
export function optionClauses(group: Group, values: Shown): Sentence | false {
  const rows = optionRows(group, values);
  return (
    rows.length > 0 &&
    clauses(...rows.map(([name, value]) => (value ? sentence('values.named', { name, value }) : name)))
  );
}
