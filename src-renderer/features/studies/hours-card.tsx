// Lets the user limit a study's training to certain hours, and says what they mean for the study before they are saved.

import { useState, type ReactElement } from 'react';
import {
  choicesOfHospital,
  hoursConsequences,
  refusalsOf,
  renderMessage,
  localHours,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { TextField } from '../../components/text-field.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function HoursCard({ study }: { readonly study: StudyView }): ReactElement | null {
  const { agreement, state, terms } = study;
  const isRefused = refusalsOf(choicesOfHospital(terms, { hours: true })).length > 0;
  if (agreement === null || state === 'finished' || state === 'left' || isRefused) return null;
  return <HoursForm study={study} key={JSON.stringify([study.id, agreement.hours])} />;
}

function HoursForm({ study: { id, agreement, terms, validates } }: { readonly study: StudyView }): ReactElement {
  const { t, language } = useTexts();
  const current = agreement?.hours ?? null;
  const [isLimited, setLimited] = useState(current !== null);
  const [from, setFrom] = useState(current?.from ?? '19:00');
  const [until, setUntil] = useState(current?.until ?? '07:00');
  const [hasWeekends, setWeekends] = useState(current?.hasWeekends ?? true);
  const hours = isLimited ? localHours(from, until, hasWeekends) : null;
  const problem = isLimited && hours === null ? t('unattended.hours.invalid') : undefined;
  const save = async (): Promise<void> => {
    if (await succeeds(api.studies.setHours({ id, hours }))) toasts.show({ message: t('unattended.hours.saved') });
  };
  return (
    <Card title={t('unattended.hours.title')}>
      <div className="stack loose">
        <Checkbox isSelected={isLimited} onChange={setLimited}>
          {t('unattended.hours.limit')}
        </Checkbox>
        {isLimited && (
          <>
            <div className="column-choices">
              <TextField
                label={t('unattended.hours.from')}
                help={hours && t('unattended.hours.zone', { zone: hours.timeZone })}
                value={from}
                onChange={setFrom}
                maxLength={5}
              />
              <TextField
                label={t('unattended.hours.until')}
                error={problem}
                value={until}
                onChange={setUntil}
                maxLength={5}
              />
            </div>
            <Checkbox isSelected={hasWeekends} onChange={setWeekends}>
              {t('unattended.hours.weekends')}
            </Checkbox>
          </>
        )}
        {hours && <p className="t2">{`${renderMessage(hoursConsequences(hours, terms, validates), language)}.`}</p>}
        {problem === undefined && JSON.stringify(hours) !== JSON.stringify(current) && (
          <div>
            <Button onPress={() => void save()}>{t('unattended.hours.save')}</Button>
          </div>
        )}
      </div>
    </Card>
  );
}
