// Responds to the linear extractor's requests for sums over one site's rows (../linear/site.ts).

import { setImmediate as turn } from 'node:timers/promises';
import { expectDefined } from '../../../common/base/expect.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { listInParallel, sumInParallel, type JobControls } from '../../../common/base/parallel/in-parallel.ts';
import { profileWidth } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { assertions } from '../assertion/assertion.ts';
import { judgeIn } from '../assertion/judge.ts';
import type { FilledForm } from '../batching/encode.ts';
import { tensorIn } from '../linear/request-tensors.ts';
import { candidatesJob } from '../linear/text-jobs.ts';
import type { Sums } from '../linear/sums.ts';
import { assertionsOfNames } from './context.ts';
import { countCues } from './cues.ts';
import { probabilitiesOf, weightsByField, widthOf } from './extractor.ts';
import { FieldSums } from './field-sums.ts';
import { layoutOf } from './layout.ts';
import { profileJob } from './profile-job.ts';
import { tallyLength } from './rare-values.ts';
import { countAssertions } from './usual-assertions.ts';

type FormSite = {
  readonly form: Form;
  readonly letters: readonly FilledForm[];
  /** Returns the indices of each person's letters. */
  readonly people: () => readonly (readonly number[])[];
  readonly progress: JobControls;
  /** The site's cache, and its loop that can be cancelled. */
  readonly remembered: <Value>(
    name: string,
    inputs: readonly unknown[],
    compute: () => Promise<Value>,
  ) => Promise<Value>;
  readonly each: <Item>(items: readonly Item[], work: (item: Item) => void) => Promise<unknown>;
};

async function pause({ signal, onHeartbeat }: JobControls): Promise<void> {
  await turn();
  throwIfCancelled(signal);
  onHeartbeat?.();
}

/** Has the assertion model read the training letters, as it reads a letter before a prediction. @throws Failure cancelled. */
export async function withAssertions(
  form: Form,
  letters: readonly FilledForm[],
  progress: JobControls,
): Promise<readonly FilledForm[]> {
  const read: FilledForm[] = [];
  for (const letter of letters) {
    await pause(progress);
    const layout = layoutOf(letter.text, true);
    read.push({ ...letter, readsStatements: true, assertions: await assertionsOfNames(form, layout, judgeIn(layout)) });
  }
  return read;
}

/** @throws Failure message-invalid for tensors that do not fit the form; cancelled. */
export async function extractorSums(
  site: FormSite,
  kind: 'fields' | 'cues' | 'traits' | 'checks' | 'assertions',
  tensors: NamedTensors,
): Promise<Sums> {
  const { form, letters, progress } = site;
  const given = (name: string, length?: number): Float32Array => tensorIn(tensors, name, length).values;
  const terms = given('words/terms');
  const weights = weightsByField(form, given('fields/weights', (terms.length + 1) * widthOf(form)));
  const rare = given('fields/rare', tallyLength(form));
  const cells = terms.length * form.fields.length;
  const cues = tensors.has('fields/cues') ? given('fields/cues', cells) : null;
  const all = { ...progress, items: letters, inputOf: (letter: FilledForm) => letter };
  const rows = await site.remembered('fields', [terms, rare, cues], () =>
    listInParallel(candidatesJob, { form, terms, rare, cues }, all, (fields) => fields),
  );
  if (kind === 'fields') {
    const sums = new FieldSums(weights, given('fields/units', 1)[0] ?? 0);
    await site.each(rows, (row) => sums.add(row));
    return { wide: [sums.losses], narrow: [sums.gradient] };
  }
  const fieldsOf = (row: number) => expectDefined(rows[row], 'fields');
  if (kind === 'cues') {
    const counts = new Int32Array(cells);
    await site.each(site.people(), (own) => countCues(counts, own.map(fieldsOf), weights));
    return { narrow: [counts] };
  }
  if (kind === 'assertions') {
    const shares = given('fields/shares', tallyLength(form));
    const counts = new Int32Array(shares.length * assertions.length);
    const rowAt = (row: number) => {
      const letter = expectDefined(letters[row], 'letter');
      return { ...letter, fields: fieldsOf(row), judge: judgeIn(layoutOf(letter.text, letter.readsStatements)) };
    };
    for (const own of site.people()) {
      await pause(progress);
      await countAssertions(counts, own.map(rowAt), { form, weights, shares });
    }
    return { narrow: [counts] };
  }
  const profile = kind === 'checks' && {
    traits: given('profile/traits', cells),
    fields: given('profile/fields', profileWidth * form.fields.length),
  };
  const scored = (row: number) => ({
    ...expectDefined(letters[row], 'letter'),
    odds: fieldsOf(row).map((field, at) => probabilitiesOf(field, expectDefined(weights[at], 'weights'))),
  });
  const people = { ...progress, items: site.people(), inputOf: (own: readonly number[]) => own.map(scored) };
  return { narrow: await sumInParallel(profileJob, { form, terms, ...(profile && { profile }) }, people) };
}
