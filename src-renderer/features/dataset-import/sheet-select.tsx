// Selects which sheet of a workbook to read, or all sheets that have the same columns.

import type { ReactElement } from 'react';
import { allSheets, type SourceFacts } from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SheetSelectProps = {
  readonly source: Pick<SourceFacts, 'sheets' | 'hasAlikeSheets'>;
  /** The sheet that the user chose, or null to use the detected one. */
  readonly asked: string | null;
  readonly onChange: (sheet: string) => void;
  /** Uses a compact size with a hidden label, for placing the control in a row with others. */
  readonly isSmall?: boolean;
};

export function SheetSelect({ source, asked, onChange, isSmall = false }: SheetSelectProps): ReactElement {
  const { t } = useTexts();
  const { sheets, hasAlikeSheets } = source;
  const all = hasAlikeSheets ? [{ id: allSheets, label: t('importing.source.allSheets') }] : [];
  return (
    <Select
      label={t('importing.source.sheet')}
      {...(isSmall ? { isLabelHidden: true, size: 'sm' as const } : {})}
      value={hasAlikeSheets && asked === allSheets ? allSheets : (sheets[0] ?? null)}
      onChange={onChange}
      options={[...sheets.map((name) => ({ id: name, label: name })), ...all]}
    />
  );
}
