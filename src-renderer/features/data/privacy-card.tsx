// Shows the total privacy loss (ε) of all differentially private runs on a dataset, explains it in words, and lets the user set the privacy
// budget.

import { useState, type ReactElement } from 'react';
import { attackAccuracyPercent } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Meter } from '../../components/meter.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { usePrivacyAccount } from '../privacy/use-account.ts';

const usualBudget = 8;

export function PrivacyCard({
  dataset,
  runs,
}: {
  readonly dataset: string;
  readonly runs: number;
}): ReactElement | null {
  const { t, format } = useTexts();
  const { account, setAccount } = usePrivacyAccount(dataset, runs);
  const [budget, setBudget] = useState<number | null>(usualBudget);
  if (account === null) return null;
  const limit = async (): Promise<void> => {
    if (budget === null) return;
    const changed = await attempt(api.datasets.limitPrivacy({ dataset, epsilon: budget }));
    if (changed !== undefined) setAccount(changed);
  };
  const { epsilon, budget: most, withoutNoise, sharedWith } = account;
  const right = format.count(attackAccuracyPercent(account));
  return (
    <Card title={t('data.privacy.title')} help={t('data.privacy.help')}>
      <div className="stack loose">
        {most === null ? null : (
          <Meter
            label={t('common.privacyBudget')}
            value={epsilon}
            max={most}
            valueText={t('data.privacy.spentOf', { spent: format.epsilon(epsilon), budget: format.epsilon(most) })}
            tone={epsilon > 0.8 * most ? 'caution' : 'accent'}
          />
        )}
        <p>
          {epsilon === 0
            ? t('data.privacy.nothing')
            : t('data.privacy.guesses', { right, epsilon: format.epsilon(epsilon) })}
        </p>
        {withoutNoise === 0 ? null : <p>{t('data.privacy.withoutNoise', { count: withoutNoise })}</p>}
        {sharedWith === undefined ? null : <p>{t('data.privacy.shared', { datasets: sharedWith.join(', ') })}</p>}
        <NumberField
          label={t('data.privacy.budget')}
          value={budget}
          onChange={setBudget}
          min={0.1}
          max={1000}
          step={0.1}
          unit="ε"
          help={t('data.privacy.budgetHelp')}
        />
        <div>
          <Button size="sm" onPress={() => void limit()}>
            {most === null ? t('data.privacy.set') : t('data.privacy.change')}
          </Button>
        </div>
      </div>
    </Card>
  );
}
