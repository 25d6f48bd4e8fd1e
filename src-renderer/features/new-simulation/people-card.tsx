// Lets the user choose whether a run uses differential privacy, and shows the dataset's privacy budget if it has one.

import type { ReactElement } from 'react';
import { samples } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { EpsilonChoice } from '../privacy/epsilon-choice.tsx';
import { usePrivacyAccount } from '../privacy/use-account.ts';
import { useSample, type DataChoice } from './data-fields.tsx';

type DifferentialPrivacyCardProps = {
  readonly data: DataChoice;
  readonly hospitals: number;
  readonly adapter: string;
  /** The simulation's training method, or null for centralised training. */
  readonly method: { readonly kind: string; readonly isMasked?: boolean | undefined } | null;
  /** The chosen ε, or null for no differential privacy. */
  readonly value: number | null;
  readonly onChange: (epsilon: number | null) => void;
  /** True if the user has described a label. */
  readonly isDescribed: boolean;
  readonly isAsked: boolean;
};

export function DifferentialPrivacyCard({
  data,
  hospitals,
  adapter,
  method,
  value,
  onChange,
  isDescribed,
  isAsked,
}: DifferentialPrivacyCardProps): ReactElement {
  const { t, format } = useTexts();
  const { dataset } = data;
  const entry = useApp(({ registered: all }) => all?.find(({ card }) => card.dataset === dataset));
  const registered = entry?.card ?? null;
  const sample = useSample(data);
  const { account } = usePrivacyAccount(dataset, 0);
  const { task, labels } = registered ?? sample ?? { task: 'classification', labels: [] };
  const rows = entry === undefined ? sample?.train : entry.rowsLeft.train;
  const people = rows === undefined ? null : Math.min(rows, registered?.statistics.people || rows);
  const together = method?.isMasked === true ? 'steps' : 'rounds';
  const mode = method === null ? 'central' : method.kind === 'split' ? 'split' : together;
  return (
    <Card title={t('privacy.choice.title')}>
      <div className="stack">
        <EpsilonChoice
          value={value}
          onChange={onChange}
          people={entry?.filled?.trainingPeople ?? people}
          trained={{ task, labels: labels.length, adapter, isAsked, mode, hospitals }}
          isDescribed={(dataset === null && 'meanings' in samples[data.sample ?? 'letters']) || isDescribed}
        />
        {account === null || account.budget === null ? null : (
          <Note tone={value === null ? 'caution' : 'neutral'}>
            {t('privacy.choice.budget', {
              spent: format.epsilon(account.epsilon),
              budget: format.epsilon(account.budget),
            })}
          </Note>
        )}
      </div>
    </Card>
  );
}
