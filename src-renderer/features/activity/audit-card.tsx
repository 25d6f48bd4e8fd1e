// Shows the audit log's entries, whether its hash chain is intact, and its export. The entries hold only IDs and counts.

import { useMemo, useState, type ReactElement } from 'react';
import { auditRoles, type AuditLine, type AuditRole } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { Loading } from '../frame/loading.tsx';
import { auditWords } from './audit-words.ts';
import { OutcomeTag } from './outcome-tag.tsx';
import { useAudit } from './use-audit.ts';
import { VerifyBar } from './verify-bar.tsx';

const lineKey = ({ index }: AuditLine): string => String(index);

export function AuditSection(): ReactElement {
  const { t } = useTexts();
  const [role, setRole] = useState<AuditRole | 'all'>('all');
  const [hasSignatures, setSignatures] = useState(false);
  const [hasFilterText, setHasFilterText] = useState(false);
  const isFiltered = hasFilterText || role !== 'all';
  const { entries, failure, hasMore, read, readOlder } = useAudit(isFiltered);
  if (entries === null)
    return failure === null ? (
      <Loading shapes={['table']} />
    ) : (
      <>
        <VerifyBar newest={0} />
        <FailurePanel failure={failure} onRetry={read} />
      </>
    );
  if (entries.length === 0)
    return (
      <EmptyState icon="log" title={t('activity.audit.empty')}>
        {t('activity.audit.emptyText')}
      </EmptyState>
    );
  // Signature entries are hidden by default, because one follows nearly every entry. The bar above shows the time of the latest.
  const shown = entries.filter(({ kind, event }) =>
    role === 'all' ? hasSignatures || kind !== 'head' : event?.role === role,
  );
  return (
    <>
      <VerifyBar newest={entries.at(-1)?.index ?? 0} />
      {failure !== null && <FailurePanel failure={failure} onRetry={read} />}
      <Card
        label={t('activity.audit.title')}
        padding="none"
        foot={
          hasMore ? (
            <Button size="sm" isPending={isFiltered && failure === null} onPress={readOlder}>
              {t(isFiltered ? 'activity.audit.searching' : 'activity.audit.older')}
            </Button>
          ) : undefined
        }
      >
        <AuditTable
          entries={shown}
          onFilter={(text) => setHasFilterText(text !== '')}
          toolbar={
            <span className="activity-tools">
              <Checkbox isSelected={hasSignatures} onChange={setSignatures}>
                {t('activity.audit.signatures')}
              </Checkbox>
              <Select
                label={t('activity.audit.role')}
                isLabelHidden
                size="sm"
                value={role}
                onChange={setRole}
                options={[
                  { id: 'all' as const, label: t('activity.audit.allRoles') },
                  ...auditRoles.map((id) => ({ id, label: t(`activity.audit.roles.${id}`) })),
                ]}
              />
            </span>
          }
        />
      </Card>
    </>
  );
}

type TableProps = {
  readonly entries: readonly AuditLine[];
  readonly toolbar: ReactElement;
  readonly onFilter: (text: string) => void;
};

function AuditTable({ entries, toolbar, onFilter }: TableProps): ReactElement {
  const { t, say, format } = useTexts();
  const { actionOf, objectOf, countsOf, searchTextOf } = useMemo(() => auditWords(say, format), [say, format]);
  return (
    <DataTable
      label={t('activity.audit.title')}
      rows={entries}
      rowKey={lineKey}
      defaultSort={{ column: 'time', direction: 'descending' }}
      filter={{
        label: t('activity.filter'),
        text: searchTextOf,
        onChange: onFilter,
      }}
      toolbar={toolbar}
      density="compact"
      columns={[
        {
          id: 'time',
          header: t('common.time'),
          sortBy: ({ index }) => index,
          cell: ({ atMs }) => <span className="num">{`${format.dateOf(atMs)}, ${format.time(atMs)}`}</span>,
        },
        {
          id: 'who',
          header: t('common.who'),
          priority: 3,
          cell: ({ event }) => t(`activity.audit.roles.${event?.role ?? 'system'}`),
        },
        {
          id: 'what',
          header: t('activity.columns.what'),
          isRowHeader: true,
          sortBy: actionOf,
          cell: (line) => <span title={countsOf(line)}>{actionOf(line)}</span>,
        },
        { id: 'object', header: t('activity.columns.object'), priority: 2, isWrapping: true, cell: objectOf },
        {
          id: 'counts',
          header: t('activity.audit.counts'),
          priority: 4,
          isWrapping: true,
          cell: (line) => {
            const counts = countsOf(line);
            return counts === '' ? null : <span className="num t2">{counts}</span>;
          },
        },
        {
          id: 'outcome',
          header: t('activity.columns.outcome'),
          cell: ({ event }) => {
            const outcome = event?.outcome ?? 'done';
            return <OutcomeTag outcome={outcome}>{t(`activity.audit.outcomes.${outcome}`)}</OutcomeTag>;
          },
        },
      ]}
    />
  );
}
