// Lets the user map labels in the chosen rows to the study's labels where their names differ.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { LabelChoice } from './use-label-map.ts';

type LabelPickProps = { readonly study: StudyView; readonly labels: LabelChoice };

export function LabelPick({ study, labels }: LabelPickProps): ReactElement | null {
  const { t, format } = useTexts();
  const { matched, foreign, map, mayLeaveOut, choose } = labels;
  if (foreign.length === 0) return null;
  return (
    <div className="stack">
      <p>
        {t('studies.agree.labelsText')}{' '}
        {matched.length === 0 ? null : (
          <span className="t2">{t('studies.agree.labelsMatched', { labels: format.list(matched) })}</span>
        )}
      </p>
      <div className="column-choices">
        {foreign.map((label) => (
          <Select
            key={label}
            label={label}
            placeholder={t(mayLeaveOut ? 'importing.fields.uses.leave-out' : 'studies.agree.pickLabel')}
            options={study.terms.recipe.labels.map((answer) => ({ id: answer, label: answer }))}
            value={map[label] ?? null}
            onChange={(answer) => choose(label, answer)}
          />
        ))}
      </div>
    </div>
  );
}
