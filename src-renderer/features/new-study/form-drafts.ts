// Holds what the user has entered in the form of a new study until the study is created, so that nothing is lost on a visit to another
// page. Each starting point, such as a run or an earlier study, has its own draft. The drafts last as long as the window.

import { create } from 'zustand';
import type { StudyForm } from '../../../src-main/contract/index.ts';

type FormDraft = Partial<StudyForm>;

/** The changed fields, by the address of the form's page. */
const useDrafts = create<Readonly<Record<string, FormDraft | undefined>>>(() => ({}));

export const useFormDraft = (address: string): FormDraft | undefined => useDrafts((drafts) => drafts[address]);

export function changeFormDraft(address: string, change: FormDraft): void {
  useDrafts.setState((drafts) => ({ [address]: { ...drafts[address], ...change } }));
}

export const forgetFormDraft = (address: string): void => useDrafts.setState({ [address]: undefined });
