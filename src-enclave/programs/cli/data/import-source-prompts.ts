// Asks on the terminal how a source should be read: its encoding, its delimiter, a workbook's hidden sheets and rows, and
// the column that joins a table to a folder of documents.

import { Failure } from '../../../common/base/failure.ts';
import { hasHiddenRows } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { encodingNames, encodings } from '../../../common/schemas/datasets/source-kinds.ts';
import { describeFirstRows, describeSource } from './import-messages.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';
import type { ImportSession } from './import-session.ts';

/**
 * Shows the first three rows before the import's steps begin, so that the user can spot and correct a wrong encoding, delimiter or sheet.
 */
export async function checkSource(begun: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const { imports } = session.data;
  let view = await askHiddenSheets(begun, session, prompter);
  if (view.facts.source?.join?.isOpen) view = await askJoin(view, session, prompter);
  for (;;) {
    view = await askHiddenRows(view, session, prompter);
    session.say(describeFirstRows(await imports.firstRows(view.id)));
    const { source } = view.facts;
    const hasText = source !== null && source.encoding !== null;
    const answer = await prompter.select(
      'Do the characters and columns look correct?',
      [
        { value: 'yes', name: 'yes' },
        ...(hasText ? [{ value: 'encoding', name: 'no, some characters are garbled: choose another encoding' }] : []),
        ...(source?.kind === 'csv'
          ? [{ value: 'delimiter', name: 'no, the columns are wrong: choose another delimiter' }]
          : []),
        ...(source?.kind === 'workbook' ? [{ value: 'sheet', name: 'no, choose another sheet' }] : []),
        ...((source?.join?.columns.length ?? 0) > 0
          ? [{ value: 'join', name: 'no, the labels belong to other documents: choose the column with the file names' }]
          : []),
      ],
      'yes',
    );
    if (answer === 'yes') return view;
    const changed =
      answer === 'join'
        ? await selectJoin(view, prompter)
        : await askForm(answer, source?.encoding ?? undefined, prompter);
    try {
      view = await imports.answer(view.id, 'source', { ...view.answers.source, ...changed }, session.signal);
      session.say(describeSource(view));
    } catch (error) {
      // The source cannot be read with this setting, so show the error and ask again.
      if (!(error instanceof Failure) || error.code === 'cancelled') throw error;
      session.say([error.message]);
    }
  }
}

async function selectJoin({ facts }: ImportView, prompter: Prompter): Promise<object> {
  const { columns = [], chosen = null } = facts.source?.join ?? {};
  const choices = columns.map(({ table, column, documents }, place) => ({
    value: String(place),
    name: printable(`${column} in ${table} (documents named: ${documents})`),
  }));
  const none = chosen === null ? [{ value: 'none', name: 'none of these' }] : [];
  const picked =
    columns[Number(await prompter.select('Which column names the documents?', [...choices, ...none], undefined))];
  return { fileTable: picked?.table, fileColumn: picked?.column ?? null };
}

async function askJoin(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const source = { ...view.answers.source, ...(await selectJoin(view, prompter)) };
  return await session.data.imports.answer(view.id, 'source', source, session.signal);
}

async function askHiddenSheets(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const { sheets = [], notes = [] } = view.facts.source ?? {};
  const hidden = notes.find(({ code }) => code === 'hidden-sheets');
  if (hidden === undefined || view.answers.source?.sheet !== null) return view;
  const choices = sheets.map((name) => ({ value: name, name }));
  const sheet = await prompter.select(
    `Which sheet should be imported? Hidden sheets: ${hidden.args['sheets']}`,
    choices,
    sheets[0],
  );
  if (sheet === sheets[0]) return view;
  return await session.data.imports.answer(view.id, 'source', { ...view.answers.source, sheet }, session.signal);
}

/** Asks once what to do with hidden rows, as soon as any are found: either at the start of the sheet or after all of it has been read. */
export async function askHiddenRows(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  if (!hasHiddenRows(view.facts) || view.answers.source?.hiddenRows !== undefined) return view;
  const hiddenRows = await prompter.select(
    'Some rows of the sheet are hidden or filtered out. Should they be imported?',
    [
      { value: 'leave-out', name: 'no, import only the visible rows' },
      { value: 'read', name: 'yes, import the hidden rows too' },
    ],
    'leave-out',
  );
  return await session.data.imports.answer(view.id, 'source', { ...view.answers.source, hiddenRows }, session.signal);
}

async function askForm(what: string, encoding: string | undefined, prompter: Prompter): Promise<object> {
  if (what === 'sheet')
    return { sheet: await prompter.input('Sheet name, or “all” for all sheets with the same columns') };
  if (what === 'encoding') {
    const choices = encodings.map((value) => ({ value, name: encodingNames[value] }));
    return { encoding: await prompter.select('Encoding', choices, encoding) };
  }
  const delimiter = await prompter.select('Column delimiter', [
    { value: ',', name: 'commas' },
    { value: ';', name: 'semicolons' },
    { value: '\t', name: 'tabs' },
    { value: '|', name: 'vertical bars' },
  ]);
  return { delimiter };
}
