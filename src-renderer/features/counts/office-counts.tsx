// The parts of the study office's page that deal with counts summed across hospitals: the decision after the feasibility count, and
// inviting hospitals to validate the model.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { EndStudyButton } from '../office/end-study.tsx';
import { InviteForm } from '../office/office-hospitals.tsx';
import { officeAccount } from '../office/office-status.ts';
import { takeStep } from '../study-page/take-step.ts';

export function TrainingDecision({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t } = useTexts();
  return (
    <div className="row wrap">
      <EndStudyButton record={record} />
      <Button variant="primary" onPress={() => void takeStep({ kind: 'start', id: record.id })}>
        {t('counts.begin')}
      </Button>
    </div>
  );
}

export function InviteValidator({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  const { id, study } = record;
  const { ending } = officeAccount(record);
  const hasEnded = ending !== null && ending.cause !== 'cancelled';
  if (!hasEnded || !study?.mayAddHospitals || study.terms.counts?.results === undefined) return null;
  return (
    <Disclosure title={t('counts.invite.title')}>
      <InviteForm id={id} validates />
    </Disclosure>
  );
}
