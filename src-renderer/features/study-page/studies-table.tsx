// The table of all studies on this computer, with one row for each study whatever this computer's roles in it are.

import type { ReactElement } from 'react';
import { DataTable } from '../../components/data-table.tsx';
import { filledColumns, type DataColumn } from '../../components/table-rows.ts';
import { Tag } from '../../components/tag.tsx';
import { go } from '../../app/places.ts';
import { hospitalNameOf, type StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { stateKey, StudyTag } from '../studies/study-tag.tsx';
import { UnattestedTag } from '../studies/unattested.tsx';
import { officeAccount } from '../office/office-status.ts';
import { hospitalAccount, nextSteps } from './next-steps.ts';

const keyOf = ({ id }: StudyRoles): string => id;

export function StudiesTable({ studies }: { readonly studies: readonly StudyRoles[] }): ReactElement {
  const { t, format } = useTexts();
  const waitsFor = (roles: StudyRoles): ReactElement | string => {
    const [step] = nextSteps(roles, Date.now());
    if (step !== undefined) return <b className="med">{t(`waiting.${step.kind}.short`)}</b>;
    const awaited =
      roles.office?.view?.hospitals.flatMap(({ hospital, isAwaited }) => (isAwaited ? [hospital] : [])) ??
      roles.study?.progress.waiting?.hospitals ??
      [];
    return format.list(awaited.map((id) => hospitalNameOf(roles, id)));
  };
  const rolesIn = (roles: StudyRoles): string => {
    const { study, office } = roles;
    if (study === null) return t('office.roles.office');
    const hospital = hospitalNameOf(roles, study.hospital);
    return office === null ? hospital : t('office.roles.both', { hospital });
  };
  const columns: readonly DataColumn<StudyRoles>[] = [
    {
      id: 'title',
      header: t('common.study'),
      isRowHeader: true,
      isWrapping: true,
      sortBy: ({ title }) => title,
      cell: ({ title, terms }) => (
        <span className="name-with-tag">
          <span className="med">{title}</span>
          {terms?.isSimulated === true ? (
            <Tag tone="simulated" verdict="simulated">
              {t('components.simulatedMark')}
            </Tag>
          ) : (
            <UnattestedTag terms={terms} />
          )}
        </span>
      ),
    },
    {
      id: 'state',
      header: t('common.state'),
      sortBy: (roles) => t(stateKey(roles)),
      cell: (roles) => <StudyTag roles={roles} />,
    },
    { id: 'waits', header: t('office.columns.waits'), priority: 2, isWrapping: true, cell: waitsFor },
    { id: 'role', header: t('office.columns.role'), priority: 3, isWrapping: true, cell: rolesIn },
    {
      id: 'office',
      header: t('studies.columns.office'),
      priority: 4,
      isWrapping: true,
      sortBy: ({ terms }) => terms?.office ?? null,
      cell: ({ terms }) => terms?.office ?? '',
    },
    {
      id: 'rounds',
      header: t('common.rounds'),
      align: 'end',
      cell: ({ study, office, terms }) => {
        if (office === null && study?.validates) return t('counts.validates');
        const account = office?.view ? officeAccount(office) : study && hospitalAccount(study);
        if (account === null || terms === null) return '';
        const [done, rounds] = [format.count(account.rounds.done), format.count(account.rounds.planned)];
        return <span className="num">{t('studies.roundsOf', { done, rounds })}</span>;
      },
    },
  ];
  return (
    <DataTable
      label={t('office.list.title')}
      rows={studies}
      rowKey={keyOf}
      onRowAction={({ id }) => go({ kind: 'study', id, tab: null })}
      columns={filledColumns(columns, studies)}
    />
  );
}
