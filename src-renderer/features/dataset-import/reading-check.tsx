// Shows the labels as they were understood and the doubts of the plausibility check, with the checkbox that confirms the reading.

import { useState, type ReactElement, type ReactNode } from 'react';
import {
  isDoubt,
  minCellSize,
  openDoubts,
  type DataNote,
  type ImportAnswer,
  type ImportView,
  type LabelSummary,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { PreviewDialog } from './preview-dialog.tsx';
import { useNoteMessages } from './problem-messages.ts';

const maxLabelsShown = 12;

type LabelsAsReadProps = Pick<LabelSummary, 'labels' | 'others'> & { readonly lead: string };

export function LabelsAsRead({ labels, others, lead }: LabelsAsReadProps): ReactElement | null {
  const { t, format } = useTexts();
  if (labels.length === 0) return null;
  const listed = labels
    .slice(0, maxLabelsShown)
    .map(({ label, rows }) => `${label} (${rows === null ? t('importing.split.few') : format.count(rows)})`);
  const more = others + labels.length - listed.length;
  return (
    <p className="sm">
      <b>{lead}</b>{' '}
      {[...listed, ...(more > 0 ? [t('trial.reading.more', { more: format.count(more) })] : [])].join(', ')}
    </p>
  );
}

type DoubtsProps = {
  readonly notes: readonly DataNote[];
  readonly isConfirmed: boolean;
  readonly onConfirm: (isConfirmed: boolean) => void;
  readonly action?: ReactNode;
};

export function Doubts({ notes, isConfirmed, onConfirm, action }: DoubtsProps): ReactElement | null {
  const { t } = useTexts();
  const words = useNoteMessages();
  const doubts = notes.filter(isDoubt);
  if (doubts.length === 0) return null;
  return (
    <div className="stack">
      <Note tone="caution" title={t('trial.reading.doubt')} action={action} isAlert>
        {doubts.map(words).join(' ')}
      </Note>
      <Checkbox isSelected={isConfirmed} onChange={onConfirm}>
        {t('trial.reading.confirm')}
      </Checkbox>
    </div>
  );
}

type Identifiers = ImportAnswer<'identifiers'>;

type ImportReadingProps = {
  readonly view: ImportView;
  readonly identifiers: Identifiers;
  readonly onChange: (identifiers: Identifiers) => void;
  readonly action?: ReactNode;
};

/** The reading of an import. A confirmation applies only to this reading, so choosing other columns asks again. */
export function ImportReading({ view, identifiers, onChange, action }: ImportReadingProps): ReactElement {
  const { t } = useTexts();
  const [isPreviewing, setPreviewing] = useState(false);
  const { facts } = view;
  const all = facts.reading?.labels ?? [];
  // A rare value may be a letter in a column that was chosen by mistake, so it is only counted.
  const labels = all.filter(({ rows }) => rows >= minCellSize);
  return (
    <>
      <div className="row wrap between">
        <LabelsAsRead lead={t('trial.reading.labels')} labels={labels} others={all.length - labels.length} />
        <Button size="sm" icon="eye" onPress={() => setPreviewing(true)}>
          {t('trial.reading.examples')}
        </Button>
      </div>
      <Doubts
        notes={facts.reading?.notes ?? []}
        isConfirmed={openDoubts({ answers: { identifiers }, facts }).length === 0}
        onConfirm={(isOn) => onChange({ ...identifiers, confirmedReading: isOn && (facts.sample?.of ?? true) })}
        action={action}
      />
      {isPreviewing ? <PreviewDialog id={view.id} columns={null} onClose={() => setPreviewing(false)} /> : null}
    </>
  );
}
