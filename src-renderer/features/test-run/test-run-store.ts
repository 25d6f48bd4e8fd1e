// Holds the file that the user chose to label or for a test run, until either starts. It is not persisted, because choosing it again takes
// one click.

import type { ReactElement } from 'react';
import { create } from 'zustand';
import type { ChosenFile, TestRunReading, TestRunView } from '../../../src-main/contract/index.ts';
import { go } from '../../app/places.ts';
import type { Goal } from './test-run-columns.ts';

/** A chosen file with its read options, to be handed over to the import wizard. */
export type ToBeImported = { readonly ticket: string; readonly reading: TestRunReading };

/** A chosen file as each path receives it: with its redacted preview, and the control that selects another sheet or encoding. */
export type OwnSource = ToBeImported & {
  readonly fileName: string;
  readonly isSample: boolean;
  readonly view: TestRunView;
  readonly readingChoice: ReactElement;
};

type TestRunStore = {
  readonly file: (ChosenFile & { readonly isSample?: true }) | null;
  /** Null until the user chooses. The file's columns then decide. */
  readonly goal: Goal | null;
  readonly toBeImported: ToBeImported | null;
};

export const useTestRun = create<TestRunStore>(() => ({ file: null, goal: null, toBeImported: null }));

/** A goal that was chosen before the file is kept. A goal for an earlier file is not. */
export function chooseForTestRun(file: ChosenFile | null): void {
  useTestRun.setState((before) => ({ file, goal: before.file === null ? before.goal : null }));
}

/** Opens the import wizard, with the file if one was chosen. */
export function importInFull(source: ToBeImported | null): void {
  useTestRun.setState({ goal: null, toBeImported: source && { ticket: source.ticket, reading: source.reading } });
  go({ kind: 'import', id: null, page: null });
}
