// Holds the file that the user chose for a test run that has not started yet. It is not persisted, because choosing it again takes one
// click.

import { create } from 'zustand';
import type { ChosenFile, TrialReading } from '../../../src-main/contract/index.ts';

/** An unlabelled file with its read options and text column, to be imported for labelling. */
export type ToBeLabelled = { readonly ticket: string; readonly reading: TrialReading; readonly text: string | null };

type TrialStore = { readonly file: ChosenFile | null; readonly toBeLabelled: ToBeLabelled | null };

export const useTrial = create<TrialStore>(() => ({ file: null, toBeLabelled: null }));

export function chooseForTrial(file: ChosenFile | null): void {
  useTrial.setState({ file });
}
