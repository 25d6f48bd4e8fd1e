// Lets the user define the form of a structured extraction in the editor or with a schema file. Its fields' columns become the label columns.

import { useEffect, useRef, useState, type ReactElement } from 'react';
import { hasFields, type SchemaFile } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { draftsOf, editedName, fieldProblems, newField, schemaOf, type FieldDraft } from '../forms/field-drafts.ts';
import { FieldEditor } from '../forms/field-editor.tsx';
import { FormFields } from '../forms/form-fields.tsx';
import { SchemaButton } from '../forms/schema-pick.tsx';
import type { PageProps } from './page-props.ts';
import { useNoteMessages } from './problem-messages.ts';
import { withSchema } from './schema-answer.ts';

type SchemaCardProps = Pick<PageProps, 'view' | 'forms' | 'change' | 'whileSaving'>;

export function SchemaCard({ view, forms, change, whileSaving }: SchemaCardProps): ReactElement | null {
  const { t } = useTexts();
  const noteWords = useNoteMessages();
  const [error, setError] = useState<string>();
  const newest = useRef(forms.fields);
  useEffect(() => {
    newest.current = forms.fields;
  }, [forms.fields]);
  const { schema, ...fields } = forms.fields;
  const file = typeof schema === 'object' ? schema : null;
  const usedAs = (...uses: string[]): string[] =>
    Object.entries(fields.columns).flatMap(([name, use]) => (uses.includes(use) ? name : []));
  const [columns, others] = [usedAs('answer'), usedAs('text', 'person')];
  const { answer: read } = useCallResult(
    async () => file && (await api.models.readForm({ schema: file, columns, others, confirmed: columns })),
    JSON.stringify([file, columns, others]),
  );
  if (!hasFields(forms.task.task)) return null;
  const startBlank = (): void => {
    const kept = Object.entries(fields.columns).filter(([, use]) => use !== 'answer');
    change({ fields: { ...forms.fields, columns: Object.fromEntries(kept) } });
  };
  const save = async (given: typeof forms.fields): Promise<readonly string[]> =>
    (await api.imports.answer({ id: view.id, answers: { fields: given } })).schemaColumns ?? [];
  const take = async (picked: NonNullable<typeof schema>): Promise<void> => {
    try {
      const atPick = fields.columns;
      change({ fields: await withSchema({ schema: picked, atPick, newest: () => newest.current, save }) });
      setError(undefined);
    } catch (refusal) {
      setError(`${t('forms.schemaRefused')} ${detailOf(failureOf(refusal))}`);
    }
  };
  const onPick = (picked: SchemaFile): void => void whileSaving(take(picked));
  const isEdited = file?.name === editedName;
  return (
    <Card title={t('forms.schema')} help={isEdited ? undefined : (file?.name ?? t('forms.schemaOptional'))}>
      <div className="stack">
        {read && <FormFields form={read.form} />}
        <div className="row wrap">
          <DefineFields defined={isEdited && read ? draftsOf(read.form) : null} others={others} onPick={onPick} />
          <SchemaButton onPick={onPick} onRefuse={setError} />
          {file && <Button onPress={() => change({ fields })}>{t('forms.removeSchema')}</Button>}
        </div>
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
        {file && columns.length === 0 && <Note>{t('forms.noColumns')}</Note>}
        {read && columns.length > 0 && read.columns.length < read.form.fields.length && (
          <Note
            tone="caution"
            action={
              <Button size="sm" onPress={startBlank}>
                {t('forms.startBlank')}
              </Button>
            }
          >
            {t('forms.someColumns')}
          </Note>
        )}
      </div>
    </Card>
  );
}

type DefineFieldsProps = {
  readonly defined: readonly FieldDraft[] | null;
  readonly others: readonly string[];
  readonly onPick: (schema: SchemaFile) => void;
};

/** A button with its dialog, which keeps what was typed when it is closed. */
function DefineFields({ defined, others, onPick }: DefineFieldsProps): ReactElement {
  const { t } = useTexts();
  const [state, setState] = useState<'closed' | 'open' | 'checked'>('closed');
  const [typed, setTyped] = useState<typeof defined>(null);
  const drafts = typed ?? defined ?? [newField];
  const problems = fieldProblems(drafts, others);
  const apply = (): void => {
    if (problems.some(Boolean)) return setState('checked');
    setState('closed');
    onPick(schemaOf(drafts));
  };
  return (
    <>
      <Button icon="edit" onPress={() => setState('open')}>
        {t('forms.editor.open')}
      </Button>
      <Dialog
        isOpen={state !== 'closed'}
        size="lg"
        title={t('forms.fields')}
        onClose={() => setState('closed')}
        actions={
          <Button variant="primary" onPress={apply}>
            {t('forms.editor.apply')}
          </Button>
        }
      >
        <FieldEditor drafts={drafts} problems={state === 'checked' ? problems : []} onChange={setTyped} />
      </Dialog>
    </>
  );
}
