// Shows the bytes that each study has sent according to the audit log. They are counted twice, by the study's isolated process and by the
// relay, and any mismatch is shown.

import { useEffect, useState, type ReactElement } from 'react';
import type { FailureRecord, StudyEgress } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';

const pollIntervalMs = 4000;

export function StudyEgressCard(): ReactElement | null {
  const { t, format } = useTexts();
  const [studies, setStudies] = useState<readonly StudyEgress[]>([]);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  useEffect(() => {
    const read = (): void => {
      api.audit.egress().then(
        (found) => {
          setStudies(found);
          setFailure(null);
        },
        (error: unknown) => setFailure(failureOf(error)),
      );
    };
    read();
    const timer = window.setInterval(read, pollIntervalMs);
    return () => window.clearInterval(timer);
  }, []);
  if (failure !== null) return <FailurePanel failure={failure} />;
  if (studies.length === 0) return null;
  const nameOf = (study: string): string => {
    // See `egressNameOf`.
    const key = /^offers-([0-9a-f]{8})$/.exec(study)?.[1];
    return key === undefined ? study : t('consortia.offers.traffic', { key });
  };
  const bytes = (count: number): ReactElement => (
    <span className="num" title={format.fullBytes(count)}>
      {format.bytes(count)}
    </span>
  );
  return (
    <Card title={t('trust.left.studies')} help={t('trust.left.studiesHelp')} padding="none">
      <SimpleTable
        label={t('trust.left.studies')}
        rows={studies}
        rowKey={({ study }) => study}
        columns={[
          {
            id: 'study',
            header: t('common.study'),
            isRowHeader: true,
            isWrapping: true,
            cell: ({ study, firstAt, lastAt }) => (
              <>
                <span className="med">{nameOf(study)}</span>
                <span className="traffic-about">
                  <br />
                  {t('trust.left.period', {
                    from: format.dateOf(Date.parse(firstAt)),
                    to: format.dateOf(Date.parse(lastAt)),
                  })}
                </span>
              </>
            ),
          },
          {
            id: 'adapters',
            header: t('trust.left.kinds.adapters'),
            align: 'end',
            cell: ({ sent }) => bytes(sent.adapters),
          },
          {
            id: 'activations',
            header: t('trust.left.kinds.activations'),
            align: 'end',
            priority: 3,
            cell: ({ sent }) => bytes(sent.activations),
          },
          { id: 'all', header: t('trust.left.sum'), align: 'end', cell: ({ enclaveTotal }) => bytes(enclaveTotal) },
          {
            id: 'agree',
            header: t('trust.left.counts'),
            isWrapping: true,
            cell: ({ mismatches, relayTotal }) =>
              mismatches === 0
                ? t('trust.left.agree')
                : t('trust.left.differ', { relay: format.fullBytes(relayTotal) }),
          },
        ]}
      />
    </Card>
  );
}
