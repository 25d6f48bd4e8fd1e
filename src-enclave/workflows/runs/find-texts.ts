// Implements `cloister find`, which ranks a file's texts by a description of a finding, without any label. The texts are screened and
// redacted as for training, and are ranked by the model that training would start from.

import { expectDefined } from '../../common/base/expect.ts';
import { chunksOf } from '../../common/base/parallel/in-parallel.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';
import { isMatch, phrasesOf } from '../../common/notes/keyword-search.ts';
import { notesModel } from '../../common/options/built-in-models.ts';
import type { FindOptions } from '../../common/options/run-options.ts';
import { maxDescriptionLength, type MatchStatus, type SearchSummary } from '../../common/schemas/datasets/labelling.ts';
import { fitDescribedModel } from './labelling/described-model.ts';
import { Description } from './labelling/description.ts';
import { openTextReader } from './labelling/text-reader.ts';
import type { FileControls } from './plain-file.ts';
import { programFormatOf, saveWholeTable, writeLines } from './predict/whole-table.ts';
import { defaultRedaction, redactedRows } from './redacted-rows.ts';

/** `row` counts from 1. `passage` is patient data, and is empty if nothing in the text resembles the description. */
export type FoundText = {
  readonly row: number;
  readonly id: string | null;
  readonly isFound: boolean;
  readonly status: MatchStatus | null;
  readonly phrase: string | null;
  readonly passage: string;
};

type Found = { readonly ranked: readonly FoundText[]; readonly summary: SearchSummary; readonly notes: DataNote[] };
type Machine = Parameters<typeof openTextReader>[0];

const textsAtOnce = 32;

async function rank(text: string, options: FindOptions, machine: Machine, controls: FileControls): Promise<Found> {
  const [description, notes] = [new Description(text), [] as DataNote[]];
  const reader = await openTextReader(machine, notesModel);
  try {
    description.setHead(await reader.describe(text));
    const { oddsOf } = await fitDescribedModel(expectDefined(description.start ?? undefined, 'start'), []);
    const rows = redactedRows(
      { ...options, pair: null },
      options.keepIdentifiers ? null : defaultRedaction,
      controls,
      notes,
    );
    const all: { readonly odds: number; readonly found: FoundText }[] = [];
    for await (const batch of chunksOf(rows, () => textsAtOnce)) {
      const texts = await reader.read(batch, controls.signal);
      for (const [at, { row, id, first }] of batch.entries()) {
        const read = expectDefined(texts[at], 'text');
        const [mention, evidence] = [description.search(read.source), description.evidenceIn(read)];
        const { status = null, phrase = null, start = 0, end = 0 } = evidence ?? {};
        // A slice would keep the whole text in memory.
        const passage = structuredClone(first.slice(start, end));
        const isFound = mention !== undefined && isMatch(mention);
        all.push({ odds: oddsOf(read), found: { row: row + 1, id, isFound, status, phrase, passage } });
      }
    }
    all.sort((a, b) => Number(b.found.isFound) - Number(a.found.isFound) || b.odds - a.odds);
    return { ranked: all.map(({ found }) => found), summary: description.summary, notes };
  } finally {
    await reader.dispose();
  }
}

/** @throws Failure option-invalid, identifiers-refused, vault-locked, run-exists, cancelled, and those of reading the file. */
export async function findTexts(
  text: string,
  options: FindOptions,
  machine: Machine,
  controls: FileControls,
): Promise<Found> {
  if (phrasesOf(text).length === 0 || text.length > maxDescriptionLength)
    throw failureFor('option-invalid', 'descriptionLength', { limit: maxDescriptionLength });
  const { out, overwrite, id: idColumn } = options;
  if (out === null) return await rank(text, options, machine, controls);
  const format = programFormatOf(out);
  return await saveWholeTable({ path: out, overwrites: overwrite }, async (working) => {
    const found = await rank(text, options, machine, controls);
    const heads = ['rank', 'row', ...(idColumn === null ? [] : ['id']), 'found', 'status', 'phrase', 'passage'];
    const lines = found.ranked.map(({ row, id, isFound, status, phrase, passage }, at) => [
      at + 1,
      row,
      ...(id === null ? [] : [id]),
      isFound ? 'yes' : 'no',
      status ?? '',
      phrase ?? '',
      passage,
    ]);
    return { ...found, file: await writeLines(working, format, [heads, ...lines]) };
  });
}
