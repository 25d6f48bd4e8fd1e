// A study's labels as one text, with a label on each line. A tab separates a label from its meaning, as in cells copied from a spreadsheet.

import type { ReactElement } from 'react';
import type { StudyForm } from '../../../src-main/contract/index.ts';
import { TextArea } from '../../components/text-area.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** More labels than this are always edited as a list, because so many fields would slow down typing. */
export const maxLabelRows = 50;

type LabelListProps = Pick<StudyForm, 'labels'> & {
  readonly error: string | undefined;
  readonly onChange: (change: Pick<StudyForm, 'labels'>) => void;
};

function labelOf(line: string): StudyForm['labels'][number] {
  const [name = '', ...rest] = line.split('\t');
  return { name, meaning: rest.join(' ') };
}

export function LabelList({ labels, error, onChange }: LabelListProps): ReactElement {
  const { t } = useTexts();
  return (
    <TextArea
      label={t('newStudy.labelList')}
      help={t('newStudy.labelListHelp')}
      value={labels.map(({ name, meaning }) => (meaning === '' ? name : `${name}\t${meaning}`)).join('\n')}
      onChange={(text) => onChange({ labels: text.split('\n').map(labelOf) })}
      error={error}
      rows={10}
    />
  );
}
