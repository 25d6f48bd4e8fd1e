// Which answer of the study each label of the chosen rows stands for: what is spelt alike is known, a person says the rest.

import { useEffect, useState } from 'react';
import {
  hasLabelSets,
  type ColumnChoice,
  type ColumnLabels,
  type LabelMap,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { sortLabels } from './label-map.ts';

export type LabelChoice = {
  readonly matched: readonly string[];
  /** Those that a person says the answer of. */
  readonly foreign: readonly string[];
  /** Of several labels for each row, those that are not the study's are left out. */
  readonly mayLeaveOut: boolean;
  /** How many there are besides that are too long to be shown: texts, perhaps. */
  readonly others: number;
  readonly isReading: boolean;
  readonly map: LabelMap;
  readonly choose: (own: string, ofStudy: string) => void;
};

type ChosenTable = { readonly ticket: string; readonly columns: ColumnChoice };

/** @param chosen Labels that are known already, a file whose labels have to be read, or null. */
export function useLabelMap(
  { id, terms }: Pick<StudyView, 'id' | 'terms'>,
  chosen: readonly string[] | ChosenTable | null,
): LabelChoice {
  const [read, setRead] = useState<{ readonly of: string; readonly labels: ColumnLabels } | null>(null);
  const [map, setMap] = useState<LabelMap>({});
  const { labels: ofStudy } = terms.recipe;
  const table = chosen !== null && 'ticket' in chosen && ofStudy.length > 0 ? chosen : null;
  const key = table === null ? null : JSON.stringify(table);
  useEffect(() => {
    if (key === null || table === null) return undefined;
    let isCurrent = true;
    const keep = (labels: ColumnLabels): void => {
      if (isCurrent) setRead({ of: key, labels });
    };
    // What is wrong with the file is said when it is agreed to.
    api.studies.labels({ id, ...table }).then(keep, () => keep({ labels: [], others: 0 }));
    return () => {
      isCurrent = false;
    };
  }, [id, key]);
  const ofTable = read !== null && read.of === key ? read.labels : null;
  const own = chosen === null || 'ticket' in chosen ? (ofTable?.labels ?? []) : chosen;
  const sorted = sortLabels(own, ofStudy);
  return {
    ...(ofStudy.length === 0 ? { matched: [], foreign: [] } : sorted),
    mayLeaveOut: hasLabelSets(terms.recipe.task) && own.some((label) => sorted.matched.includes(label) || label in map),
    others: ofTable?.others ?? 0,
    isReading: table !== null && ofTable === null,
    map: Object.fromEntries(
      sorted.foreign.flatMap((label) => {
        const answer = map[label];
        return answer === undefined ? [] : [[label, answer]];
      }),
    ),
    choose: (label, answer) => setMap({ ...map, [label]: answer }),
  };
}
