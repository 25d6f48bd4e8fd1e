// Computes a hospital's contributions to the sums of the linear stage, or to those that choose the kept round without that stage. Virtual and
// real hospitals both use it.

import { createHash } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import type { Journal } from '../../common/base/journal.ts';
import { isOfValidation, type LinearOptions } from '../participants/linear-participant.ts';
import { sumRule, type SumTerms } from '../../common/schemas/study/contributors.ts';
import type { WorkEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { linearRows } from '../../ml/recipe/linear-rows.ts';
import { fingerprintTexts, type EncodedText } from '../../ml/training/batching/encode.ts';
import type { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { LinearSite } from '../../ml/training/linear/text-site.ts';
import { labelCheck } from './label-check.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { evaluationBatch, judgeModel, type Evaluator } from '../../ml/training/evaluation/evaluation.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { noValidationSums, validationSums } from '../../ml/training/federated/choose-round.ts';
import { hasShapes } from '../shared/tensor-checks.ts';
import { invalid } from '../participants/participant-notices.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { labelledCount } from '../../ml/training/batching/collate.ts';
import { descriptionStartOf, type Described } from '../../ml/training/head-first/description-start.ts';

type Rows = SumTerms & { readonly recipe: Described; readonly texts: readonly EncodedText[] };

export type LinearHost<Event> = {
  readonly terms: LinearOptions<Event>['terms'];
  /** The model that scores a round's adapter if there is no linear stage. */
  readonly model?: { readonly session: () => ModelSession; readonly evaluator: Evaluator };
  /** Set for structured extraction, which needs no encoder. */
  readonly form?: Form | undefined;
  readonly validation: readonly EncodedText[];
  /**
   * Stores a hash of the first combination of hospitals and rows that this hospital contributed to. No other combination gets exact sums,
   * because subtracting two totals could reveal one hospital's or person's data. If null, nothing is stored.
   */
  readonly journal: Pick<Journal, 'read' | 'write'> | null;
  readonly keyJournal?: LinearOptions<Event>['keyJournal'];
  /** Tells the user about a long wait. */
  readonly status: (message: string) => Iterable<Event>;
  /** Warns the user of labels that seem to be swapped. Without it, the labels are not checked. */
  readonly onSwapped?: (labels: readonly number[]) => Iterable<Event>;
  readonly onProgress?: ((event: WorkEvent) => void) | undefined;
};

type Surroundings = {
  readonly frozen: (() => Promise<FrozenModel>) | undefined;
  readonly membership: Membership | undefined;
};

/** Returns one virtual hospital's validation set. A simulation distributes the run's validation rows round-robin. */
export const validationShare = <Row>(rows: readonly Row[], hospital: number, hospitals: number): Row[] =>
  rows.filter((_, row) => row % hospitals === hospital);

/** @throws Failure message-invalid if the adapter does not fit the model. */
async function scoreAdapter(
  model: NonNullable<LinearHost<unknown>['model']>,
  adapter: NamedTensors,
  texts: readonly EncodedText[],
  signal: AbortSignal | undefined,
): Promise<Uint32Array> {
  if (texts.length === 0) return noValidationSums();
  const session = model.session();
  const { layout, head } = session.definition;
  if (!hasShapes(adapter, new Map(layout.entries.map(({ name, shape }) => [name, shape]))))
    throw invalid('the adapter to validate does not match the approved plan');
  const judged = await judgeModel(
    session,
    texts,
    model.evaluator,
    flatParameters(layout, adapter),
    evaluationBatch,
    signal,
  );
  return validationSums(judged, texts, labelledCount(texts, head));
}

export function linearSums<Event>(
  rows: Rows,
  { terms, model: scorer, form, validation, journal, keyJournal, status, onSwapped, onProgress }: LinearHost<Event>,
  surroundings: Surroundings,
): LinearOptions<Event> {
  const membership = expectDefined(surroundings.membership, 'membership');
  let site: LinearSite | null = null;
  let check: ReturnType<typeof labelCheck> | undefined;
  let sums = 0;
  let fingerprint: Promise<string> | null = null;
  const fingerprintRows = async (): Promise<string> => {
    const hash = createHash('sha256');
    for (const texts of [rows.texts, validation]) await fingerprintTexts(hash, texts);
    return hash.digest('hex');
  };
  return {
    terms,
    membership,
    journal,
    keyJournal,
    rule: sumRule(rows, 'training'),
    validationRows: validation.length,
    rowsSha256: () => (fingerprint ??= fingerprintRows()),
    contribute: async function* (question, takes, signal) {
      if (terms === undefined) {
        onProgress?.({ kind: 'working', activity: 'choosingModel' });
        const texts = validation.filter((_, row) => takes?.[row] ?? true);
        return await scoreAdapter(expectDefined(scorer, 'model'), question.tensors, texts, signal);
      }
      const frozen = form ? null : await expectDefined(surroundings.frozen, 'frozen model')();
      if (site === null) {
        const { aggregation } = rows.recipe.federation;
        const maxRows = aggregation === 'fedavg' ? undefined : aggregation.mostRows;
        const train = linearRows(rows.texts, { form, maxRows });
        const isSample = train.length < rows.texts.length;
        const reason =
          train.length === maxRows ? 'The study’s terms set this limit.' : 'More would not fit into memory.';
        if (question.query.kind === 'counts')
          yield* status(
            isSample
              ? `Reading a sample of ${train.length} of the ${rows.texts.length} training texts to fit the linear models. ${reason}`
              : `Reading ${train.length} training texts to fit the linear models.`,
          );
        const termKey = Buffer.from(membership.shared, 'base64');
        const { revision, hasIntercepts } = terms;
        const model = frozen
          ? { ...frozen.labelSpace, encoder: frozen.encoder, start: descriptionStartOf(rows.recipe) }
          : { classes: form?.fields.length ?? 0, isMultiLabel: true, form };
        site = new LinearSite({ ...model, train, validation, termKey, revision, hasIntercepts });
        check = onSwapped && labelCheck({ ...model, train, revision });
      }
      // Sums over the validation rows do not fit the linear models: they choose between models, also after later rounds.
      const work: WorkEvent = isOfValidation(question.query)
        ? { kind: 'working', activity: 'choosingModel' }
        : { kind: 'working', activity: 'fittingLinear', done: ++sums };
      const onRead = (done: number, total: number): void =>
        onProgress?.(done < total ? { kind: 'working', activity: 'readingTexts', done, total } : work);
      onProgress?.(work);
      const contribution = await site.contribute(question, { signal, onRead }, takes);
      const swapped = (await check?.(question)) ?? [];
      if (onSwapped && swapped.length > 0) yield* onSwapped(swapped);
      return contribution;
    },
  };
}
