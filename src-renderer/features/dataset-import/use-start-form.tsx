// The fields and the submission that the quick start and "Fill a form" share: the columns, the user's name and the passphrase.

import { useState } from 'react';
import { importerOf, type FailureRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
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
import { SourceRefused } from './source-choosing.tsx';
import { ColumnFields, columnsOf, type Columns } from './start-columns.tsx';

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
