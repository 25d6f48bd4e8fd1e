// Chooses the sentences of the page for colleagues. Their text is in common/i18n/en/colleagues-page.ts.

import { formatIn } from '../../common/i18n/number-format.ts';
import { messagesOf } from '../../common/i18n/sentence.ts';
import { attackAccuracyPercent } from '../../common/schemas/dp/dp-plan.ts';
import { hasPair, specOf } from '../../common/schemas/tasks/index.ts';
import { anyOf, reportMessages } from '../report-messages.ts';
import type { PageFacts } from './page-facts.ts';
import { minShownCount } from '../../common/schemas/study/count-terms.ts';

export const pageMessages = messagesOf('colleaguesPage');
export type PageMessages = typeof pageMessages.en;
const numberWords = messagesOf('numbers');

export function learnedLines({ language, kind, task, labels, hospitals, rounds, used }: PageFacts): readonly string[] {
  const say = pageMessages[language].learned;
  const ofSample = hasPair(task) ? say.samplePairs : say.sampleLetters;
  const who =
    hospitals === null ? say.uncounted : say[kind === 'study' ? 'hospitals' : 'virtual']({ count: hospitals });
  const lines = [
    kind === 'sample' ? ofSample : specOf(task).words[language].learned(anyOf(labels.slice(0, 12), language)),
    hospitals === 0 ? say.central : say.federated({ hospitals: who, ...rounds }),
  ];
  if (used === null) return lines;
  const [count, passes] = [used.rounds.length, used.passes?.toLocaleString(language, { maximumFractionDigits: 1 })];
  const epochs = passes && say.epochs({ epochs: passes });
  return [...lines, say.used({ rounds: used.isUnconfirmed ? say.atMost({ count }) : count, epochs })];
}

export function dataLines({ language, kind, data, hospitals }: PageFacts): readonly string[] {
  const [say, { rows }] = [pageMessages[language].data, numberWords[language]];
  const { name, train, test } = data;
  const validation = data.validation !== null && say.validation({ count: data.validation });
  return [
    train === null
      ? say.testOnly({ name, test: rows({ count: test }) })
      : say.sets({ name, train: rows({ count: train }), validation, test }),
    kind === 'own' && hospitals !== 0 ? say.divided : say[kind],
  ];
}

export function withdrawals({ language, takenOut }: PageFacts): readonly string[] {
  const [say, { rows }] = [pageMessages[language].takenOut, numberWords[language]];
  if (takenOut === null) return [say.locked];
  if (takenOut.length === 0) return [say.none];
  return takenOut.map(({ certificate, atMs, rows: count, rounds, isUnconfirmed }) => {
    const what = count === null ? say.fewPatients({ min: minShownCount }) : rows({ count });
    const withdrawn = say.withdrawn({ rows: what, day: formatIn(language).longDateOf(atMs), certificate });
    const used = rounds === null ? say.unused : say.used({ ...rounds, count: rounds.last - rounds.first + 1 });
    return [withdrawn, used, ...(isUnconfirmed ? [say.unconfirmed] : [])].join(' ');
  });
}

function privacyLimit({ language, privacy }: PageFacts): string {
  const [say, { person, row }] = [pageMessages[language].limits, reportMessages[language].people];
  if (privacy === null) return say.noPrivacy;
  const { epsilon, isByPerson } = privacy;
  const said = say.privacy({
    epsilon,
    whom: isByPerson === false ? row : person,
    right: attackAccuracyPercent(privacy),
  });
  return isByPerson === true ? said : `${said} ${isByPerson === undefined ? say.maybeRows : say.onlyRows}`;
}

function serverLimit({ language, isSimulated, server, kind }: PageFacts): string | false {
  const say = pageMessages[language].limits;
  if (isSimulated) return kind === 'study' ? say.simulatedStudy : say.simulation;
  return server?.class === 'unattested'
    ? say.unattested
    : server !== null && server.class !== 'hardware' && say.noHardware;
}

export function limitations(facts: PageFacts): readonly string[] {
  const say = pageMessages[facts.language].limits;
  return [
    say.similarData,
    privacyLimit(facts),
    serverLimit(facts),
    facts.left?.isFlower === true && say.flower,
    facts.kind === 'study' && say.othersData,
  ].filter((line) => line !== false);
}
