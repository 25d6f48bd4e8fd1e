// Holds what the user has entered on an invitation until the hospital agrees, so that nothing is lost while they import a dataset, label
// rows or add a model on another page. It lasts as long as the window.

import { create } from 'zustand';
import type { ColumnChoice, CostRequest, LabelMap, Signing, StudyView } from '../../../src-main/contract/index.ts';
import type { Table } from './table-pick.tsx';
import { useApp } from '../../app/use-app.ts';

type JoiningDraft = {
  /** `sample`, `file` or the value of `datasetSource`. Null until the user chooses. */
  readonly source: string | null;
  /** The source that the user has confirmed to be public or made up, as a simulated study requires. */
  readonly publicSource: string | null;
  readonly table: Table | null;
  readonly columns: ColumnChoice;
  readonly labelMap: LabelMap;
  readonly signing: Partial<Signing>;
  readonly weights?: CostRequest['weights'];
  readonly padBook: string | null;
  readonly epsilon: number | null;
  readonly showsOwn: boolean;
  readonly isKeyCompared: boolean;
  /** The import that was begun from the invitation. */
  readonly importId?: string;
  /** The source that was signed for this study on the import's last page, until the invitation has acted on it. */
  readonly signedSource?: string | undefined;
};

const emptyDraft: JoiningDraft = {
  source: null,
  publicSource: null,
  table: null,
  columns: { text: null, pair: null, label: null, answer: null },
  labelMap: {},
  signing: {},
  padBook: null,
  epsilon: null,
  showsOwn: false,
  isKeyCompared: false,
};

/** The drafts by the id of the study. A draft under a study office's id holds the dataset from which that study was created. */
const useDrafts = create<Readonly<Record<string, JoiningDraft>>>(() => ({}));

/** The prefix keeps a dataset named “sample” or “file” apart from those two choices. */
export const datasetSource = (dataset: string): string => `dataset:${dataset}`;

export const useDraft = (id: string): JoiningDraft => useDrafts((drafts) => drafts[id] ?? emptyDraft);

export function changeDraft(id: string, changed: Partial<JoiningDraft>): void {
  useDrafts.setState((drafts) => ({ [id]: { ...(drafts[id] ?? emptyDraft), ...changed } }));
}

export const forgetDraft = (id: string): void => changeDraft(id, emptyDraft);

/** Returns the invitation from which an import was begun, while the hospital has not agreed to it. */
export function useStudyOfImport(importId: string): StudyView | undefined {
  const drafts = useDrafts();
  return useApp(({ studies }) =>
    studies?.find(({ id, state }) => state === 'invited' && drafts[id]?.importId === importId),
  );
}
