// Leads through rows that the enclave chooses one at a time, for the first or the second annotator. No prediction is shown.

import { useEffect } from 'react';
import type { LabelAnswer, LabelText } from '../../../src-main/contract/index.ts';
import { type Letter, type Queue, labelsIn } from './letter.ts';
import { useKeyQueue } from './use-key-queue.ts';

type Shown = LabelText & { readonly row: number; readonly labels: readonly number[] };
type LabelView = { readonly canUndo: boolean; readonly shown: Shown | null };

type LabelCalls<View> = {
  readonly show: (asked: { dataset: string }) => Promise<View>;
  readonly answer: (asked: { dataset: string } & Omit<LabelAnswer, 'by'>) => Promise<View>;
  readonly undo: (asked: { dataset: string }) => Promise<View>;
  readonly close: () => Promise<void>;
};

/** Returns a letter whose answer starts from the labels that were ticked so far. */
export function unpredictedLetter(
  { row, first, second, labels }: Shown,
  names: readonly string[],
  isSeveral: boolean,
): Letter {
  return { row, first, second, answer: { kind: 'labels', names, isSeveral, start: labels.length > 0 ? labels : null } };
}

export function useLabelQueue<View extends LabelView>(
  dataset: string,
  calls: LabelCalls<View>,
  letterOf: (view: View) => Letter | null,
) {
  const { view, failure, isWaiting, inTurn, forShownRow, inBackground, hide, settled } = useKeyQueue<View>();
  const reload = (): void => inTurn(async () => await calls.show({ dataset }));
  const close = (): void => inBackground(async () => await calls.close().then(() => null));
  useEffect(() => {
    // A closed browser tab leaves its queue open in the enclave, and the next person must not undo its labels.
    close();
    reload();
    return close;
  }, []);
  const answer = (state: LabelAnswer['state'], labels: number[]): void =>
    forShownRow(async ({ row }) => await calls.answer({ dataset, row, state, labels }));
  const queue: Queue = {
    dataset,
    letter: view === null ? undefined : letterOf(view),
    failure,
    canUndo: view?.canUndo === true,
    save: (value) => answer('given', labelsIn(value)),
    keepDraft: (value) => answer('open', labelsIn(value)),
    skip: () => answer('skipped', []),
    undo: () => inTurn(async () => await calls.undo({ dataset })),
    reload,
    hide,
    isWaiting,
  };
  return { view, queue, inTurn, inBackground, settled };
}
