// The fields that state the kind of research and whether it is commercial. The study office fills them in, or else a hospital's data steward.

import type { ReactElement } from 'react';
import { researchKinds, type StatedUses } from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type StatedUseFieldsProps = {
  /** What the study office has stated. It is shown, and cannot be changed. */
  readonly stated?: StatedUses | undefined;
  readonly value: StatedUses;
  readonly onChange: (value: StatedUses) => void;
};

const commercialChoices = ['unstated', 'no', 'yes'] as const;
const choiceOf = (isCommercial: boolean | undefined) =>
  isCommercial === undefined ? 'unstated' : isCommercial ? 'yes' : 'no';

export function StatedUseFields({ stated = {}, value, onChange }: StatedUseFieldsProps): ReactElement {
  const { t } = useTexts();
  const statements = [
    stated.research && t(`governance.research.${stated.research}`),
    stated.disease,
    stated.isCommercial !== undefined && t(`governance.commercial.${choiceOf(stated.isCommercial)}`),
  ].filter((statement) => typeof statement === 'string');
  const asksDisease = (stated.research ?? value.research) === 'disease' && stated.disease === undefined;
  const asksAnything = asksDisease || stated.research === undefined || stated.isCommercial === undefined;
  return (
    <>
      {statements.length > 0 && (
        <p className="t2 sm">{t('governance.study.stated', { uses: statements.join('; ') })}</p>
      )}
      {asksAnything && (
        <div className="column-choices">
          {stated.research === undefined && (
            <Select
              label={t('governance.study.research')}
              value={value.research ?? 'unstated'}
              onChange={(kind) =>
                onChange({ ...value, research: kind === 'unstated' ? undefined : kind, disease: undefined })
              }
              options={[
                { id: 'unstated' as const, label: t('governance.study.researchUnstated') },
                ...researchKinds.map((id) => ({ id, label: t(`governance.research.${id}`) })),
              ]}
            />
          )}
          {asksDisease && (
            <TextField
              label={t('governance.study.disease')}
              value={value.disease ?? ''}
              onChange={(disease) => onChange({ ...value, disease })}
              maxLength={300}
            />
          )}
          {stated.isCommercial === undefined && (
            <Select
              label={t('governance.study.commercial')}
              value={choiceOf(value.isCommercial)}
              onChange={(choice) =>
                onChange({ ...value, isCommercial: choice === 'unstated' ? undefined : choice === 'yes' })
              }
              options={commercialChoices.map((id) => ({ id, label: t(`governance.commercial.${id}`) }))}
            />
          )}
        </div>
      )}
    </>
  );
}
