// Reports the labels and forms that only an earlier version of a dataset has, and offers to restore them or to open that version.

import { useState, type ReactElement } from 'react';
import { importedVersionOf, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailureNote } from '../models/failure-text.tsx';
import type { Review } from '../labels/review.ts';
import { Dialog } from '../../components/dialog.tsx';
import { RowsTab } from '../labels/rows-tab.tsx';

const readOnly = {
  revision: '',
  refresh: () => {},
  by: '',
  decide: async () => false,
};

type VersionProps = { readonly dataset: string; readonly version: number };

export function OpenVersionButton({ dataset, version }: VersionProps): ReactElement {
  const { t, format } = useTexts();
  const [isToReview, setToReview] = useState(false);
  const [opened, setOpened] = useState<Pick<Review, 'card' | 'summary'>>();
  return (
    <>
      <Button size="sm" onPress={() => void attempt(api.labels.ofVersion({ dataset, version })).then(setOpened)}>
        {t('data.card.openVersion', { version: format.count(version) })}
      </Button>
      {opened && (
        <Dialog size="lg" title={t('question.earlier', { version })} onClose={() => setOpened(undefined)}>
          <RowsTab
            review={{ ...readOnly, ...opened, earlier: version }}
            isToReview={isToReview}
            onToReview={setToReview}
          />
        </Dialog>
      )}
    </>
  );
}

export function EarlierValuesNotes({ entry: { card, state } }: { readonly entry: DatasetEntry }): ReactElement | null {
  const { t, say, format } = useTexts();
  const { dataset } = card;
  const [isRestoring, setRestoring] = useState(false);
  const [attempts, setAttempts] = useState(0);
  const hasEarlier = state === 'ready' && importedVersionOf(card) > 1;
  const { answer, failure } = useCallResult(
    async () => (hasEarlier ? await api.labels.earlier({ dataset }) : null),
    JSON.stringify([dataset, card.version, state, attempts]),
  );
  const restore = async (): Promise<void> => {
    setRestoring(true);
    await attempt(api.labels.restore({ dataset }));
    setRestoring(false);
    setAttempts(attempts + 1);
  };
  if (answer === null) return failure && <FailureNote failure={failure} />;
  return (
    <>
      {answer.copied > 0 && (
        <Note
          tone="caution"
          title={t('data.card.restorable', { rows: format.count(answer.copied) })}
          action={
            <Button size="sm" isPending={isRestoring} onPress={() => void restore()}>
              {t('data.card.restore')}
            </Button>
          }
        >
          {answer.moved > 0 && say('importProblems.earlier.moved', { rows: format.count(answer.moved) })}
        </Note>
      )}
      {answer.left.map(({ version, reason, rows }) => (
        <Note
          key={`${version} ${reason}`}
          tone="caution"
          title={say('importProblems.earlier.left', { version: format.count(version), rows: format.count(rows) })}
          action={<OpenVersionButton dataset={dataset} version={version} />}
        >
          {say(`importProblems.earlier.${reason}`)}
        </Note>
      ))}
    </>
  );
}
