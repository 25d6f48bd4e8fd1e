// Edits a study's labels in fields, or as a list with one on each line. There a tab precedes the meaning, as in cells from a spreadsheet.

import { useState, type ReactElement } from 'react';
import type { StudyForm } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { IconButton } from '../../components/icon-button.tsx';
import { TextField } from '../../components/text-field.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { TextArea } from '../../components/text-area.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** More labels than this are always edited as a list, because so many fields would slow down typing. */
const maxLabelRows = 50;

type LabelListProps = Pick<StudyForm, 'labels'> & {
  readonly error: string | undefined;
  readonly onChange: (change: Pick<StudyForm, 'labels'>) => void;
};

function labelOf(line: string): StudyForm['labels'][number] {
  const [name = '', ...rest] = line.split('\t');
  return { name, meaning: rest.join(' ') };
}

function LabelList({ labels, error, onChange }: LabelListProps): ReactElement {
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

export function Labels({ labels, error, onChange }: LabelListProps): ReactElement {
  const { t, format } = useTexts();
  const [isList, setIsList] = useState(false);
  if (!isList && labels.length > maxLabelRows) setIsList(true);
  if (isList) return <LabelList labels={labels} error={error} onChange={onChange} />;
  return (
    <div className="stack">
      {labels.map((label, at) => {
        const number = format.count(at + 1);
        const set = (change: Partial<typeof label>): void =>
          onChange({ labels: labels.with(at, { ...label, ...change }) });
        return (
          <div className="study-label" key={at}>
            <TextField
              label={t('newStudy.label', { number })}
              value={label.name}
              onChange={(name) => set({ name })}
              maxLength={300}
            />
            <TextField
              label={t('newStudy.meaning', { number })}
              value={label.meaning}
              onChange={(meaning) => set({ meaning })}
              maxLength={400}
            />
            <IconButton
              icon="x"
              label={t('newStudy.removeLabel', { number })}
              onPress={() => onChange({ labels: labels.toSpliced(at, 1) })}
            />
          </div>
        );
      })}
      {error === undefined ? null : <Verdict kind="failed">{error}</Verdict>}
      <div className="row">
        <Button size="sm" icon="plus" onPress={() => onChange({ labels: [...labels, { name: '', meaning: '' }] })}>
          {t('newStudy.addLabel')}
        </Button>
        <Button size="sm" onPress={() => setIsList(true)}>
          {t('newStudy.asList')}
        </Button>
      </div>
    </div>
  );
}
