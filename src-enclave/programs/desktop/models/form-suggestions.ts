// Decides for which fields a model may suggest values, by measuring it on filled forms that it has not learned from. It also fits the
// linear extractor to those forms, which is the model that suggests values unless the user chooses another.

import { isSameValue, type Field, type FieldValue, type Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { FilledValue } from '../../../common/schemas/results/filled-form.ts';
import type { Filled } from '../../../ml/training/fields/extractor.ts';
import { fillLinearForms } from '../../../ml/training/fields/fill-form.ts';
import { fitAtSite } from '../../../ml/training/fields/fit-at-site.ts';

/** A letter with the values that a person gave it, in the order of the fields. */
export type KnownForm = { readonly text: string; readonly person: string; readonly values: readonly FieldValue[] };

/** Returns each text's values in the order of the dataset's fields. */
export type Fill = (texts: readonly string[]) => Promise<readonly (readonly FilledValue[])[]>;

/** Null for a field whose values are not suggested. */
export type Score = { readonly right: number; readonly given: number } | null;

const [minGiven, minShareRight] = [10, 0.8];
const folds = 4;

/**
 * A field is suggested if enough of the model's values are right, and if the model beats always entering the commonest value. Without the
 * second condition, "no" would be suggested for every letter with a rare finding.
 */
export function scoreOf(field: Field, wanted: readonly FieldValue[], found: readonly FieldValue[]): Score {
  const matches = found.filter((value, at) => isSameValue(field, value, wanted[at] ?? null));
  const [right = 0, given = 0] = [matches, found].map((values) => values.filter((value) => value !== null).length);
  const commonest = Math.max(...wanted.map((one) => wanted.filter((other) => isSameValue(field, one, other)).length));
  return given >= minGiven && right / given >= minShareRight && matches.length > commonest ? { right, given } : null;
}

const scoresOf = ({ fields }: Form, known: readonly KnownForm[], found: Awaited<ReturnType<Fill>>): readonly Score[] =>
  fields.map((field, at) =>
    scoreOf(
      field,
      known.map(({ values }) => values[at] ?? null),
      found.map((values) => values[at]?.value ?? null),
    ),
  );

/** @param unseen Forms that the model was not trained on. */
export async function measure(form: Form, unseen: readonly KnownForm[], fill: Fill): Promise<readonly Score[]> {
  return scoresOf(form, unseen, unseen.length < minGiven ? [] : await fill(unseen.map(({ text }) => text)));
}

/** Returns a function that holds the weights, but none of the letters that they were learned from. */
function fillWith(form: Form, head: Parameters<typeof fillLinearForms>[1]): Fill {
  const valuesOf = (filled: readonly Filled[]): FilledValue[] =>
    filled.flatMap(({ loss: _loss, ...found }, at) => {
      const field = form.fields[at];
      return field === undefined ? [] : { ...found, field };
    });
  return async (texts) => {
    const letters = texts.map((text) => ({ text }));
    return (await fillLinearForms(form, head, letters)).map(valuesOf);
  };
}

async function fitted(form: Form, known: readonly KnownForm[]): Promise<Fill> {
  const target = { kind: 'labels', labels: [] } as const;
  const texts = known.map(({ person, ...filled }) => ({ ids: [], typeIds: [], target, person, filled }));
  return fillWith(form, await fitAtSite(form, texts, {}));
}

/** Fits the linear extractor, and measures it by cross-validation in which each person's letters stay together. */
export async function learn(
  form: Form,
  known: readonly KnownForm[],
): Promise<{ readonly scores: readonly Score[]; readonly fill?: Fill }> {
  const people = [...new Set(known.map(({ person }) => person))];
  if (known.length < minGiven || people.length < folds) return { scores: scoresOf(form, [], []) };
  const [tested, found] = [new Array<KnownForm>(), new Array<readonly FilledValue[]>()];
  for (let fold = 0; fold < folds; fold++) {
    const heldOut = known.filter(({ person }) => people.indexOf(person) % folds === fold);
    const fill = await fitted(
      form,
      known.filter((one) => !heldOut.includes(one)),
    );
    tested.push(...heldOut);
    found.push(...(await fill(heldOut.map(({ text }) => text))));
  }
  const scores = scoresOf(form, tested, found);
  return scores.some(Boolean) ? { scores, fill: await fitted(form, known) } : { scores };
}
