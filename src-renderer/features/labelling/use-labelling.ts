// A hook for a labelling session. It shows only state that the enclave has confirmed, which is on disk by then.

import { useEffect } from 'react';
import type { FailureRecord, LabelAnswer, LabellingView } from '../../../src-main/contract/index.ts';
import { api, listen } from '../../app/api.ts';
import { useKeyQueue } from './use-key-queue.ts';

type Shown = NonNullable<LabellingView['shown']>;

export type Labelling = {
  /** The session's state, or null until the first row has loaded. */
  readonly view: LabellingView | null;
  /** The error of the last call, which means that its key press was not recorded. */
  readonly failure: FailureRecord | null;
  readonly answer: (of: (shown: Shown) => Omit<LabelAnswer, 'row'>) => void;
  readonly undo: () => void;
  /** Resolves when the rows are ranked by the new description, or when that has failed. */
  readonly describe: (description: string) => Promise<void>;
  readonly choose: (row: number) => void;
  readonly retry: () => void;
  /** Resolves when all key presses so far have been processed. */
  readonly settled: () => Promise<void>;
};

export function useLabelling(dataset: string): Labelling {
  const { view, failure, inTurn, forShownRow, inBackground, settled } = useKeyQueue<LabellingView>();
  const retry = (): void => inTurn(async () => await api.labelling.show({ dataset }));
  useEffect(() => {
    retry();
    let [isQueued, isMounted] = [false, true];
    // A notification carries no text, so the new matches are fetched. That neither raises nor clears the error of a key press.
    const stop = listen('labelling.progress', ({ dataset: of }) => {
      if (of !== dataset || isQueued) return;
      isQueued = true;
      inBackground(async () => {
        isQueued = false;
        return isMounted ? await api.labelling.show({ dataset }) : null;
      });
    });
    return () => {
      isMounted = false;
      stop();
      inBackground(async () => await api.labelling.close().then(() => null));
    };
  }, [dataset]);
  return {
    view,
    failure,
    answer: (of) => forShownRow(async (shown) => await api.labelling.answer({ dataset, row: shown.row, ...of(shown) })),
    undo: () => inTurn(async () => await api.labelling.undo({ dataset })),
    describe: async (description) => {
      inTurn(async () => await api.labelling.describe({ dataset, description }));
      await settled();
    },
    choose: (row) => inTurn(async () => await api.labelling.choose({ dataset, row })),
    retry,
    settled,
  };
}
