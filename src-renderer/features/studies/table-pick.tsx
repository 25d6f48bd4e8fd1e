// The fields for choosing a data file and its columns, which only simulated studies accept.

import { useState, type ReactElement } from 'react';
import type { ChosenFile, ColumnChoice, StudyView } from '../../../src-main/contract/index.ts';
import { FilePick } from '../../components/file-pick.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { takeFile } from '../../app/take-file.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { columnsOfTask, usedColumns } from './columns.ts';

export type Table = { readonly file: ChosenFile; readonly columns: readonly string[] };

export function TablePick({
  table,
  onTable,
}: {
  readonly table: Table | null;
  readonly onTable: (table: Table) => void;
}): ReactElement {
  const { t } = useTexts();
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  const [error, setError] = useState<string | undefined>(undefined);
  const take = async (choose: () => Promise<ChosenFile | null>): Promise<void> => {
    setError(undefined);
    try {
      const file = await choose();
      if (file === null) return;
      onTable({ file, columns: await api.studies.columns({ ticket: file.ticket }) });
    } catch (thrown) {
      setError(detailOf(failureOf(thrown)));
    }
  };
  return (
    <FilePick
      label={t('studies.agree.fileLabel')}
      buttonLabel={t('studies.agree.choose')}
      accept={['.csv', '.tsv', '.xlsx', '.ods', '.json', '.jsonl', '.ndjson', '.parquet', '.txt', '.gz']}
      help={t('studies.agree.fileHelp')}
      chosen={table?.file.fileName}
      error={error}
      onPick={([file]) => {
        if (file !== undefined) void take(async () => await takeFile(file, new AbortController().signal));
      }}
      onBrowse={hasDialog ? () => void take(async () => await api.studies.choose({ what: 'data' })) : undefined}
    />
  );
}

export function ColumnPick({
  study,
  table,
  columns,
  onColumns,
}: {
  readonly study: StudyView;
  readonly table: Table;
  readonly columns: ColumnChoice;
  readonly onColumns: (columns: ColumnChoice) => void;
}): ReactElement {
  const { t, format } = useTexts();
  return (
    <div className="stack">
      <div className="column-choices">
        {columnsOfTask(study.terms.recipe.task).map((use) => (
          <Select
            key={use}
            label={t(`studies.agree.columnsOf.${use}`)}
            placeholder={t('studies.agree.pickColumn')}
            options={table.columns.map((name) => ({ id: name, label: name }))}
            value={columns[use]}
            onChange={(name) => onColumns({ ...columns, [use]: name })}
          />
        ))}
      </div>
      <p className="t2 sm">
        {t('studies.agree.columnsHelp', {
          used: format.count(usedColumns(columns)),
          columns: format.count(table.columns.length),
        })}
      </p>
    </div>
  );
}
