// Shows the warnings of a run or a study in the user's language. Those that need no action are in a collapsed section.

import type { ReactElement } from 'react';
import { isReadingRemark, renderWarning, type RunPlan, type RunRecord } from '../../../src-main/contract/index.ts';
import { Disclosure } from '../../components/disclosure.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { OfferModelButton } from '../models/offer-model-button.tsx';

type Warning = Pick<RunRecord['warnings'][number], 'code' | 'note'> & { readonly message?: string };

type WarningNotesProps = {
  readonly warnings: readonly Warning[];
  readonly isMinor: (code: string) => boolean;
  readonly plan?: RunPlan | null;
};

export function WarningNotes({ warnings, isMinor, plan = null }: WarningNotesProps): ReactElement {
  const { t, language } = useTexts();
  const notesOf = (chosen: readonly Warning[]): readonly ReactElement[] => {
    // A warning of another release has no translation, so its English message or its code is shown.
    const textOf = (warning: Warning): string =>
      renderWarning(warning, language, plan) ?? warning.message ?? warning.code;
    return Array.from(new Map(chosen.map((warning) => [textOf(warning), warning])), ([text, { note }]) => (
      <Note
        tone={isReadingRemark(note?.code) ? 'info' : 'caution'}
        key={text}
        action={note?.code === 'english-encoder' && <OfferModelButton repo={String(note.args['repo'])} />}
      >
        {text}
      </Note>
    ));
  };
  const minor = notesOf(warnings.filter(({ code }) => isMinor(code)));
  return (
    <>
      {notesOf(warnings.filter(({ code }) => !isMinor(code)))}
      {minor.length === 0 ? null : <Disclosure title={t('runs.record.warnings')}>{minor}</Disclosure>}
    </>
  );
}
