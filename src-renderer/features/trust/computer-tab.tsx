// The "This computer" tab. It gives equal space to the enclave's isolation properties that hold and to those that were not verified.

import { useEffect, type ReactElement } from 'react';
import type { EnclaveStatus, Isolation } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { FactList, type Fact } from '../../components/fact-list.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { AcceleratorCard } from './accelerator-card.tsx';
import { isolationFacts, type IsolationFact } from './isolation-facts.ts';
import { TrustHead } from './trust-head.tsx';
import { trust, useTrust } from './use-trust.ts';
import { Unread } from '../frame/unread.tsx';

export function ComputerTab(): ReactElement {
  const { t } = useTexts();
  const isolation = useTrust((state) => state.isolation);
  const failure = useTrust((state) => state.isolationFailure);
  const enclave = useApp((state) => state.enclave);
  // The isolation is read again when the enclave restarts, because it is a property of the process.
  const processId = enclave?.processId ?? null;
  useEffect(() => {
    void trust.readIsolation();
  }, [processId]);
  if (isolation === null) return <Unread failure={failure} shapes={['lines']} onRetry={trust.readIsolation} />;
  return (
    <div className="page">
      <TrustHead kind="simulated" headline={t('trust.computer.headline')} text={t('trust.computer.text')} />
      <FactCards facts={isolationFacts(isolation)} />
      <Card title={t('trust.computer.process')}>
        <ProcessFacts isolation={isolation} enclave={enclave} />
      </Card>
      <AcceleratorCard />
      <Note tone="caution">{t('trust.computer.foot')}</Note>
    </div>
  );
}

function FactCards({ facts }: { readonly facts: readonly IsolationFact[] }): ReactElement {
  const { t, say } = useTexts();
  const worded = facts.map(({ id, kind, words }): Fact => ({
    kind,
    title: t(`trust.computer.facts.${id}.title`),
    text: say(`trust.computer.facts.${id}.${words}`),
  }));
  return (
    <div className="split even">
      <Card title={t('trust.computer.proved')} help={t('trust.computer.provedHelp')}>
        <FactList isStacked facts={worded.filter(({ kind }) => kind === 'proved')} />
      </Card>
      <Card title={t('trust.notProved')} help={t('trust.computer.notProvedHelp')}>
        <FactList isStacked facts={worded.filter(({ kind }) => kind !== 'proved')} />
      </Card>
    </div>
  );
}

function ProcessFacts({
  isolation,
  enclave,
}: {
  readonly isolation: Isolation;
  readonly enclave: EnclaveStatus | null;
}): ReactElement {
  const { t, format } = useTexts();
  const { kind, processId } = isolation;
  return (
    <KeyValues
      items={[
        { term: t('common.kind'), value: t(`trust.computer.kinds.${kind}`) },
        {
          term: t('trust.computer.processId'),
          value: processId === null ? t('trust.computer.processNone') : String(processId),
        },
        ...(enclave === null
          ? []
          : [
              { term: t('trust.computer.processState'), value: t(`app.computer.${enclave.state}`) },
              enclave.memoryBytes !== null && {
                term: t('trust.computer.processMemory'),
                value: format.bytes(enclave.memoryBytes),
              },
              { term: t('trust.computer.processRestarts'), value: format.count(enclave.restarts) },
              enclave.lastExit !== null && {
                term: t('trust.computer.lastExit'),
                value: t(`trust.computer.exits.${enclave.lastExit.reason}`, {
                  time: format.dateTime(enclave.lastExit.atMs),
                }),
              },
            ]),
      ]}
    />
  );
}
