// The Server tab. It shows a study server's attestation, giving equal space to what the evidence proves and what it cannot prove.

import { useState, type ReactElement, type ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { CheckChain } from '../../components/check-chain.tsx';
import { FactList, type Fact } from '../../components/fact-list.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Select } from '../../components/select.tsx';
import type { VerdictKind } from '../../components/verdict-shape.tsx';
import { go } from '../../app/places.ts';
import { chosenStudy, isTakingPart } from '../../app/study-facts.ts';
import { allStudies, type StudyRoles } from '../../app/study-roles.ts';
import { useApp, useRunRecord } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { RunPanel, TamperedStatus } from '../live/run-panel.tsx';
import { WhoSees } from '../privacy/who-sees.tsx';
import { checkServer, saveEvidence } from '../studies/study-commands.ts';
import { OfficeConnection } from './office-connection.tsx';
import { classOf, factLines, kindOf, openSteps, provedSteps, type ProofClass } from './server-chain.ts';
import { ServerRefused } from './server-refused.tsx';
import { TrustHead } from './trust-head.tsx';
import { TwoSides } from './two-sides.tsx';
import { UnattestedServer } from './unattested-server.tsx';

export function ServerTab(): ReactElement {
  const { t } = useTexts();
  const studies = useApp((state) => state.studies) ?? [];
  const simulation = useApp(({ runs }) => runs?.find(({ kind }) => kind === 'simulate')?.id);
  const agreed = studies.filter(({ agreement }) => agreement !== null);
  const [chosenId, setChosenId] = useState<string | null>(null);
  const offices = useApp((state) => state.offices);
  const all = allStudies(agreed, offices).filter(({ terms }) => terms !== null);
  const shown = all.find(({ id }) => id === chosenId) ?? mostRelevant(all);
  if (shown === undefined)
    return (
      <div className="page">
        {simulation !== undefined && <LatestSimulation id={simulation} />}
        <TrustHead
          kind="unproved"
          headline={t('trust.server.headline')}
          text={t('trust.server.text')}
          end={<Button onPress={() => go({ kind: 'studies' })}>{t('trust.server.studies')}</Button>}
        >
          {simulation === undefined && <TwoSides study={null} />}
        </TrustHead>
      </div>
    );
  return (
    <div className="page">
      {all.length < 2 ? null : (
        <Select
          label={t('common.study')}
          options={all.map(({ id, title }) => ({ id, label: title }))}
          value={shown.id}
          onChange={setChosenId}
        />
      )}
      {shown.study ? (
        <>
          <ServerOf study={shown.study} />
          <WhoSees study={shown.study} />
        </>
      ) : (
        shown.office && <OfficeConnection record={shown.office} />
      )}
    </div>
  );
}

/** Prefers a study that is under way, first as a hospital and then as the study office. */
function mostRelevant(all: readonly StudyRoles[]): StudyRoles | undefined {
  const joined = all.flatMap(({ study }) => study ?? []);
  const chosen = chosenStudy(joined, null);
  const asHospital = all.find(({ id }) => id === chosen?.id);
  if (chosen !== null && isTakingPart(chosen)) return asHospital;
  return all.find(({ office }) => office !== null && office.state !== 'over') ?? asHospital ?? all[0];
}

const shapes: Readonly<Record<ProofClass, VerdictKind>> = {
  hardware: 'proved',
  delegated: 'proved',
  device: 'caution',
  transparency: 'caution',
  simulated: 'simulated',
};

function ServerOf({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { progress, terms } = study;
  const { proof, refusal, link } = progress;
  const notProved = useNotProved(study);
  if (refusal !== null) return <ServerRefused study={study} />;
  if (terms.unattested) return <UnattestedServer study={study} />;
  const isOpen = link.state === 'open';
  const actions = (
    <span className="row">
      <Button
        icon="redo"
        onPress={() => void checkServer(study)}
        blockedReason={isOpen ? undefined : t('trust.server.unreached')}
        reasonPlacement="hidden"
      >
        {t('trust.server.again')}
      </Button>
      {proof === null ? null : (
        <Button icon="download" onPress={() => void saveEvidence(study.id)}>
          {t('trust.server.save')}
        </Button>
      )}
    </span>
  );
  if (proof === null) {
    const isChecking = link.state === 'checking';
    return (
      <TrustHead
        kind="unproved"
        headline={t(isChecking ? 'trust.server.opening' : 'trust.server.unreached')}
        text={
          isChecking
            ? t('trust.server.openingText', { time: format.time(link.sinceMs), title: terms.title })
            : t('trust.server.closedText', { title: terms.title })
        }
        end={actions}
      >
        <TwoSides study={study} />
      </TrustHead>
    );
  }
  const proofClass = classOf(proof);
  const isStale = proof.validUntilMs !== null && proof.validUntilMs < Date.now();
  const maker = t(`trust.server.makers.${kindOf(proof)}`);
  const proved = provedSteps(proof);
  const checked = t('trust.server.checked', {
    count: proved.length,
    time: format.time(proof.atMs),
    proved: format.count(proved.length),
  });
  return (
    <>
      <TrustHead
        kind={isStale ? 'caution' : shapes[proofClass]}
        headline={
          isStale
            ? t('trust.server.stale', { time: format.time(proof.atMs) })
            : t(`trust.server.classes.${proofClass}`, { maker })
        }
        text={isOpen ? checked : `${t('trust.server.notConnected', { time: format.dateTime(proof.atMs) })} ${checked}`}
        end={actions}
      >
        <TwoSides study={study} />
      </TrustHead>
      <div className="split">
        <Card title={t('trust.server.proved')} help={t('trust.server.provedHelp')}>
          <CheckChain
            label={t('trust.server.proved')}
            steps={proved.map((id) => ({
              id,
              title: t(`trust.server.chain.${id}`),
              text: t(`trust.server.holds.${id}`, { maker }),
              verdict: proofClass === 'simulated' ? 'simulated' : 'proved',
              ...(id === 'certificate' ? { evidence: t(`trust.server.platform.${kindOf(proof)}`) } : {}),
            }))}
          />
        </Card>
        <Card title={t('trust.notProved')} help={t('trust.server.byAttestation')}>
          <FactList isStacked facts={notProved} />
        </Card>
      </div>
      <Card title={t('trust.server.details')} help={t('trust.server.detailsHelp')}>
        <KeyValues
          items={[
            {
              term: t('trust.server.validUntil'),
              value: proof.validUntilMs === null ? t('trust.server.until.never') : format.dateTime(proof.validUntilMs),
            },
            ...factLines(proof.facts).map(({ term, value }) => ({
              term,
              value: <Wrapped>{format.withLocalTimes(value)}</Wrapped>,
              isMono: true,
            })),
          ]}
        />
      </Card>
    </>
  );
}

function Wrapped({ children }: { readonly children: ReactNode }): ReactElement {
  return <span className="fact-value">{children}</span>;
}

/** Lists the checks that this evidence does not cover, followed by the limits of any attestation. */
function useNotProved({ progress: { proof } }: StudyView): readonly Fact[] {
  const { t } = useTexts();
  if (proof === null) return [];
  const maker = t(`trust.server.makers.${kindOf(proof)}`);
  const open = openSteps(proof).map((id) => ({
    kind: 'unproved' as const,
    title: t(`trust.server.chain.${id}`),
    text: t(`trust.server.open.${id}`),
  }));
  const never = (title: string, text: string): Fact => ({ kind: 'unproved', title, text });
  return [
    ...open,
    ...(classOf(proof) === 'delegated'
      ? [never(t('trust.server.never.chipTitle'), t('trust.server.never.chip', { maker }))]
      : []),
    never(t('trust.server.never.machineTitle'), t('trust.server.never.machine')),
    never(t('trust.server.never.sideTitle'), t('trust.server.never.side')),
    never(t('trust.server.never.laterTitle'), t('trust.server.never.later')),
    never(t('trust.server.never.faultsTitle'), t('trust.server.never.faults')),
  ];
}

function LatestSimulation({ id }: { readonly id: string }): ReactElement | null {
  const { t } = useTexts();
  const { record } = useRunRecord(id);
  if (!record?.plan) return null;
  return (
    <>
      <TrustHead kind="simulated" headline={t('trust.server.simulatedTitle')} text={t('trust.server.simulatedText')} />
      {record.links?.tampering && <TamperedStatus id={id} links={record.links} />}
      <RunPanel record={record}>
        <Card title={t('trust.notProved')} help={t('trust.server.notProvedHelp')}>
          <FactList
            isStacked
            facts={[
              { kind: 'unproved', title: t('trust.server.software'), text: t('trust.server.softwareText') },
              { kind: 'unproved', title: t('trust.server.hardware'), text: t('trust.server.hardwareText') },
              { kind: 'unproved', title: t('trust.server.channel'), text: t('trust.server.channelText') },
              { kind: 'unproved', title: t('trust.server.faults'), text: t('trust.server.faultsText') },
            ]}
          />
        </Card>
      </RunPanel>
    </>
  );
}
