// Lets the user describe what they are looking for, and lists the passages that match best. Choosing a passage opens its text.

import { useState, type ReactElement } from 'react';
import { maxDescriptionLength, type LabellingView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/form.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { MatchList, RankedList } from './ranked-list.tsx';
import { SearchResult } from './search-result.tsx';
import './labelling.css';

type DescriptionSearchProps = {
  readonly dataset: string;
  readonly view: LabellingView;
  /** Resolves when the rows are ranked by the new description, or when that has failed. */
  readonly describe: (description: string) => Promise<void>;
  readonly choose: (row: number) => void;
};

export function DescriptionSearch({ dataset, view, describe, choose }: DescriptionSearchProps): ReactElement {
  const { t, format } = useTexts();
  const { description, matches, search, toLabel, progress } = view;
  const [typed, setTyped] = useState(description ?? '');
  const [isPending, setPending] = useState(false);
  const [isListOpen, setListOpen] = useState(false);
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
      {search === null ? (
        <p className="t2 sm">{t('labelling.search.example')}</p>
      ) : (
        <SearchResult summary={search} isDone={isDone} />
      )}
      {description === null || progress.hasModelFailed ? null : (
        <>
          {matches.length === 0 ? null : (
            <MatchList rows={matches} label={t('labelling.search.matches')} choose={choose} />
          )}
          {candidates === 0 ? null : (
            <Button size="sm" onPress={() => setListOpen(true)}>
              {t('labelling.search.all')}
            </Button>
          )}
          {isListOpen && (
            <RankedList
              dataset={dataset}
              progress={progress.ranking}
              choose={choose}
              onClose={() => setListOpen(false)}
            />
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
