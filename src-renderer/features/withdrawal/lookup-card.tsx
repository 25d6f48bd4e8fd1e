// Shows what is known about one patient: the status in each dataset, the models that used the letters, and the recorded decisions.

import type { ReactElement } from 'react';
import type { PatientLookup } from '../../../src-main/contract/patient-consent.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useNames } from './use-names.ts';

export function LookupCard({ lookup }: { readonly lookup: PatientLookup }): ReactElement {
  const { t, format } = useTexts();
  const { datasets, decisions, historyUnknownSinceMs } = lookup;
  return (
    <Card title={t('decisions.lookup.title')}>
      <div className="stack loose">
        {datasets.length === 0 ? (
          <Note tone="caution" isAlert>
            {t('decisions.lookup.noLetters')}
          </Note>
        ) : (
          <Letters datasets={datasets} />
        )}
        {historyUnknownSinceMs !== null && (
          <Note tone="caution">{t('withdrawal.staysUnknown', { date: format.dateTime(historyUnknownSinceMs) })}</Note>
        )}
        {decisions.length === 0 ? <p>{t('decisions.lookup.noDecisions')}</p> : <Decisions decisions={decisions} />}
      </div>
    </Card>
  );
}

type Found = PatientLookup['datasets'][number];

function Letters({ datasets }: Pick<PatientLookup, 'datasets'>): ReactElement {
  const { t, format } = useTexts();
  const names = useNames();
  const models = (useApp((state) => state.registered) ?? []).flatMap((entry) => entry.models ?? []);
  const describe = ({ run, buildsOn, isOnlyLogged }: Found['runs'][number]): string => {
    const number = models.find((model) => model.run === run)?.number;
    const name = number === undefined ? names.run(run) : t('decisions.lookup.model', { number, name: names.run(run) });
    if (isOnlyLogged) return t('decisions.lookup.onlyLogged', { name });
    return buildsOn === undefined ? name : t('decisions.lookup.buildsOn', { name, parent: names.run(buildsOn) });
  };
  return (
    <SimpleTable
      label={t('decisions.lookup.letters')}
      rows={datasets}
      rowKey={({ dataset }: Found) => dataset}
      columns={[
        {
          id: 'title',
          header: t('decisions.dataset'),
          isRowHeader: true,
          isWrapping: true,
          cell: ({ title, idKind }) => (
            <>
              <p>{title}</p>
              <p className="t2 sm">{names.idKind(idKind)}</p>
            </>
          ),
        },
        { id: 'status', header: t('common.state'), cell: ({ status }) => t(`decisions.statuses.${status}`) },
        {
          id: 'rows',
          header: t('decisions.lookup.letters'),
          cell: ({ rowsInUse, rowsStored }) =>
            t('decisions.lookup.inUse', { used: format.count(rowsInUse), stored: format.count(rowsStored) }),
        },
        {
          id: 'models',
          header: t('decisions.lookup.models'),
          isWrapping: true,
          cell: ({ runs }) => [...new Set(runs.map(describe))].join('; ') || t('decisions.lookup.noModels'),
        },
      ]}
    />
  );
}

function Decisions({ decisions }: Pick<PatientLookup, 'decisions'>): ReactElement {
  const { t, format } = useTexts();
  const names = useNames();
  return (
    <SimpleTable
      label={t('decisions.lookup.decisions')}
      rows={decisions.map((decision, place) => ({ ...decision, place })).toReversed()}
      rowKey={({ place }) => String(place)}
      columns={[
        {
          id: 'decision',
          header: t('decisions.decision'),
          isRowHeader: true,
          isWrapping: true,
          cell: ({ decision, untilMs }) =>
            decision === 'consented' && untilMs !== null
              ? t('decisions.lookup.until', { date: format.dateOf(untilMs - 1) })
              : t(`decisions.statuses.${decision === 'undecided' ? 'unknown' : decision}`),
        },
        {
          id: 'date',
          header: t('decisions.date'),
          isWrapping: true,
          cell: ({ decidedAtMs, recordedAtMs }) =>
            decidedAtMs === null
              ? t('decisions.lookup.undated', { date: format.dateOf(recordedAtMs) })
              : format.dateOf(decidedAtMs),
        },
        {
          id: 'source',
          header: t('decisions.lookup.source'),
          isWrapping: true,
          cell: ({ source: { kind, column, fileName }, certificate }) =>
            [t(`decisions.sources.${kind}`), column, fileName, certificate].filter(Boolean).join(' · '),
        },
        {
          id: 'scope',
          header: t('withdrawal.from'),
          isWrapping: true,
          cell: ({ scope }) => {
            if (scope.kind === 'dataset') return names.dataset(scope.dataset);
            return scope.kind === 'all'
              ? t('withdrawal.all')
              : t('decisions.allOfKind', { idKind: names.idKind(scope.idKind) });
          },
        },
      ]}
    />
  );
}
