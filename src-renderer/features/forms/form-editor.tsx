// Shows one letter beside its form, which a person fills or corrects with the keyboard. Every change is stored as a draft.

import { useEffect, useRef, useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import {
  entryOf,
  formMessages,
  renderMessage,
  typedValue,
  typeSentence,
  type FormToReview,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { Tag } from '../../components/tag.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { FormsKeeper } from '../dataset-import/forms-keeper.ts';
import { useValueMessages } from './filled-values.tsx';
import { MarkedLetter } from './marked-letter.tsx';

type Entry = { readonly name: string; readonly entry: string };

type FormEditorProps = {
  readonly form: FormToReview;
  readonly onSave: (entries: Entry[]) => Promise<void>;
  readonly onDraft: (entries: Entry[]) => Promise<unknown>;
  /** The buttons beside the one that saves the form. */
  readonly children: ReactNode;
};

export function FormEditor({ form, onSave, onDraft, children }: FormEditorProps): ReactElement {
  const { t } = useTexts();
  const { text, values } = form;
  const [entries, setEntries] = useState(() =>
    values.map(
      ({ value, saved, draft, isHidden }) => draft ?? (isHidden ? '' : entryOf(saved === undefined ? value : saved)),
    ),
  );
  const [isSaving, setSaving] = useState(false);
  const [drafts] = useState(() => new FormsKeeper(onDraft));
  const named = (all: readonly string[]): Entry[] =>
    values.map(({ field }, at) => ({ name: field.name, entry: all[at] ?? '' }));
  const change = (changed: string[]): void => {
    if (isSaving) return;
    setEntries(changed);
    drafts.keep(named(changed));
  };
  const [current, setCurrent] = useState(0);
  const [isChecked, setChecked] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const focus = (at: number): void => list.current?.children[at]?.querySelector<HTMLElement>('input, button')?.focus();
  useEffect(() => {
    focus(0);
    const leave = (): void => drafts.sendNow();
    window.addEventListener('pagehide', leave);
    return () => window.removeEventListener('pagehide', leave);
  }, []);
  const areValid = values.map(({ field }, at) => typedValue(field, entries[at] ?? '', text) !== undefined);
  const save = async (): Promise<void> => {
    setChecked(true);
    if (areValid.includes(false)) return focus(areValid.indexOf(false));
    setSaving(true);
    await drafts.settled();
    await onSave(named(entries).filter(({ entry }, at) => entry.trim() !== '' || !values[at]?.isHidden));
    setSaving(false);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    // A key that is held down must not confirm forms that nobody has read.
    if (!event.repeat && !isSaving) void save();
  };
  return (
    <div className="split even form-review" onKeyDownCapture={onKey}>
      <Card
        label={t('forms.review.letter')}
        foot={
          values.some(({ score }) => score)
            ? undefined
            : t(form.isTestRow ? 'forms.review.testRow' : 'forms.review.blank')
        }
      >
        <MarkedLetter label={t('labelling.text')} filled={form} current={values[current]?.field.name} />
      </Card>
      <Card label={t('forms.fields')} foot={t('forms.review.keys')}>
        <div className="stack loose">
          <div ref={list} className="form-values">
            {values.map((one, at) => (
              <div key={one.field.name} onFocus={() => setCurrent(at)}>
                <ValueField
                  filled={one}
                  entry={entries[at] ?? ''}
                  isInvalid={isChecked && areValid[at] === false}
                  onChange={(entry) => change(entries.with(at, entry))}
                />
              </div>
            ))}
          </div>
          <div className="row wrap">
            <Button variant="primary" isPending={isSaving} onPress={() => void save()}>
              {t('forms.review.save')}
            </Button>
            {children}
          </div>
        </div>
      </Card>
    </div>
  );
}

type ValueFieldProps = {
  readonly filled: FormToReview['values'][number];
  readonly entry: string;
  readonly isInvalid: boolean;
  readonly onChange: (entry: string) => void;
};

function ValueField({ filled, entry, isInvalid, onChange }: ValueFieldProps): ReactElement {
  const { t, format, language } = useTexts();
  const { field, value, score, review, isHidden } = filled;
  const valueWords = useValueMessages();
  const { values: words, doubts } = formMessages[language];
  const name = field.title ?? field.name;
  const help =
    field.description || isHidden || score ? (
      <span className="form-help">
        {field.description && <span>{field.description}</span>}
        {isHidden && <span>{t('forms.review.hidden')}</span>}
        {score && (
          <span className="row wrap">
            <Tag>{t('forms.review.suggested', { value: valueWords(filled) })}</Tag>
            {value !== null &&
              t('forms.review.score', { right: format.count(score.right), given: format.count(score.given) })}
            {review !== null && <Tag tone="caution">{doubts[review]}</Tag>}
          </span>
        )}
      </span>
    ) : undefined;
  if (field.type !== 'category' && field.type !== 'boolean')
    return (
      <TextField
        label={`${name} (${renderMessage(typeSentence(field), language)})`}
        value={entry}
        maxLength={200}
        help={help}
        error={isInvalid ? t(`forms.review.invalid.${field.type}`) : undefined}
        onChange={onChange}
      />
    );
  const options =
    field.type === 'category'
      ? field.options.map(({ label }) => ({ id: label, label }))
      : [true, false].map((isYes) => ({ id: entryOf(isYes), label: isYes ? words.yes : words.no }));
  return (
    <Select
      label={name}
      value={entry}
      help={help}
      onChange={onChange}
      options={[...options, { id: '', label: words.notStated }]}
    />
  );
}
