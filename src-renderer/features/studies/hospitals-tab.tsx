// The tab that lists a study's hospitals. A hospital sees numbers only for itself. The study office also sees each hospital's connection,
// and can continue without a hospital, invite it again or let it join from a new computer.

import type { ReactElement, ReactNode } from 'react';
import {
  renderMessage,
  latenessPhrase,
  shownStateOf,
  type OfficeHospital,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { filledColumns, type DataColumn } from '../../components/table-rows.ts';
import { Tag } from '../../components/tag.tsx';
import { hospitalNameOf, type StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { HospitalMenu, InviteAnother } from '../office/office-hospitals.tsx';
import { OfficeRefusals } from '../office/office-refusals.tsx';
import { canWorkOutOthers } from '../privacy/who-sees.tsx';
import { MembersCard } from './members-card.tsx';
import { roundsContributed } from './study-numbers.ts';

type Row = Pick<OfficeHospital, 'hospital'> & Partial<OfficeHospital>;

/** Returns the hospitals that the server reports to the office or else those in the terms, which may not list this hospital. */
export function hospitalsOf({ terms, study, office }: StudyRoles): readonly Row[] {
  const rows: readonly Row[] = office?.view?.hospitals ?? (terms?.hospitals ?? []).map((hospital) => ({ hospital }));
  if (study === null || rows.some(({ hospital }) => hospital === study.hospital)) return rows;
  return [...rows, { hospital: study.hospital, validates: study.validates }];
}

export function HospitalsTab({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t, format, language } = useTexts();
  const { terms, study, office } = roles;
  const ownContribution = (own: StudyView): string => {
    const last = own.progress.rounds.findLast(({ examples }) => examples !== null)?.examples ?? null;
    const count = roundsContributed(own);
    if (last === null || count === 0) return t('office.hospitals.noRound');
    return t('studies.hospitals.ownNumbers', { count, rounds: format.count(count), examples: format.count(last) });
  };
  const contribution = ({ hospital, validates }: Row): ReactNode => {
    if (validates) return t('office.hospitals.validates');
    if (hospital === study?.hospital) return ownContribution(study);
    if (office === null) return <span className="t3">{t('studies.hospitals.notShared')}</span>;
    const last = office.view?.completed.at(-1)?.contributions.find((one) => one.hospital === hospital);
    return last === undefined ? '' : t('office.hospitals.examples', { examples: format.count(last.examples) });
  };
  const rows = hospitalsOf(roles);
  const columns: readonly DataColumn<Row>[] = [
    {
      id: 'name',
      header: t('common.hospital'),
      isRowHeader: true,
      cell: ({ hospital, isAwaited }) => (
        <span className="name-with-tag">
          <span className="med">{hospitalNameOf(roles, hospital)}</span>
          {hospital === study?.hospital ? <Tag tone="accent">{t('studies.hospitals.own')}</Tag> : null}
          {isAwaited === true ? <Tag tone="caution">{t('office.hospitals.awaited')}</Tag> : null}
        </span>
      ),
    },
    {
      id: 'state',
      header: t('common.state'),
      isWrapping: true,
      cell: ({ state, isAwaited = false, late, resetAt }) => {
        const shown = state && office?.view ? shownStateOf({ state, isAwaited, resetAt }, office.view) : state;
        return renderMessage([shown && t(`office.hospitals.states.${shown}`), late && latenessPhrase(late)], language);
      },
    },
    {
      id: 'heard',
      header: t('office.hospitals.heard'),
      priority: 3,
      cell: ({ lastHeard = null }) => (lastHeard === null ? '' : format.dateTime(Date.parse(lastHeard))),
    },
    { id: 'numbers', header: t('studies.hospitals.numbers'), isWrapping: true, priority: 2, cell: contribution },
    {
      id: 'actions',
      header: t('common.more'),
      isHeaderHidden: true,
      align: 'end',
      cell: (row) => (office === null ? '' : <HospitalMenu record={office} row={row} />),
    },
  ];
  const minimum = terms && t('studies.hospitals.minimum', { minimum: format.count(terms.minimumHospitals) });
  return (
    <div className="page">
      {rows.length === 0 ? null : (
        <Card
          title={t('common.hospitals')}
          help={office === null ? t('studies.hospitals.help') : undefined}
          padding="none"
        >
          <SimpleTable
            label={t('common.hospitals')}
            rows={rows}
            rowKey={({ hospital }) => hospital}
            columns={filledColumns(columns, rows)}
          />
        </Card>
      )}
      {terms === null || study?.validates ? null : (
        <Note>{canWorkOutOthers(terms) ? `${t('studies.hospitals.two')} ${minimum}` : minimum}</Note>
      )}
      {study && <MembersCard study={study} />}
      {office && <InviteAnother record={office} />}
      {office && <OfficeRefusals record={office} />}
    </div>
  );
}
