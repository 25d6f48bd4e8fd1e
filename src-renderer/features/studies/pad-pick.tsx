// Chooses the pad book for a study. A book that was issued for this hospital and study is chosen without asking.

import { useEffect, type ReactElement } from 'react';
import { belongsTo, type PadBookRecord, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { Select } from '../../components/select.tsx';
import { attempt } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { ShelfNote } from '../trust/shelf-note.tsx';
import { pads, usePads } from '../trust/use-pads.ts';

type PadPickProps = {
  readonly study: Pick<StudyView, 'termsHash' | 'hospital'>;
  readonly value: string | null;
  readonly onChange: (id: string) => void;
};

export function PadPick({ study, value, onChange }: PadPickProps): ReactElement {
  const { t } = useTexts();
  const books = usePads((state) => state.books);
  useEffect(() => {
    void pads.check();
  }, []);
  const fits = (book: PadBookRecord): boolean => book.owner === undefined || belongsTo(book, study);
  const usable = (books ?? [])
    .filter(fits)
    .filter(({ id, state }) => id === value || state === 'ready' || state === 'low');
  const issued = usable.find(({ owner }) => owner !== undefined)?.id;
  useEffect(() => {
    if (value === null && issued !== undefined) onChange(issued);
  }, [value, issued]);
  if (books !== null && usable.length === 0) return <NoPadBook />;
  return (
    <Select
      label={t('studies.agree.pad')}
      help={t('studies.agree.padHelp')}
      options={usable.map(({ id, name }) => ({ id, label: `${id.slice(0, 8)} · ${name}` }))}
      value={value}
      onChange={onChange}
    />
  );
}

function NoPadBook(): ReactElement {
  const { t } = useTexts();
  const isBrowser = useApp(({ info }) => info?.shell === 'browser');
  const refused = usePads((state) => state.refused);
  return (
    <div className="stack">
      <p>{t('studies.agree.noPads')}</p>
      {isBrowser && <ShelfNote />}
      {refused !== null && (
        <Note tone="caution" title={t('trust.pad.refusedTitle', { folder: refused })} isAlert>
          {t('trust.pad.refusedText')}
        </Note>
      )}
      <div>
        <Button onPress={() => void (isBrowser ? pads.check() : attempt(pads.add()))}>
          {t(isBrowser ? 'trust.pad.again' : 'trust.pad.add')}
        </Button>
      </div>
    </div>
  );
}
