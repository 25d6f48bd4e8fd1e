// Shows a model's errors: the most frequent confusions, its calibration, its accuracy by group and, on request, the texts of its most
// confident mistakes.

import { useState, type ReactElement, type ReactNode } from 'react';
import {
  subgroupTable,
  mainMetrics,
  labelConfusionsOf,
  sayCalibration,
  sayLabelConfusion,
  type Confusion,
  type FailureRecord,
  type Metrics,
  type Mistakes,
  type RunRecord,
  type TriedModel,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { useLabelNames } from '../models/use-answer-words.ts';
import { FigureTable } from '../../components/figure-table.tsx';

const maxConfusionsShown = 4;

export function MistakesCard({ record }: { readonly record: RunRecord }): ReactElement | null {
  const wordOf = useLabelNames(record.summary);
  const { confusion, summary } = record;
  const metrics = mainMetrics(summary);
  if (confusion === null || metrics === null) return null;
  const named = { ...confusion, labels: confusion.labels.map(wordOf) };
  return (
    <WrongCard confusion={named} metrics={metrics}>
      <MostConfidentMistakes tried={{ id: summary.id, from: 'run' }} wordOf={wordOf} />
    </WrongCard>
  );
}

type WrongCardProps = {
  readonly confusion: Confusion;
  readonly metrics: Metrics;
  /** Extra content at the bottom, shown only if there are mistakes. */
  readonly children?: ReactNode;
};

export function WrongCard({ confusion, metrics, children }: WrongCardProps): ReactElement {
  const { t, language } = useTexts();
  const mixes = labelConfusionsOf(confusion);
  const more = mixes.length - maxConfusionsShown;
  const groups = subgroupTable(metrics, language);
  const calibration = sayCalibration(metrics, language);
  return (
    <Card title={t('results.wrong.title')} help={t('results.wrong.help')}>
      <div className="stack loose">
        {mixes.length === 0 ? (
          <p>{t('results.wrong.none')}</p>
        ) : (
          <ul className="sentences">
            {mixes.slice(0, maxConfusionsShown).map((mix) => (
              <li key={`${mix.truth} ${mix.said}`}>{sayLabelConfusion(mix, language)}</li>
            ))}
            {more > 0 ? <li className="t2">{t('results.wrong.more', { count: more })}</li> : null}
          </ul>
        )}
        {calibration === null ? null : <p>{calibration}</p>}
        {groups === null ? null : (
          <div className="stack">
            <FigureTable {...groups} />
            <p className="t2 sm">{groups.help}</p>
          </div>
        )}
        {mixes.length === 0 ? null : children}
      </div>
    </Card>
  );
}

export function MostConfidentMistakes({
  tried,
  wordOf = (label) => label,
}: {
  readonly tried: TriedModel;
  readonly wordOf?: (label: string) => string;
}): ReactElement {
  const { t, format } = useTexts();
  return (
    <TextsOnRequest tried={tried} read={t('results.wrong.read')} label={t('results.wrong.list')}>
      {({ rows }) =>
        rows.map(({ said, truth, sure, text, pair, isCut }, index) => (
          <li key={index}>
            <p className="med">
              {t('results.wrong.said', { said: wordOf(said), truth: wordOf(truth), sure: format.percent(sure) })}
            </p>
            <p className="sm">{text}</p>
            {pair === null ? null : <p className="sm">{pair}</p>}
            {isCut ? <p className="xs t2">{t('results.wrong.cut')}</p> : null}
          </li>
        ))
      }
    </TextsOnRequest>
  );
}

type TextsOnRequestProps = {
  readonly tried: TriedModel;
  /** The label of the button that loads the texts. */
  readonly read: string;
  readonly label: string;
  /** Renders the list items. */
  readonly children: (mistakes: Mistakes) => ReactNode;
};

/** Loads record texts when the user asks for them, and holds them only while they are shown. */
export function TextsOnRequest({ tried, read: button, label, children }: TextsOnRequestProps): ReactElement {
  const { t } = useTexts();
  const [isReading, setReading] = useState(false);
  const [mistakes, setMistakes] = useState<Mistakes | null>(null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const read = async (): Promise<void> => {
    setReading(true);
    setFailure(null);
    try {
      setMistakes(await api.models.mistakes(tried));
    } catch (error) {
      setFailure(failureOf(error));
    }
    setReading(false);
  };
  if (mistakes === null)
    return (
      <>
        <div className="row wrap">
          <Button isPending={isReading} onPress={() => void read()}>
            {button}
          </Button>
        </div>
        {failure === null ? null : failure.code === 'vault-locked' ? (
          <VaultUnlock />
        ) : (
          <FailureNote failure={failure} />
        )}
      </>
    );
  return (
    <section className="stack" aria-label={label}>
      <div className="row wrap">
        <Button onPress={() => setMistakes(null)}>{t('results.wrong.hide')}</Button>
        <span className="t2 sm">{t('results.wrong.shown')}</span>
      </div>
      <ol className="mistakes">{children(mistakes)}</ol>
    </section>
  );
}
