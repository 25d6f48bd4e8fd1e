// Says which stages a training ran, and who contributed to each. The terminal, the app, model cards and reports all use these sentences.

import type { ResultModel } from '../schemas/results/result-model.ts';
import type { Participation } from '../schemas/results/stage-record.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export const stageMessages = messagesOf('stages');

/** The contributors of a larger stage are counted, but not named. */
const maxNamed = 20;

export function sayAbandoned({ hospitals }: NonNullable<Participation['abandoned']>, language: ResultLanguage): string {
  const say = stageMessages[language];
  return hospitals.length === 0 ? say.abandoned : say.abandonedBy({ names: hospitals, count: hospitals.length });
}

function sayStage(
  ran: Participation['stages'][number],
  trained: 'head' | 'tuning' | 'training',
  language: ResultLanguage,
): string {
  const [say, { stage, sums, hospitals, contributors = [] }] = [stageMessages[language], ran];
  const isTraining = stage === 'steps' || stage === 'rounds';
  const names = contributors.map(({ hospital, sums: own }) =>
    sums === null || own === sums ? hospital : say.partly({ hospital, own, count: sums }),
  );
  const who = hospitals > 0 && say.hospitals({ count: hospitals });
  const details = [
    isTraining && sums !== null && say.length[stage]({ count: sums }),
    names.length === 0 || names.length > maxNamed ? who : say.named({ who, names }),
  ].filter(Boolean);
  return say.stage({
    name: say.names[isTraining ? trained : stage],
    details: details.length === 0 ? say.completed : details,
  });
}

/** Lists for each stage in how many sums a hospital's data was. The list is empty unless the record is a hospital's own. */
export function ownParts({ stages }: Participation, language: ResultLanguage): readonly string[] {
  const say = stageMessages[language];
  return stages.flatMap(({ stage, sums, own }) =>
    own === undefined || sums === null ? [] : say.parts[stage]({ own, count: sums }),
  );
}

/** Returns a sentence for each stage, and says what is unknown. `sayKept` names the model that was kept. */
export function sayStages(result: ResultModel, language: ResultLanguage): readonly string[] {
  const [say, { participation, isHeadOnly, linear, test, fineTuning, maxRows }] = [stageMessages[language], result];
  if (participation === null) return [];
  // A result need not record what its steps changed, or which model was kept.
  const isEarlier = test !== null && fineTuning === undefined;
  const trained = isHeadOnly ? 'head' : isEarlier ? 'training' : 'tuning';
  const kept = isEarlier && linear && !linear.isFinal ? [say.keptUnknown] : [];
  if (participation === 'unknown') return [say.unknown, ...kept];
  const parts = ownParts(participation, language);
  return [
    ...(participation.abandoned ? [sayAbandoned(participation.abandoned, language)] : []),
    ...participation.stages.map((stage) => sayStage(stage, trained, language)),
    ...(participation.isSampled ? [say.sampled] : []),
    ...(maxRows !== undefined && participation.stages[0]?.stage === 'linear' ? [say.limited({ rows: maxRows })] : []),
    ...(parts.length === 0 ? [] : [say.own({ parts })]),
    ...kept,
  ];
}
