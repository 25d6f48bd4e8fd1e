// Works out how much of the shared model was trained on a hospital's rows. The server's record is exact. Whatever the hospital has sent
// since that record counts as possibly used, so a hospital is told that none of its rows were used only if that is certain.

import { sumBy } from '../../../base/sums.ts';
import type { Stage } from '../../results/stage-record.ts';
import type { Ending, OpenUse } from '../standing.ts';
import type { StudyProgress } from '../study-record.ts';
import { decodeTerms, type StudyTerms } from '../study.ts';
import type { RowsInModel } from './account-types.ts';

function openUseOf(terms: StudyTerms, progress: StudyProgress, ending: Ending | null): OpenUse | null {
  const { participation, standing, sent = [] } = progress;
  const recorded = participation?.round ?? 0;
  if (ending !== null && ending.round <= recorded) return null;
  // The server of a study without a stage record sends no `openUse` either.
  if (standing?.openUse !== undefined) return standing.openUse;
  const { mode } = decodeTerms(terms);
  // The server of a split study trains every round on the hidden states that it has.
  if (mode === 'split') return sent.length === 0 ? null : { round: recorded + 1, steps: 0, isCertain: false };
  const later = sent.filter(({ round }) => round > recorded && round <= (ending?.round ?? Infinity));
  const [first] = later;
  if (first === undefined) return null;
  return { round: first.round, steps: mode === 'steps' ? sumBy(later, ({ steps }) => steps) : 0, isCertain: false };
}

export function rowsInModel(terms: StudyTerms, progress: StudyProgress, ending: Ending | null): RowsInModel {
  const { participation = null } = progress;
  const sumsIn = (stage: Stage): number => participation?.stages.find((one) => one.stage === stage)?.own ?? 0;
  const own = { isInLinearStage: sumsIn('linear') > 0, steps: sumsIn('steps'), rounds: sumsIn('rounds') };
  const open = openUseOf(terms, progress, ending);
  return { participation, own, open, isUsed: own.isInLinearStage || own.steps + own.rounds > 0 || open !== null };
}
