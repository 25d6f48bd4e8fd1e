// Turns the flags of `cloister import` and `cloister join --data` into the answers of an import's steps.

import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Failure } from '../../../common/base/failure.ts';
import { split as splitText } from '../../../common/options/option-values.ts';
import { datasetIdSchema, type ColumnUse } from '../../../common/schemas/datasets/dataset.ts';
import { canBeRecordId } from '../../../common/schemas/datasets/id-column.ts';
import {
  importAnswerSchemas,
  type ImportAnswer,
  type ImportAnswers,
} from '../../../common/schemas/datasets/import-steps.ts';
import { labellingSplit, typedLabels } from '../../../common/schemas/datasets/labelling.ts';
import { encodings, hiddenRowsChoices } from '../../../common/schemas/datasets/source-kinds.ts';
import { taskSchema } from '../../../common/schemas/recipe.ts';
import { hasPair, hasTarget } from '../../../common/schemas/tasks/index.ts';
import { labelValuesSyntax, parseLabelValues } from '../../../common/schemas/tasks/multi-label/label-values.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalChoice, optionalText, wholeNumber } from '../read-flags.ts';
import { withConsentFlags } from './consent-reading-flags.ts';

/** The flags that stand for the answers to the steps from the task to the split. */
export const answerFlagNames = ['dataset', 'task', 'text', 'pair', 'label', 'person', 'split', 'ignoreCase'] as const;

/** @throws Failure option-invalid. */
export function sourceOfFlags(given: GivenFlags): Partial<ImportAnswer<'source'>> {
  const encoding = optionalChoice(given, 'encoding', encodings);
  const sheet = optionalText(given, 'sheet');
  const hiddenRows = optionalChoice(given, 'hiddenRows', hiddenRowsChoices);
  return { ...(encoding && { encoding }), ...(sheet !== null && { sheet }), ...(hiddenRows && { hiddenRows }) };
}

/** @throws Failure option-invalid. */
export function datasetOfFlags(given: GivenFlags): string | null {
  const name = optionalText(given, 'dataset');
  if (name === null || datasetIdSchema.safeParse(name).success) return name;
  throw new Failure('option-invalid', '--dataset must be a name of lower-case letters, digits and hyphens.');
}

type Columns = ImportAnswer<'fields'>['columns'];

/** Gives a use to exactly these columns. */
export function withColumns(columns: Columns, use: ColumnUse, names: readonly string[]): Columns {
  const others = Object.entries(columns).filter(([, earlier]) => earlier !== use);
  return Object.fromEntries([...others, ...names.map((name) => [name, use] as const)]);
}

/** Reads `--label`, which may name several columns, as in a,b,c or dx_*. A name that matches nothing is kept, so that it is reported. */
function labelColumns(text: string, all: readonly string[]): readonly string[] {
  if (all.includes(text)) return [text];
  return text.split(',').flatMap((part) => {
    const name = part.trim();
    const matching = name.endsWith('*') ? all.filter((column) => column.startsWith(name.slice(0, -1))) : [];
    return matching.length > 0 ? matching : [name];
  });
}

function fieldsOfFlags(
  { recordId, ...fields }: ImportAnswer<'fields'>,
  { task }: ImportAnswer<'task'>,
  given: GivenFlags,
  all: readonly string[],
): ImportAnswer<'fields'> {
  let { columns } = fields;
  if (!hasPair(task)) columns = withColumns(columns, 'pair', []);
  if (!hasTarget(task)) columns = withColumns(columns, 'answer', []);
  if (given['withoutPerson'] === true) columns = withColumns(columns, 'person', []);
  for (const use of ['text', 'pair', 'person'] as const) {
    const name = optionalText(given, use);
    if (name !== null) columns = withColumns(columns, use, [name]);
  }
  const label = optionalText(given, 'label') ?? optionalText(given, 'answer');
  if (label !== null) columns = withColumns(columns, 'answer', labelColumns(label, all));
  return { ...fields, columns, ...(recordId !== undefined && canBeRecordId(columns[recordId]) && { recordId }) };
}

function splitOfFlags(given: GivenFlags): ImportAnswer<'split'>['split'] | null {
  const text = optionalText(given, 'split');
  if (text === null) return null;
  const { data: split } = splitText.safeParse(text);
  if (split === undefined) throw new Failure('option-invalid', '--split must be a ratio such as 80/10/10, or a file.');
  return split.kind === 'file' ? { kind: 'file', path: resolve(split.path) } : { ...split, seed: 1 };
}

/**
 * Applies the flags for the name, the task, the columns and the split to complete answers.
 * @param all The names of the source's columns.
 * @throws Failure option-invalid.
 */
export function withAnswerFlags(answers: ImportAnswers, given: GivenFlags, all: readonly string[]): ImportAnswers {
  const { fields, minimise, split } = answers;
  if (!answers.task || !fields || !minimise || !split) return answers;
  const dataset = datasetOfFlags(given);
  const task = {
    ...answers.task,
    task: optionalChoice(given, 'task', taskSchema.options) ?? answers.task.task,
    ...(dataset !== null && { dataset, isNewVersion: true as const }),
  };
  return {
    ...answers,
    task,
    fields: fieldsOfFlags(fields, task, given, all),
    minimise: {
      ...minimise,
      mostRows: wholeNumber(given, 'mostRows') ?? minimise.mostRows,
      ...(given['ignoreCase'] === true && { ignoreCase: true }),
    },
    split: { ...split, split: splitOfFlags(given) ?? split.split },
  };
}

export function withConsent(answers: ImportAnswers, given: GivenFlags): ImportAnswers {
  const { fields, task } = answers;
  return fields === undefined
    ? answers
    : { ...answers, fields: { ...fields, ...withConsentFlags(fields, given, task?.dataset ?? '') } };
}

/** Adds the text of `--label-values` to an import's answers. @throws Failure option-invalid. */
function withLabelValues(answers: ImportAnswers, flag: string | null): ImportAnswers {
  if (flag === null || answers.fields === undefined) return answers;
  const given = parseLabelValues(flag);
  if (given === null) throw new Failure('option-invalid', `--label-values ${labelValuesSyntax}.`);
  return { ...answers, fields: { ...answers.fields, labelValues: { ...answers.fields.labelValues, ...given } } };
}

/** Applies `--confirm-reading`, `--labels`, `--label-values` and `--model-labelled` to the import's answers. */
export function withFlags(written: ImportAnswers, given: GivenFlags): ImportAnswers {
  const asGiven = withLabelValues(written, optionalText(given, 'labelValues'));
  const { identifiers } = asGiven;
  const isConfirmed = given['confirmReading'] === true && identifiers !== undefined;
  const answers = isConfirmed ? { ...asGiven, identifiers: { ...identifiers, confirmedReading: true } } : asGiven;
  const [{ fields, split }, labels] = [answers, optionalText(given, 'labels')];
  const description = optionalText(given, 'describe');
  if (description !== null && labels === null)
    throw new Failure('option-invalid', '--describe needs --labels, such as --labels yes,no.');
  if (fields === undefined) return answers;
  if (labels === null)
    return given['modelLabelled'] === true ? { ...answers, fields: { ...fields, isModelLabelled: true } } : answers;
  const columns = Object.fromEntries(Object.entries(fields.columns).filter(([, use]) => use !== 'answer'));
  const isUsual = isDeepStrictEqual(split?.split, importAnswerSchemas.split.parse({}).split);
  return {
    ...answers,
    fields: {
      columns,
      ...(fields.consent && { consent: fields.consent }),
      ...(fields.notConsent && { notConsent: fields.notConsent }),
      ...(fields.recordId !== undefined && { recordId: fields.recordId }),
      toLabel: {
        question: '',
        proposes: true,
        ...fields.toLabel,
        labels: typedLabels(labels),
        ...(description !== null && { description }),
      },
    },
    ...(split && isUsual && { split: { ...split, split: labellingSplit } }),
  };
}
