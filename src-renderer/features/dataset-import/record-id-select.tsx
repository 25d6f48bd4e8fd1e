// Chooses the column whose values are kept as the user's own record IDs.

import type { ReactElement } from 'react';
import {
  canBeRecordId,
  maxRecordIdLength,
  type ImportAnswer,
  type SourceFacts,
} from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type RecordIdSelectProps = {
  readonly columns: SourceFacts['columns'];
  readonly uses: ImportAnswer<'fields'>['columns'];
  readonly value: string | undefined;
  readonly onChange: (column: string | undefined) => void;
};

export function RecordIdSelect({ columns, uses, value, onChange }: RecordIdSelectProps): ReactElement {
  const { t } = useTexts();
  const fitting = columns.filter(
    ({ name, averageCharacters }) => canBeRecordId(uses[name]) && averageCharacters <= maxRecordIdLength,
  );
  const names = [...fitting.map(({ name }) => name), undefined];
  return (
    <Select
      label={t('labels.columns.id')}
      help={t(value === undefined ? 'labels.id.without' : 'labels.id.help')}
      options={names.map((name, at) => ({ id: String(at), label: name ?? t('labels.id.none') }))}
      value={String(names.indexOf(value))}
      onChange={(id) => onChange(names[Number(id)])}
    />
  );
}
