// Writes the sentences on how a model's outputs were calibrated, how independent its test data were, and how its intervals were computed.

import { minShownCount } from '../../common/schemas/study/count-terms.ts';
import { specOf, hasTwoClasses } from '../../common/schemas/tasks/index.ts';
import type { PaperFacts } from './facts.ts';
import { paragraphOf, type Wording } from './wording.ts';

/** Claims that the test data were unseen only if that was checked for every result in the report. */
export function independence({ training, evaluations }: PaperFacts, { say: { methods } }: Wording): string | null {
  if (training === null) return null;
  const { folds } = evaluations.at(-1)?.model ?? {};
  if (folds !== undefined) return methods.folds({ folds });
  const internal = evaluations.filter(({ kind }) => kind !== 'validation');
  if (internal.some(({ model }) => model.leakage !== undefined)) return methods.overlapping;
  const isChecked = internal.every(
    ({ kind, model, suppressed }) => suppressed !== 'all' && (kind !== 'results' || model.leftOut?.isChecked),
  );
  if (!isChecked || internal.length === 0 || training.privacy !== null) return methods.overlapUnknown;
  return internal.some(({ model }) => (model.leftOut?.max ?? 0) > 0) ? methods.overlapRemoved : methods.heldOut;
}

/** States the rules of calibration and of the threshold (ml/tasks/single-label/decision.ts and ml/tasks/multi-label/decision.ts). */
export function decisionRules(
  { training, task, labels, study }: PaperFacts,
  { say: { methods } }: Wording,
): string | null {
  const [{ kind }, { calibration }] = [specOf(task).target, methods];
  if (training === null || (kind !== 'class' && kind !== 'labels')) return null;
  const { linear, privacy, targetSensitivity } = training;
  if (privacy !== null && !privacy.isOwn && linear === null) return calibration.none;
  const isBinary = hasTwoClasses({ task, labels });
  return paragraphOf(
    study !== null && linear === null && calibration.locally,
    linear === null ? calibration.onValidation : calibration.onFolds,
    calibration[kind === 'labels' ? 'labels' : isBinary ? 'binary' : 'classes'],
    isBinary &&
      (targetSensitivity === undefined ? calibration.bestF1 : calibration.target({ target: targetSensitivity })),
    privacy !== null && linear === null && calibration.notHere,
  );
}

export function unitsOfAnalysis({ evaluations }: PaperFacts, { say: { methods } }: Wording): string {
  const models = evaluations.flatMap(({ model, suppressed }) =>
    suppressed === 'all' || model.perplexity !== undefined ? [] : model,
  );
  return paragraphOf(
    models.some(
      ({ patients, examples, designEffect }) => designEffect !== undefined || (patients ?? examples) < examples,
    ) && methods.byPatient,
    models.some(({ patients }) => patients === undefined) && methods.byDocument,
    models.some(({ withinHospitals }) => withinHospitals) && methods.within({ step: minShownCount }),
  );
}
