// The file that a person chose for a trial and has not started yet. Gone with the window: it is chosen again with one click.

import { create } from 'zustand';
import type { ChosenFile, TrialReading } from '../../../src-main/contract/index.ts';

/** What was chosen of a file that has no answers. */
export type ToBeLabelled = { readonly ticket: string; readonly reading: TrialReading; readonly text: string | null };

type TrialStore = { readonly file: ChosenFile | null; readonly toBeLabelled: ToBeLabelled | null };

export const useTrial = create<TrialStore>(() => ({ file: null, toBeLabelled: null }));

export function chooseForTrial(file: ChosenFile | null): void {
  useTrial.setState({ file });
}
