// Lets the user describe what they are looking for, and lists the passages that match best. Choosing a passage opens its text.

import { useState, type ReactElement } from 'react';
import { maxDescriptionLength, type LabellingView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/form.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import './labelling.css';

type DescriptionSearchProps = {
  readonly view: LabellingView;
  /** Resolves when the rows are ranked by the new description, or when that has failed. */
  readonly describe: (description: string) => Promise<void>;
  readonly choose: (row: number) => void;
};

export function DescriptionSearch({ view, describe, choose }: DescriptionSearchProps): ReactElement {
  const { t, format } = useTexts();
  const { description, matches, toLabel, progress } = view;
  const [typed, setTyped] = useState(description ?? '');
  const [isPending, setPending] = useState(false);
  if (!toLabel.proposes) return <p className="t2 sm">{t('labelling.search.off')}</p>;
  const submit = (): void => {
    setPending(true);
    void describe(typed).then(() => setPending(false));
  };
  const { read, candidates, isDone } = progress.ranking;
  return (
    <div className="stack">
      <Form className="description-form" onSubmit={submit}>
        <TextField
          label={t('labelling.search.label')}
          value={typed}
          maxLength={maxDescriptionLength}
          onChange={setTyped}
        />
        <Button type="submit" isPending={isPending}>
          {t('labelling.search.submit')}
        </Button>
      </Form>
      <p className="t2 sm">{t(description === null ? 'labelling.search.example' : 'labelling.search.mentions')}</p>
      {description === null || progress.hasModelFailed ? null : (
        <>
          {matches.length === 0 ? null : (
            <ol className="matches" aria-label={t('labelling.search.matches')}>
              {matches.map(({ row, passage }) => (
                <li key={row}>
                  {/* The second click of a double click is ignored, because the list has moved up by then. */}
                  <button type="button" onClick={({ detail }) => (detail < 2 ? choose(row) : undefined)}>
                    {passage}
                  </button>
                </li>
              ))}
            </ol>
          )}
          {isDone && matches.length > 0 ? null : (
            <p className="t2 sm num">
              {isDone
                ? t('labelling.search.none')
                : t('labelling.search.ranking', { read: format.count(read), candidates: format.count(candidates) })}
            </p>
          )}
        </>
      )}
    </div>
  );
}
