// The fields and the submission that the quick start and "Fill a form" share: the columns, the user's name and the passphrase.

import { useState, type ReactElement } from 'react';
import { importerOf, suggestRecordId, type FailureRecord, type TestRunView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { keepImport, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useVaultFields } from '../data/vault-forms.tsx';
import { chooseForTestRun, type OwnSource } from '../test-run/test-run-store.ts';
import { useNoteMessages } from './problem-messages.ts';
import { quickStartAnswers, type QuickStart } from './quick-start-answers.ts';
import { RecordIdSelect } from './record-id-select.tsx';
import { SourceRefused } from './source-choosing.tsx';

async function beginImport(ticket: string, quickStart: QuickStart, answersOf = quickStartAnswers): Promise<void> {
  const [registered, unfinished] = await Promise.all([api.datasets.list(), api.imports.list()]);
  const taken = new Set([
    ...registered.map(({ card }) => card.dataset),
    ...unfinished.flatMap(({ answers }) => answers.task?.dataset ?? []),
  ]);
  const begun = await api.imports.begin({ ticket });
  keepImport(await api.imports.answer({ id: begun.id, answers: answersOf(quickStart, begun, taken) }));
  // The import has used up the file's handle, so Back must not lead to this form again.
  window.location.replace(formatPlace({ kind: 'import', id: begun.id, page: null }));
  chooseForTestRun(null);
}

/** Returns the name that was given with the latest import on this computer, so that it need not be typed again. */
function useKnownName(): string {
  const registered = useApp((state) => state.registered) ?? [];
  const [latest] = registered.map(({ card }) => card).toSorted((a, b) => b.createdAtMs - a.createdAtMs);
  return latest === undefined ? '' : importerOf(latest);
}

type Columns = Readonly<Record<'text' | 'person' | 'id', string | null>>;

/** Returns the user's choice of columns where it exists in the sheet that is shown, and otherwise the suggestion. */
function columnsOf({ columns, source }: TestRunView, chosen: Partial<Columns>): Columns {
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

function ColumnFields({ view: { source, rows }, columns, errors, onChange }: ColumnFieldsProps): ReactElement {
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

/** What a form adds to the shared answers. */
type OwnAnswers = Pick<QuickStart, 'description' | 'labels'> & { readonly answersOf?: typeof quickStartAnswers };

/** @param action The text of the button that starts the import. */
export function useStartForm(
  { view, ticket, reading }: Pick<OwnSource, 'view' | 'ticket' | 'reading'>,
  action: string,
) {
  const { t } = useTexts();
  const [noteWords, vault, knownName] = [useNoteMessages(), useVaultFields(), useKnownName()];
  const [typedName, setTypedName] = useState<string | null>(null);
  const [chosen, setChosen] = useState<Partial<Columns>>({});
  const [isAsked, setAsked] = useState(false);
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const columns = columnsOf(view, chosen);
  const { text, person } = columns;
  const name = typedName ?? knownName;
  const errors = {
    name: name.trim() === '' ? t('trial.quick.noName') : undefined,
    text: text === null ? t('trial.problems.no-text') : undefined,
    person: text !== null && text === person ? t('trial.quick.sameColumn') : undefined,
  };
  const shown: Partial<typeof errors> = isAsked ? errors : {};
  /** Shows the errors of all fields, or begins the import. `ownAnswers` returns null if one of the form's own fields has an error. */
  const start = async (ownAnswers: () => OwnAnswers | null | Promise<OwnAnswers | null>): Promise<void> => {
    setAsked(true);
    if (isPending || text === null || Object.values(errors).some(Boolean)) return;
    setPending(true);
    setFailure(null);
    try {
      const own = await ownAnswers();
      if (own !== null && (await vault.open()))
        await beginImport(ticket, { ...own, ...columns, reading, text, name }, own.answersOf);
    } catch (error) {
      setFailure(failureOf(error));
    }
    setPending(false);
  };
  const nameField = (
    <TextField label={t('trial.quick.name')} value={name} maxLength={300} onChange={setTypedName} error={shown.name} />
  );
  const columnFields = (
    <>
      <ColumnFields
        view={view}
        columns={columns}
        errors={shown}
        onChange={(changed) => setChosen({ ...chosen, ...changed })}
      />
      {view.source.notes.length > 0 && <Note tone="caution">{view.source.notes.map(noteWords).join(' ')}</Note>}
    </>
  );
  const foot = (
    <>
      {vault.fields}
      <SourceRefused failure={failure} />
      <div className="quick-start-foot">
        <Button variant="primary" type="submit" isPending={isPending}>
          {action}
        </Button>
        <p className="t2 sm">{t('trial.quick.promise')}</p>
      </div>
    </>
  );
  return { columns, isAsked, start, nameField, columnFields, foot };
}
