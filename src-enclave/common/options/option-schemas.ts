// Builds zod schemas from entries of the option table. Values may be text (from the command line) or numbers (from the app). Error messages
// have no subject ("must be …"), because the caller puts the flag's name in front.

import { z } from 'zod';
import type { Option, OptionGroups, ParserName, PlainValue, Shape } from './option.ts';
import {
  deadline,
  labels,
  labelValues,
  name,
  number,
  oneOf,
  partition,
  resume,
  split,
  targets,
} from './option-values.ts';
import { datasetNameSchema } from '../schemas/datasets/dataset.ts';
import { recordIdSchema } from '../schemas/datasets/records.ts';
import { sampleNames } from '../schemas/datasets/samples.ts';
import { encodings, hiddenRowsChoices } from '../schemas/datasets/source-kinds.ts';
import { taskSchema } from '../schemas/recipe.ts';
import { aggregationText } from '../wire/aggregation-rule.ts';
import { acceleratorsSchema } from './accelerator-options.ts';
import { faults } from './fault-options.ts';

const parsers = {
  accelerators: acceleratorsSchema,
  aggregate: aggregationText,
  dataset: datasetNameSchema,
  deadline,
  encoding: oneOf(encodings),
  faults,
  hiddenRows: oneOf(hiddenRowsChoices),
  labels,
  labelValues,
  partition,
  resume,
  sample: oneOf(sampleNames),
  split,
  study: recordIdSchema,
  targets,
  task: oneOf(taskSchema.options),
} satisfies Record<ParserName, z.ZodType>;

type ValueOf<Entry> = PlainValue<
  Entry,
  Entry extends { parser: infer Parser extends ParserName } ? z.output<(typeof parsers)[Parser]> : never
>;

type Filled = { default: unknown } | { isNeeded: true } | { kind: 'toggle' };
export type Chosen<Table> = {
  -readonly [Name in keyof Table]: Table[Name] extends Filled ? ValueOf<Table[Name]> : ValueOf<Table[Name]> | null;
};

type Merged<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;
export type ChosenIn<Groups> = Chosen<Merged<Groups[keyof Groups]>>;

function valueSchema(option: Option): z.ZodType {
  switch (option.kind) {
    case 'whole':
    case 'real':
      return number(option);
    case 'choice':
      return oneOf(option.values);
    case 'parsed':
      return parsers[option.parser];
    case 'text':
      return name();
    case 'toggle':
      return z.boolean().default(false);
  }
}

function fieldOf(option: Option): z.ZodType {
  const value = valueSchema(option);
  if (option.default !== undefined) return value.default(option.default);
  return option.isNeeded || option.kind === 'toggle' ? value : value.nullable().default(null);
}

export function schemaOf<Groups extends OptionGroups>(groups: Groups) {
  const fields = Object.values(groups).flatMap((group) =>
    Object.entries(group).map(([key, option]) => [key, fieldOf(option)]),
  );
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return z.strictObject(Object.fromEntries(fields) as Shape<ChosenIn<Groups>>);
}
