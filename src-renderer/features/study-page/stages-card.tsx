// Lists the stages that a study has run, and who contributed to each.

import type { ReactElement } from 'react';
import { resultOfHospital, resultOfOffice, sayStages, stageMessages } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { finishedAtMs } from './next-steps.ts';

export function StagesCard({ roles }: { readonly roles: StudyRoles }): ReactElement | null {
  const { language } = useTexts();
  const { terms, office, study } = roles;
  const result =
    terms && office?.view ? resultOfOffice(terms, office.view) : study && resultOfHospital(study, study.progress);
  if (result === null || (result.participation === 'unknown' && finishedAtMs(roles) === null)) return null;
  const lines = sayStages(result, language);
  return lines.length === 0 ? null : (
    <Card title={stageMessages[language].title}>
      <div className="stack tight">
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
    </Card>
  );
}
