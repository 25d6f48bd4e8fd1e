// The Server tab for a study in which this computer is only the study office. The office keeps no attestation evidence, so the tab shows
// the state of its connection and how it identifies the server.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import type { VerdictKind } from '../../components/verdict-shape.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { TrustHead } from './trust-head.tsx';

const shapes = { simulated: 'simulated', unattested: 'caution', attested: 'proved' } satisfies Record<
  string,
  VerdictKind
>;

export function OfficeConnection({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  const { id, study, state, serving } = record;
  if (study === null) return null;
  const kind = study.isSimulated ? 'simulated' : study.terms.unattested ? 'unattested' : 'attested';
  return (
    <>
      <TrustHead
        kind={kind === 'attested' && state !== 'connected' ? 'unproved' : shapes[kind]}
        headline={t(`trust.server.office.states.${state}`, { title: study.title })}
        text={t(`trust.server.office.checks.${kind}`)}
        end={<Button onPress={() => go({ kind: 'study', id, tab: null })}>{t('trust.server.office.open')}</Button>}
      />
      <Card title={t('common.server')}>
        <KeyValues
          items={[
            { term: t('newStudy.fields.server'), value: study.server, isMono: true },
            serving?.state === 'listening' && { term: t('common.state'), value: t('office.server.here') },
            { term: t('trust.server.office.sends'), value: t('trust.server.office.sent') },
            { term: t('trust.server.office.receives'), value: t('trust.server.office.received') },
          ]}
        />
      </Card>
    </>
  );
}
