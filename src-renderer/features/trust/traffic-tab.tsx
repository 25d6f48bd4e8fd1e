// The tab on outgoing traffic. It lists the bytes of every traffic class, including unused ones, and the hosts that the app connected to.

import type { ReactElement } from 'react';
import type { Egress } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { copyText } from '../../app/copy-text.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { sealedOf } from '../frame/boundary.ts';
import { Loading } from '../frame/loading.tsx';
import { StudyEgressCard } from './study-egress-card.tsx';
import { sumOf, trafficCsv, trafficRows, type TrafficRow } from './traffic.ts';
import { TrustHead } from './trust-head.tsx';

export function EgressTab(): ReactElement {
  const { t } = useTexts();
  const egress = useApp((state) => state.egress);
  const hasStates = (sealedOf(egress)?.states ?? 0) > 0;
  return (
    <div className="page">
      <TrustHead
        kind={hasStates ? 'caution' : 'proved'}
        headline={t(hasStates ? 'trust.left.headlineStates' : 'trust.left.headline')}
        text={t('trust.left.text')}
      />
      {egress === null ? (
        <Loading shapes={['table']} />
      ) : (
        <>
          <TrafficCard egress={egress} />
          <StudyEgressCard />
          <DetailsCard egress={egress} />
        </>
      )}
    </div>
  );
}

function TrafficCard({ egress }: { readonly egress: Egress }): ReactElement {
  const { t, format } = useTexts();
  const startedAtMs = useApp(({ info }) => info?.startedAtMs ?? null);
  const rows = trafficRows(egress);
  const sum = sumOf(rows);
  const nameOf = ({ kind }: TrafficRow): string =>
    kind === null ? t('trust.left.sum') : t(`trust.left.kinds.${kind}`);
  const bytesCell = (bytes: number): ReactElement => (
    <span className="num" title={format.fullBytes(bytes)}>
      {format.bytes(bytes)}
    </span>
  );
  return (
    <Card
      title={t('trust.left.table')}
      help={startedAtMs === null ? undefined : t('trust.left.since', { time: format.dateTime(startedAtMs) })}
      end={
        <Button
          size="sm"
          variant="quiet"
          icon="copy"
          onPress={() => void copyText(trafficCsv([...rows, sum], nameOf), t('trust.left.copied'))}
        >
          {t('common.copyAsCsv')}
        </Button>
      }
      padding="none"
    >
      <SimpleTable
        label={t('trust.left.table')}
        rows={rows}
        foot={sum}
        rowKey={({ kind }: TrafficRow) => kind ?? 'sum'}
        columns={[
          {
            id: 'kind',
            header: t('common.kind'),
            isRowHeader: true,
            isWrapping: true,
            cell: (row) => (
              <>
                <span className="med">{nameOf(row)}</span>
                {row.kind === null ? null : (
                  <span className="traffic-about">
                    <br />
                    {t(`trust.left.about.${row.kind}`)}
                  </span>
                )}
              </>
            ),
          },
          {
            id: 'connections',
            header: t('trust.left.connections'),
            align: 'end',
            cell: ({ connections }) => format.count(connections),
          },
          { id: 'out', header: t('trust.left.out'), align: 'end', cell: ({ bytesOut }) => bytesCell(bytesOut) },
          { id: 'in', header: t('trust.left.in'), align: 'end', cell: ({ bytesIn }) => bytesCell(bytesIn) },
        ]}
      />
    </Card>
  );
}

function DetailsCard({ egress: { destinations, lastAtMs } }: { readonly egress: Egress }): ReactElement {
  const { t, format } = useTexts();
  return (
    <Card title={t('common.details')}>
      <KeyValues
        items={[
          {
            term: t('trust.left.destinations'),
            value:
              destinations.length === 0 ? (
                t('trust.left.noDestinations')
              ) : (
                <span className="as-list mono">
                  {destinations.map((host) => (
                    <span key={host}>{host}</span>
                  ))}
                </span>
              ),
          },
          {
            term: t('trust.left.lastAt'),
            value: lastAtMs === null ? t('common.none') : `${format.dateOf(lastAtMs)}, ${format.time(lastAtMs)}`,
          },
          { term: t('trust.left.measured'), value: t('trust.left.measuredValue') },
        ]}
      />
    </Card>
  );
}
