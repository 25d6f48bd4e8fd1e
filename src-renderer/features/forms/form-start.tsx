// The start of "Fill a form": the user defines the fields and checks the columns. An import without a sign-off then leads to the first form.

import { useState, type ReactElement } from 'react';
import { importAnswerSchemas, type FailureRecord, type SchemaFile } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Form } from '../../components/form.tsx';
import { Note } from '../../components/note.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useVaultFields } from '../data/vault-forms.tsx';
import { useNoteMessages } from '../dataset-import/problem-messages.ts';
import { quickStartAnswers } from '../dataset-import/quick-start-answers.ts';
import {
  beginImport,
  ColumnFields,
  columnsOf,
  useKnownName,
  type Columns,
} from '../dataset-import/quick-start-form.tsx';
import { SourceRefused } from '../dataset-import/source-choosing.tsx';
import type { OwnSource } from '../test-run/test-run-store.ts';
import { fieldProblems, newField, sampleFields, schemaOf, type FieldDraft } from './field-drafts.ts';
import { FieldEditor } from './field-editor.tsx';
import { FormFields } from './form-fields.tsx';
import { SchemaButton } from './schema-pick.tsx';

type Definition = { readonly schema: SchemaFile; readonly valueColumns: readonly string[] };

/** Returns the card in which the form is defined, and `define`, which returns the definition unless a field has a problem. */
function useDefinition({ view, isSample }: OwnSource, others: string[], isAsked: boolean) {
  const { t, format } = useTexts();
  const noteWords = useNoteMessages();
  const [drafts, setDrafts] = useState<readonly FieldDraft[]>(isSample ? sampleFields : [newField]);
  const [file, setFile] = useState<SchemaFile | null>(null);
  const [refusal, setRefusal] = useState<string>();
  const [wantsValues, setWantsValues] = useState<boolean | null>(null);
  const problems = fieldProblems(drafts, others);
  const schema = file ?? (problems.some(Boolean) ? null : schemaOf(drafts));
  const columns = view.source.columns.map(({ name }) => name);
  const readForm = async (given: SchemaFile) => await api.models.readForm({ schema: given, columns, others });
  const { answer: read, failure } = useCallResult(
    async () => schema && (await readForm(schema)),
    JSON.stringify([schema, others]),
    true,
  );
  const isWhole = (found: NonNullable<typeof read>): boolean => found.columns.length === found.form.fields.length;
  const load = (picked: SchemaFile): void =>
    void readForm(picked).then(
      () => setFile(picked),
      (error: unknown) => setRefusal(`${t('forms.schemaRefused')} ${detailOf(failureOf(error))}`),
    );
  const error = failure ? detailOf(failure) : refusal;
  const card = (
    <Card
      title={t('forms.fields')}
      help={file?.name}
      end={
        file && (
          <Button size="sm" onPress={() => setFile(null)}>
            {t('forms.removeSchema')}
          </Button>
        )
      }
    >
      <div className="stack">
        {file === null ? (
          <FieldEditor
            drafts={drafts}
            problems={isAsked ? problems : []}
            onChange={(changed) => {
              setDrafts(changed);
              setRefusal(undefined);
            }}
          >
            <SchemaButton onPick={load} onRefuse={setRefusal} />
          </FieldEditor>
        ) : (
          read && <FormFields form={read.form} />
        )}
        {error && (
          <Note tone="danger" isAlert>
            {error}
          </Note>
        )}
        {read?.notes.map((note) => (
          <Note key={note.code} tone="caution">
            {noteWords(note)}
          </Note>
        ))}
        {read?.form.fields.some(({ type }) => type === 'date') && (
          <Note tone="caution">{t('forms.datesNeedSigning')}</Note>
        )}
        {read && read.columns.length > 0 && (
          <Checkbox
            isSelected={wantsValues ?? isWhole(read)}
            onChange={setWantsValues}
            help={isWhole(read) ? undefined : t('forms.someColumns')}
          >
            {t('forms.useColumns', { columns: format.list(read.columns) })}
          </Checkbox>
        )}
      </div>
    </Card>
  );
  const define = async (): Promise<Definition | null> => {
    if (schema === null) return null;
    const found = await readForm(schema);
    return { schema, valueColumns: (wantsValues ?? isWhole(found)) ? found.columns : [] };
  };
  return { card, define, isValid: schema !== null };
}

/** Returns the quick start's answers, with a form in place of the labels. */
function formAnswers({ schema, valueColumns }: Definition, { isSample }: OwnSource): typeof quickStartAnswers {
  return (...given) => {
    const { task, fields, ...rest } = quickStartAnswers(...given);
    const { toLabel: _labels, ...kept } = { ...fields };
    const columns = { ...kept.columns, ...Object.fromEntries(valueColumns.map((name) => [name, 'answer'] as const)) };
    return {
      ...rest,
      task: importAnswerSchemas.task.parse({ ...task, task: 'fields' }),
      fields: { ...kept, columns, schema, isModelLabelled: isSample && valueColumns.length > 0 },
    };
  };
}

export function FormStart({ source }: { readonly source: OwnSource }): ReactElement {
  const { t } = useTexts();
  const { view, ticket, reading } = source;
  const [noteWords, vault, knownName] = [useNoteMessages(), useVaultFields(), useKnownName()];
  const [typedName, setTypedName] = useState<string | null>(null);
  const [chosen, setChosen] = useState<Partial<Columns>>({});
  const [isAsked, setAsked] = useState(false);
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const columns = columnsOf(view, chosen);
  const { text, person } = columns;
  const { card, define, isValid } = useDefinition(
    source,
    Object.values(columns).filter((one) => one !== null),
    isAsked,
  );
  const name = typedName ?? knownName;
  const errors = {
    name: name.trim() === '' ? t('trial.quick.noName') : undefined,
    text: text === null ? t('trial.problems.no-text') : undefined,
    person: text !== null && text === person ? t('trial.quick.sameColumn') : undefined,
  };
  const shown: Partial<typeof errors> = isAsked ? errors : {};
  const start = async (): Promise<void> => {
    setAsked(true);
    if (!isValid)
      requestAnimationFrame(() => document.querySelector<HTMLElement>('.field-row input[aria-invalid]')?.focus());
    if (isPending || text === null || Object.values(errors).some(Boolean)) return;
    setPending(true);
    setFailure(null);
    try {
      const definition = await define();
      if (definition && (await vault.open()))
        await beginImport(
          ticket,
          { ...columns, reading, text, name, description: '', labels: [] },
          formAnswers(definition, source),
        );
    } catch (error) {
      setFailure(failureOf(error));
    }
    setPending(false);
  };
  return (
    <>
      {card}
      <Card label={t('forms.fill')} className="quick-start">
        <Form className="stack loose" onSubmit={() => void start()}>
          {source.readingChoice}
          <ColumnFields
            view={view}
            columns={columns}
            errors={shown}
            onChange={(changed) => setChosen({ ...chosen, ...changed })}
          />
          {view.source.notes.length > 0 && <Note tone="caution">{view.source.notes.map(noteWords).join(' ')}</Note>}
          <div className="field-pair">
            <TextField
              label={t('trial.quick.name')}
              value={name}
              maxLength={300}
              onChange={setTypedName}
              error={shown.name}
            />
          </div>
          {vault.fields}
          <SourceRefused failure={failure} />
          <div className="quick-start-foot">
            <Button variant="primary" type="submit" isPending={isPending}>
              {t('forms.fill')}
            </Button>
            <p className="t2 sm">{t('trial.quick.promise')}</p>
          </div>
        </Form>
      </Card>
    </>
  );
}
