// The editors for the values of a row that are text: a response, or the spans that are marked in its text.

import { type ReactElement, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/select.tsx';
import { SpansInText } from '../models/spans-in-text.tsx';
import { TextArea } from '../../components/text-area.tsx';
import type { TextCorrection } from '../../../src-main/contract/index.ts';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { SaveChoice } from './save-choice.tsx';

type Spans = Exclude<TextCorrection['value'], string>;
/** `first` is undefined if the row has neither a value nor a suggestion. */
type EditorProps<Value> = { readonly first: Value | undefined; readonly onSave: (value: Value) => Promise<void> };

export function ResponseEditor({ first, onSave }: EditorProps<string>): ReactElement {
  const { t } = useTexts();
  const [response, setResponse] = useState(first ?? '');
  return (
    <div className="stack">
      <TextArea label={t('review.edit.response')} value={response} onChange={setResponse} />
      <div>
        <Button
          variant="primary"
          blockedReason={response.trim() === '' ? t('review.edit.empty') : undefined}
          onPress={() => void onSave(response)}
        >
          {t('common.save')}
        </Button>
      </div>
    </div>
  );
}

/** Returns the start of the first occurrence of `words` that overlaps no span, or -1 if there is none. */
function freeOccurrence(text: string, words: string, spans: Spans): number {
  const overlaps = (at: number): boolean => spans.some(({ start, end }) => start < at + words.length && at < end);
  let at = words === '' ? -1 : text.indexOf(words);
  while (at >= 0 && overlaps(at)) at = text.indexOf(words, at + 1);
  return at;
}

export function SpansEditor({
  text,
  labels,
  first,
  onSave,
}: EditorProps<Spans> & { readonly text: string; readonly labels: readonly string[] }): ReactElement {
  const { t } = useTexts();
  const [spans, setSpans] = useState(first ?? []);
  const [typed, setTyped] = useState('');
  const [label, setLabel] = useState(labels[0] ?? '');
  const words = typed.trim();
  const start = freeOccurrence(text, words, spans);
  return (
    <div className="stack">
      <SpansInText text={text} spans={spans} />
      <div className="row wrap">
        {spans.map((span, at) => (
          <Button key={at} size="sm" onPress={() => setSpans(spans.toSpliced(at, 1))}>
            {t('review.edit.unmark', { words: text.slice(span.start, span.end) })}
          </Button>
        ))}
      </div>
      <div className="labels-fields">
        <TextField label={t('review.edit.words')} value={typed} onChange={setTyped} />
        <Select
          label={t('common.label')}
          value={label}
          onChange={setLabel}
          options={labels.map((id) => ({ id, label: id }))}
        />
        <Button
          blockedReason={start < 0 ? t('review.edit.notFound') : undefined}
          reasonPlacement="hidden"
          onPress={() =>
            setSpans([...spans, { start, end: start + words.length, label }].toSorted((a, b) => a.start - b.start))
          }
        >
          {t('review.edit.mark')}
        </Button>
        <SaveChoice isUnanswered={first === undefined && spans.length === 0} onSave={() => void onSave(spans)} />
      </div>
    </div>
  );
}
