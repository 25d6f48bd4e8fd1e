// The tab with a study's terms, as a short table, as the full text, and in the form that is hashed.

import type { ReactElement, ReactNode } from 'react';
import {
  confirmationCode,
  decodeTerms,
  hospitalNameIn,
  signedForm,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { KeyValues, type KeyValueList } from '../../components/key-values.tsx';
import { Link } from '../../components/link.tsx';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { AllTerms } from './all-terms.tsx';
import { AcceleratorChoice, canHaveAccelerator } from './accelerator-choice.tsx';
import { copyText } from '../../app/copy-text.ts';
import { ChangeRows } from './change-rows.tsx';
import { HoursCard } from './hours-card.tsx';
import { PlainTerms } from './plain-terms.tsx';

export function TermsTab({
  study,
  children,
}: {
  readonly study: StudyView;
  readonly children?: ReactNode;
}): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <PlainTerms study={study} />
      <AllTerms study={study} more={useInvitationDetails(study)} />
      {children}
      {study.agreement === null ? null : <AgreementCard study={study} />}
      <HoursCard study={study} />
      {canHaveAccelerator(study) ? <AcceleratorChoice study={study} key={study.id} /> : null}
      <Disclosure title={t('studies.terms.full')}>
        <FullTerms study={study} />
      </Disclosure>
    </div>
  );
}

export function OfficeTermsTab({ terms }: Pick<StudyView, 'terms'>): ReactElement {
  const study = { terms, hidingEpsilon: decodeTerms(terms).privacy?.epsilon ?? null };
  return (
    <div className="page">
      <PlainTerms study={study} />
      <AllTerms study={study} />
    </div>
  );
}

function useInvitationDetails(study: StudyView): KeyValueList {
  const { t, format } = useTexts();
  const { terms, hospital, server, policy, invitedUntil } = study;
  const { flower, unattested } = terms;
  const policyWords =
    flower !== undefined
      ? t('studies.terms.flowerPolicy')
      : unattested
        ? t('studies.unattested.policy')
        : policy === null
          ? t('studies.terms.policyUnknown')
          : `${t(policy.allowsSimulated ? 'studies.terms.policySimulated' : 'studies.terms.policyHardware', {
              name: policy.name,
              version: format.count(policy.version),
              until: format.dateOf(Date.parse(policy.validUntil)),
            })}; ${t('studies.terms.policyCounts', {
              programs: format.count(policy.measurements),
              chips: format.count(policy.chips),
            })}`;
  return [
    { term: t('studies.terms.you'), value: hospitalNameIn(terms, hospital) },
    { term: t('studies.terms.server'), value: server, isMono: true },
    { term: t('studies.terms.policy'), meaning: t('runs.meaning.attestation'), value: policyWords },
    { term: t('studies.terms.until'), value: format.dateTime(Date.parse(invitedUntil)) },
  ];
}

function AgreementCard({ study }: { readonly study: StudyView }): ReactElement | null {
  const { agreement } = study;
  const { t, format } = useTexts();
  if (agreement === null) return null;
  const time = format.dateTime(agreement.atMs);
  const test = format.count(agreement.testRows);
  return (
    <Card title={t('studies.agree.agreed')}>
      <div className="stack loose">
        <KeyValues
          items={[
            {
              term: t('studies.agree.agreed'),
              value: study.validates
                ? t('studies.agree.agreedValidator', { time, test })
                : t('studies.agree.agreedValue', { time, rows: format.count(agreement.trainRows), test }),
            },
            { term: t('studies.agree.agreedData'), value: <AgreedRows agreement={agreement} /> },
            agreement.padBook !== null && {
              term: t('studies.agree.agreedPad'),
              value: agreement.padBook.slice(0, 8),
              isMono: true,
            },
          ]}
        />
        <ChangeRows study={study} key={study.id} />
      </div>
    </Card>
  );
}

function AgreedRows({ agreement }: { readonly agreement: NonNullable<StudyView['agreement']> }): ReactElement {
  const { t, format } = useTexts();
  const datasets = useApp((state) => state.registered) ?? [];
  if (agreement.registered === null) return <>{agreement.fileName ?? t('studies.agree.agreedSample')}</>;
  const [name = '', version = '1'] = agreement.registered.dataset.split('@');
  return (
    <>
      <Link href={formatPlace({ kind: 'dataset', name })}>
        {datasets.find(({ card }) => card.dataset === name)?.card.title ?? name}
      </Link>{' '}
      <span className="t2">{t('data.list.version', { version: format.count(Number(version)) })}</span>
    </>
  );
}

function FullTerms({ study: { terms, termsHash, officeKey } }: { readonly study: StudyView }): ReactElement {
  const { t } = useTexts();
  const text = JSON.stringify(signedForm(terms), null, 2);
  return (
    <Card
      title={t('studies.terms.full')}
      help={t('studies.terms.fullHelp')}
      end={
        <Button size="sm" variant="quiet" icon="copy" onPress={() => void copyText(text, t('studies.terms.copied'))}>
          {t('studies.terms.copy')}
        </Button>
      }
    >
      <KeyValues
        items={[
          { term: t('studies.terms.hash'), value: termsHash, isMono: true },
          { term: t('studies.terms.code'), value: confirmationCode(officeKey), isMono: true },
          { term: t('studies.terms.key'), value: officeKey, isMono: true },
        ]}
      />
      {/* The text is long, so it is focusable to allow scrolling by keyboard. */}
      <pre className="full-terms mono" tabIndex={0} role="group" aria-label={t('studies.terms.full')}>
        {text}
      </pre>
    </Card>
  );
}
