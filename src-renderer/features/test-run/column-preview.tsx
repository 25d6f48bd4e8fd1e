// Lets the user choose the columns of a test run, above their first rows.

import type { ReactElement } from 'react';
import { hasPair, isGenerative, type TestRunView } from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { TestRunColumns } from './test-run-columns.ts';

type ColumnPreviewProps = {
  readonly view: TestRunView;
  readonly columns: TestRunColumns;
  readonly onChange: (columns: TestRunColumns) => void;
};

export function ColumnPreview({ view, columns, onChange }: ColumnPreviewProps): ReactElement {
  const { t } = useTexts();
  const { rows } = view;
  const options = rows.columns.map((id) => ({ id, label: id }));
  const uses = hasPair(columns.task) ? (['text', 'pair', 'answer'] as const) : (['text', 'answer'] as const);
  return (
    <div
      className={uses.length === 3 ? 'trial-rows pair' : isGenerative(columns.task) ? 'trial-rows even' : 'trial-rows'}
    >
      {uses.map((use) => (
        <Select
          key={use}
          label={t(`trial.columns.${use}`)}
          value={columns[use]}
          onChange={(name) => onChange({ ...columns, [use]: name })}
          options={options}
        />
      ))}
      {rows.rows.flatMap((cells, row) =>
        uses.map((use) => (
          <p key={`${row} ${use}`} className="sm">
            {cells[rows.columns.indexOf(columns[use] ?? '')] ?? ''}
          </p>
        )),
      )}
    </div>
  );
}
