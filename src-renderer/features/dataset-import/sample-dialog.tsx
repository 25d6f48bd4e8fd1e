// Shows a random sample of redacted texts one at a time, so that the data steward can mark missed identifiers. Marked words are then
// redacted wherever they occur. Only the number of texts read and the marked positions are kept, not the texts.

import { useState, type ReactElement } from 'react';
import {
  missedIdentifierId,
  sampleSize,
  type ReadSample,
  type SamplePage,
  type SampleRequest,
} from '../../../src-main/contract/index.ts';
import { detailOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Form } from '../../components/form.tsx';
import { Note } from '../../components/note.tsx';
import { Skeleton } from '../../components/skeleton.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SampleDialogProps = {
  /** Fetches a page of the sample, from an import in progress or from a stored dataset. */
  readonly load: (request: SampleRequest) => Promise<SamplePage>;
  /** How many texts were read in earlier reviews, and which missed identifiers were marked in them. */
  readonly known: ReadSample;
  /** Called with the updated number of texts read and the missed identifiers that were marked. */
  readonly onClose: (sample: ReadSample) => void;
};

export function SampleDialog({ load, known, onClose }: SampleDialogProps): ReactElement {
  const { t, format } = useTexts();
  const [sample, setSample] = useState(known);
  const begun = known.read;
  const [place, setPlace] = useState(0);
  const [words, setWords] = useState('');
  const { answer: page, failure } = useCallResult(
    async () => await load({ after: begun, most: sampleSize }),
    String(begun),
  );
  const text = page?.texts[place];
  const found = text === undefined ? null : missedIdentifierId(text, words.trim());
  const mark = (): void => {
    if (found === null) return;
    setSample({ ...sample, left: [...sample.left.filter((before) => before !== found), found] });
    setWords('');
  };
  const next = (): void => {
    if (text === undefined || page === null) return;
    const isRowRead = page.texts[place + 1]?.number !== text.number;
    const seen = isRowRead ? { ...sample, read: Math.max(sample.read, text.number + 1) } : sample;
    setSample(seen);
    setWords('');
    if (place + 1 >= page.texts.length) onClose(seen);
    else setPlace(place + 1);
  };
  const markedHere = sample.left.filter((before) => text !== undefined && before.startsWith(`${text.row}.`));
  return (
    <Dialog
      size="lg"
      title={t('importing.sample.title')}
      onClose={() => onClose(sample)}
      actions={
        <>
          <Button
            onPress={() => setPlace(place - 1)}
            blockedReason={place === 0 ? t('importing.review.first') : undefined}
            reasonPlacement="hidden"
          >
            {t('importing.review.previous')}
          </Button>
          <Button onPress={() => onClose(sample)}>{t('importing.sample.enough')}</Button>
          <Button variant="primary" onPress={next}>
            {t(markedHere.length === 0 ? 'importing.sample.nothingLeft' : 'importing.sample.next')}
          </Button>
        </>
      }
    >
      <div className="stack loose">
        <p className="t2 sm">{t('importing.sample.help')}</p>
        {failure === null ? null : <Note tone="danger">{detailOf(failure)}</Note>}
        {text === undefined ? (
          failure !== null ? null : (
            <Skeleton lines={6} />
          )
        ) : (
          <>
            <section className="sample-text" aria-live="polite" aria-atomic>
              <h3 className="t2 sm">{t('importing.sample.place', { number: format.count(text.number + 1) })}</h3>
              {/* Selecting words with the mouse fills in the field, so they need not be typed. */}
              <p onMouseUp={() => setWords((typed) => selectedWords() || typed)}>{text.text}</p>
            </section>
            <Form className="sample-mark" onSubmit={mark}>
              <TextField
                label={t('importing.sample.words')}
                help={t('importing.sample.wordsHelp')}
                value={words}
                onChange={setWords}
                error={words.trim() !== '' && found === null ? t('importing.sample.notThere') : undefined}
                maxLength={200}
              />
              <Button
                type="submit"
                blockedReason={found === null ? t('importing.sample.wordsHelp') : undefined}
                reasonPlacement="hidden"
              >
                {t('importing.sample.mark')}
              </Button>
            </Form>
            {markedHere.length === 0 ? null : (
              <p className="sm">{t('importing.sample.marked', { count: markedHere.length })}</p>
            )}
          </>
        )}
      </div>
    </Dialog>
  );
}

function selectedWords(): string {
  return (window.getSelection()?.toString() ?? '').trim().slice(0, 200);
}
