// The fields with which a start form chooses the columns of the text, the patient ID and the record ID.

import type { ReactElement } from 'react';
import { suggestRecordId, type TestRunView } from '../../../src-main/contract/index.ts';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { RecordIdSelect } from './record-id-select.tsx';

export type Columns = Readonly<Record<'text' | 'person' | 'id', string | null>>;

/** Returns the user's choice of columns where it exists in the sheet that is shown, and otherwise the suggestion. */
export function columnsOf({ columns, source }: TestRunView, chosen: Partial<Columns>): Columns {
  const columnFor = (use: keyof Columns): string | null => {
    const own = chosen[use];
    if (own === null || (own !== undefined && source.columns.some(({ name }) => name === own))) return own;
    if (use === 'id') return suggestRecordId(source) ?? null;
    return Object.keys(columns).find((name) => columns[name] === use) ?? null;
  };
  const [text, id] = [columnFor('text'), columnFor('id')];
  return { text, person: columnFor('person'), id: id === text ? null : id };
}

type ColumnFieldsProps = {
  readonly view: TestRunView;
  readonly columns: Columns;
  readonly errors: Partial<Record<keyof Columns, string | undefined>>;
  readonly onChange: (changed: Partial<Columns>) => void;
};

/** The option for a file without a patient ID column. Columns are identified by position, so none can clash with it. */
const noColumn = 'none';

export function ColumnFields({ view: { source, rows }, columns, errors, onChange }: ColumnFieldsProps): ReactElement {
  const { t, format } = useTexts();
  const options = source.columns.map(({ name }, place) => ({ id: String(place), label: name }));
  const idOf = (name: string | null): string | null => options.find(({ label }) => label === name)?.id ?? null;
  const nameOf = (id: string): string | null => options.find((option) => option.id === id)?.label ?? null;
  const example = rows.rows[0]?.[rows.columns.indexOf(columns.text ?? '')];
  const person = source.columns.find(({ name }) => name === columns.person);
  return (
    <div className="field-pair">
      <Select
        label={t('trial.quick.text')}
        value={idOf(columns.text)}
        onChange={(id) => onChange({ text: nameOf(id) })}
        options={options}
        help={example === undefined ? undefined : <span className="quick-start-example">{example}</span>}
        error={errors.text}
      />
      <Select
        label={t('trial.quick.person')}
        value={idOf(columns.person) ?? noColumn}
        onChange={(id) => onChange({ person: nameOf(id) })}
        options={[...options, { id: noColumn, label: t('trial.quick.noPerson') }]}
        help={
          person === undefined
            ? t('trial.quick.noPersonHelp')
            : t('trial.quick.personHelp', {
                patients: format.count(person.distinct),
                rows: format.count(source.rowsSampled),
              })
        }
        error={errors.person}
      />
      <RecordIdSelect
        columns={source.columns}
        uses={{ [columns.text ?? '']: 'text' }}
        value={columns.id ?? undefined}
        onChange={(id) => onChange({ id: id ?? null })}
      />
    </div>
  );
}
