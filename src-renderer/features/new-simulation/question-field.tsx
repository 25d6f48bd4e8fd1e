// The question with which a generative model classifies texts, for the forms of a new run and a new study.

import type { ReactElement } from 'react';
import { maxQuestionLength, supports, type ModelRecord, type StudyForm } from '../../../src-main/contract/index.ts';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type QuestionFieldProps = Pick<StudyForm, 'adapter'> & {
  readonly question: string;
  readonly onChange: (change: { readonly question: string; readonly adapter?: 'head' }) => void;
};

export const canAsk = (task: StudyForm['task'], model: ModelRecord | null | undefined): boolean =>
  model?.isGenerative === true && supports(task, 'head-first');

export function QuestionField({ question, adapter, onChange }: QuestionFieldProps): ReactElement {
  const { t } = useTexts();
  // As on the command line, a question replaces the default adapter with a head. The user can then choose another.
  const prefersHead = question === '' && adapter === 'lora';
  return (
    <TextField
      label={t('newStudy.fields.question')}
      value={question}
      onChange={(typed) => onChange({ question: typed, ...(prefersHead && { adapter: 'head' }) })}
      maxLength={maxQuestionLength}
      help={t('runs.questionHelp')}
    />
  );
}
