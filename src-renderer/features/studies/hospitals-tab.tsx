// The tab that lists a study's hospitals by name. It shows numbers for this hospital only.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { canWorkOutOthers } from '../privacy/who-sees.tsx';
import { roundsContributed } from './study-numbers.ts';

export function HospitalsTab({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { terms, hospital, progress } = study;
  const last = progress.rounds.findLast(({ examples }) => examples !== null)?.examples ?? null;
  const minimum = t('studies.hospitals.minimum', { minimum: format.count(terms.minimumHospitals) });
  return (
    <div className="page">
      <Card title={t('common.hospitals')} help={t('studies.hospitals.help')} padding="none">
        <SimpleTable
          label={t('common.hospitals')}
          rows={terms.hospitals}
          rowKey={(name: string) => name}
          columns={[
            {
              id: 'name',
              header: t('common.hospital'),
              isRowHeader: true,
              cell: (name) => (
                <span className="name-with-tag">
                  <span className="med">{name}</span>
                  {name === hospital ? <Tag tone="accent">{t('studies.hospitals.own')}</Tag> : null}
                </span>
              ),
            },
            {
              id: 'numbers',
              header: t('studies.hospitals.numbers'),
              isWrapping: true,
              cell: (name) =>
                name === hospital && last !== null ? (
                  t('studies.hospitals.ownNumbers', {
                    count: roundsContributed(study),
                    rounds: format.count(roundsContributed(study)),
                    examples: format.count(last),
                  })
                ) : (
                  <span className="t3">{t('studies.hospitals.notShared')}</span>
                ),
            },
          ]}
        />
      </Card>
      <Note>{canWorkOutOthers(terms) ? `${t('studies.hospitals.two')} ${minimum}` : minimum}</Note>
    </div>
  );
}
