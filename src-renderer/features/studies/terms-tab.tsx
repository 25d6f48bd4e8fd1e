// The terms of a study: in plain words, and in full as they are hashed.

import { useRef, type ReactElement, type ReactNode } from 'react';
import { isReadWhole, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues, type KeyValueList } from '../../components/key-values.tsx';
import { Link } from '../../components/link.tsx';
import { useCombiningWords } from '../../app/combining-words.ts';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { WhoSees } from '../privacy/who-sees.tsx';
import { AcceleratorChoice, canHaveAccelerator } from './accelerator-choice.tsx';
import { copyText } from '../../app/copy-text.ts';
import { ChangeRows } from './change-rows.tsx';
import { PlainTerms } from './plain-terms.tsx';

export function TermsTab({
  study,
  children,
}: {
  readonly study: StudyView;
  readonly children?: ReactNode;
}): ReactElement {
  const { t } = useTexts();
  const agreement = useRef<HTMLDivElement>(null);
  const toAgreement = (): void => {
    agreement.current?.focus({ preventScroll: true });
    agreement.current?.scrollIntoView();
  };
  return (
    <div className="page">
      <PlainTerms study={study} {...(study.state === 'invited' ? { onAgreement: toAgreement } : {})} />
      <WhoSees study={study} />
      {children === undefined ? null : (
        <div ref={agreement} tabIndex={-1}>
          {children}
        </div>
      )}
      {study.agreement === null ? null : <AgreementCard study={study} />}
      <Card title={t('studies.terms.details')} help={t('studies.terms.detailsHelp')}>
        <KeyValues items={useTermDetails(study)} />
      </Card>
      {canHaveAccelerator(study) ? <AcceleratorChoice study={study} key={study.id} /> : null}
      <FullTerms study={study} />
    </div>
  );
}

function useTermDetails(study: StudyView): KeyValueList {
  const { t, format } = useTexts();
  const { terms, hospital, server, policy, invitedUntil } = study;
  const { recipe, model } = terms;
  const epsilon = study.hidingEpsilon;
  const adapter = t(`studies.terms.adapters.${recipe.adapter}`, {
    rank: format.count(recipe.rank),
    tokens: format.count(recipe.virtualTokens),
  });
  const { flower } = terms;
  const policyWords =
    flower !== undefined
      ? t('studies.terms.flowerPolicy')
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
  const isSplit = recipe.split !== undefined;
  const batch =
    recipe.hasSmallerBatches === true
      ? t('studies.terms.upTo', { batch: format.count(recipe.batch) })
      : format.count(recipe.batch);
  const deadlineWords =
    terms.deadlineSeconds === null
      ? t(isSplit ? 'method.beginsWithAll' : 'studies.terms.noDeadline')
      : t(isSplit ? 'method.beginsAt' : 'studies.terms.deadlineValue', {
          time: format.duration(terms.deadlineSeconds * 1000),
        });
  const together = useTogetherTerms(terms, { adapter, batch });
  const combining = useCombiningWords();
  const { adjustsLosses: tellsLabels, secure } = terms.aggregation === 'fedavg' ? {} : terms.aggregation;
  const leaves =
    epsilon !== null
      ? (`privacy.${secure === true ? 'leavesSums' : 'leaves'}` as const)
      : (`studies.terms.${secure === true ? 'leavesSecure' : tellsLabels === true ? 'leavesLabels' : 'leavesValue'}` as const);
  return [
    { term: t('studies.terms.office'), value: terms.office },
    { term: t('studies.terms.purpose'), value: terms.purpose },
    {
      term: t('studies.terms.hospitals'),
      value: t('studies.terms.hospitalsValue', { names: format.list(terms.hospitals), own: hospital }),
    },
    {
      term: t('studies.terms.model'),
      value: t('studies.terms.modelValue', { name: model.name, licence: model.licence }),
    },
    recipe.labels.length > 0 && {
      term: t('studies.terms.labels'),
      value: t('studies.terms.labelsValue', { labels: recipe.labels.join(', ') }),
    },
    {
      term: t('studies.terms.texts'),
      value: isReadWhole(recipe)
        ? t('studies.terms.textsWhole')
        : t('studies.terms.textsCut', { tokens: format.count(recipe.maxTokens) }),
    },
    {
      term: t('studies.terms.trains'),
      meaning: t('runs.meaning.adapter'),
      value:
        together?.trains ??
        t('studies.terms.trainsValue', {
          count: terms.rounds,
          adapter,
          rounds: format.count(terms.rounds),
          epochs: format.count(recipe.epochs),
          batch,
        }),
    },
    {
      term: t('studies.terms.leaves'),
      value:
        together?.leaves ??
        (recipe.split === undefined
          ? t(leaves, { size: format.bytes(terms.adapterBytes) })
          : t('studies.terms.leavesSplit', { layers: format.count(recipe.split.cut) })),
    },
    {
      term: t('studies.terms.stays'),
      value: recipe.split === undefined ? t('studies.terms.staysValue') : t('studies.terms.staysSplit'),
    },
    {
      term: t('studies.terms.channel'),
      ...(terms.channel === 'pad' ? { meaning: t('studies.terms.padMeaning') } : {}),
      value: t(`studies.terms.channels.${flower === undefined ? terms.channel : 'flower'}`),
    },
    {
      term: t('studies.terms.combined'),
      value:
        together?.combined ??
        (flower !== undefined
          ? t('studies.terms.flowerCombined', { app: flower.app.slice(0, 12) })
          : recipe.split === undefined
            ? t('studies.terms.combinedValue', {
                minimum: format.count(terms.minimumHospitals),
                how: combining(terms.aggregation),
              })
            : t('studies.terms.combinedSplit')),
    },
    ...(recipe.split === undefined
      ? [{ term: t('studies.terms.deadline'), value: together?.deadline ?? deadlineWords }]
      : [
          { term: t('method.begins'), value: deadlineWords },
          {
            term: t('method.lives'),
            value: t(recipe.split.keepsModel === true ? 'method.livesServer' : 'method.livesHospitals'),
          },
        ]),
    {
      term: t('studies.terms.privacy'),
      meaning: t('runs.meaning.epsilon'),
      value:
        epsilon === null
          ? t(
              `studies.terms.${flower !== undefined ? 'flowerPrivacy' : secure === true ? 'privacySecure' : 'privacyValue'}`,
            )
          : t('privacy.term', { epsilon: format.epsilon(epsilon) }),
    },
    { term: t('studies.terms.server'), value: server, isMono: true },
    { term: t('studies.terms.policy'), meaning: t('runs.meaning.attestation'), value: policyWords },
    { term: t('studies.terms.until'), value: format.dateTime(Date.parse(invitedUntil)) },
  ];
}

/** What differs where hospitals train together step by step; null where they meet at the end of a round. */
function useTogetherTerms(
  { steps, rounds, recipe, adapterBytes, deadlineSeconds, minimumHospitals, aggregation }: StudyView['terms'],
  { adapter, batch }: { readonly adapter: string; readonly batch: string },
): Readonly<Record<'trains' | 'leaves' | 'combined' | 'deadline', string>> | null {
  const { t, format } = useTexts();
  if (steps === undefined) return null;
  return {
    trains: [
      t('studies.terms.trainsSteps', { adapter, batch, passes: format.count(rounds * recipe.epochs) }),
      ...(steps.head === undefined ? [] : [t('studies.terms.headSteps', { steps: format.count(steps.head.steps) })]),
    ].join('; '),
    leaves: t(steps.restarts === undefined ? 'studies.terms.leavesSteps' : 'studies.terms.leavesStepsLabels', {
      // In halves.
      size: format.bytes(adapterBytes / 2),
      rows: format.count(steps.leastRows),
    }),
    combined: [
      t('studies.terms.combinedSteps'),
      ...(aggregation === 'fedavg' || aggregation.clip === undefined ? [] : [t('combining.clipSteps')]),
      ...(aggregation === 'fedavg' || aggregation.mostRows === undefined
        ? []
        : [t('combining.mostRows', { rows: format.count(aggregation.mostRows) })]),
    ].join('; '),
    deadline:
      deadlineSeconds === null
        ? t('studies.terms.noStepDeadline')
        : t('studies.terms.stepDeadlineValue', {
            time: format.duration(deadlineSeconds * 1000),
            minimum: format.count(minimumHospitals),
          }),
  };
}

function AgreementCard({ study }: { readonly study: StudyView }): ReactElement | null {
  const { agreement } = study;
  const { t, format } = useTexts();
  if (agreement === null) return null;
  return (
    <Card title={t('studies.agree.agreed')}>
      <div className="stack loose">
        <KeyValues
          items={[
            {
              term: t('studies.agree.agreed'),
              value: t('studies.agree.agreedValue', {
                time: format.dateTime(agreement.atMs),
                rows: format.count(agreement.trainRows),
                test: format.count(agreement.testRows),
              }),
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
  const text = JSON.stringify(terms, null, 2);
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
          { term: t('studies.terms.key'), value: officeKey, isMono: true },
        ]}
      />
      {/* Long: a keyboard must be able to scroll it. */}
      <pre className="full-terms mono" tabIndex={0} role="group" aria-label={t('studies.terms.full')}>
        {text}
      </pre>
    </Card>
  );
}
