// Shows a study's estimated time, traffic and memory on this computer, and lets a hospital choose quantised weights.

import { Disclosure } from '../../components/disclosure.tsx';
import type { ReactElement } from 'react';
import {
  costRows,
  costWarnings,
  renderMessage,
  roughly,
  type CostRequest,
  type Sentence,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { describeFailure, detailOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import './studies.css';

type CostCardProps = CostRequest & { readonly onWeights?: (weights: CostRequest['weights']) => void };

export function CostCard({ onWeights, ...request }: CostCardProps): ReactElement {
  const { t, format, language } = useTexts();
  const { answer: cost, failure } = useCallResult(() => api.studies.cost(request), JSON.stringify(request), true);
  const say = (code: Sentence['code']): string => renderMessage({ code }, language);
  return (
    <Card title={say('cost.title')}>
      <div className={onWeights ? 'study-cost with-weights' : 'study-cost'}>
        {failure !== null ? (
          <Note tone="caution" title={describeFailure(t, failure).title}>
            {detailOf(failure)}
          </Note>
        ) : cost === null ? (
          <ProgressLine label={say('cost.measuring')} />
        ) : (
          <div className="stack loose">
            <KeyValues
              items={costRows(cost).map(({ topic, says }) => ({
                term: renderMessage(topic, language),
                value: renderMessage(says, language),
              }))}
            />
            {costWarnings(cost).map((said) => (
              <Note tone="caution" key={said.code}>
                {renderMessage(said, language)}
              </Note>
            ))}
            {onWeights && cost.choices.length > 1 ? (
              <Disclosure
                title={t('runs.newSimulation.more')}
                isOpen={costWarnings(cost).length > 0 || request.weights !== undefined}
              >
                <Select
                  label={say('cost.weights.label')}
                  help={say('cost.weights.help')}
                  value={request.weights ?? 'stored'}
                  onChange={onWeights}
                  options={cost.choices.map(({ weights, memoryBytes }) => ({
                    id: weights,
                    label: `${say(`cost.weights.${weights}`)} · ${format.bytes(roughly(memoryBytes))}`,
                  }))}
                />
              </Disclosure>
            ) : null}
          </div>
        )}
      </div>
    </Card>
  );
}
