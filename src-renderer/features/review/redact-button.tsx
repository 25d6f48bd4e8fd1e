// Redacts the selected words in every letter, after showing how many letters and which models that concerns.

import { useState, type ReactElement } from 'react';
import type { Redaction, TextPlace } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt, succeeds } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { usePredictAdded } from '../question/use-predict-added.ts';

type RedactButtonProps = {
  /** Null if nothing is selected. */
  readonly place: (TextPlace & { readonly dataset: string; readonly row: number }) | null;
  readonly words: string;
  readonly onRedacted: () => void;
};

export function RedactButton({ place, words, onRedacted }: RedactButtonProps): ReactElement {
  const { t, format } = useTexts();
  const predict = usePredictAdded();
  const [plan, setPlan] = useState<Redaction>();
  const [isPending, setPending] = useState(false);
  const models = (useApp((state) => state.registered) ?? []).flatMap((entry) => entry.models ?? []);
  const nameOf = (run: string): string => {
    const number = models.find(({ id }) => id === run)?.number;
    return number === undefined ? run : t('question.files.model', { number, run });
  };
  const preview = async (): Promise<void> => {
    if (place === null) return void toasts.show({ tone: 'info', message: t('review.redact.select') });
    setPending(true);
    setPlan(await attempt(api.labels.planRedaction(place)));
    setPending(false);
  };
  const redact = async (): Promise<void> => {
    if (place === null) return;
    setPending(true);
    const isDone = await succeeds(api.labels.redact(place));
    setPending(false);
    setPlan(undefined);
    onRedacted();
    if (!isDone) return;
    toasts.show({ message: t('review.redact.done') });
    await predict(place.dataset);
  };
  return (
    <>
      <Button variant={place ? 'secondary' : 'quiet'} isPending={isPending && !plan} onPress={() => void preview()}>
        {t('review.redact.open')}
      </Button>
      {plan && (
        <ConfirmDialog
          title={t('review.redact.ask', { words })}
          confirmLabel={t('review.redact.confirm')}
          isDanger
          isPending={isPending}
          onConfirm={() => void redact()}
          onCancel={() => setPlan(undefined)}
        >
          <div className="stack">
            {plan.questions.map(({ title, rows }) => (
              <p key={title} className="med">
                {t('review.redact.letters', { title, count: rows })}
              </p>
            ))}
            <p>{t('review.redact.effect')}</p>
            {plan.runs.length > 0 && <p>{t('review.redact.runs', { runs: format.list(plan.runs.map(nameOf)) })}</p>}
            {plan.runsStopped.length > 0 && (
              <p>{t('review.redact.stopped', { runs: format.list(plan.runsStopped.map(nameOf)) })}</p>
            )}
          </div>
        </ConfirmDialog>
      )}
    </>
  );
}
