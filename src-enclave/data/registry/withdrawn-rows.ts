// Finds the rows of a plain file whose patients have refused according to this computer's register. A patient is identified by the same ID
// together with one of the same letters, or by the kind of ID that the user states. The same ID alone only raises a question.

import { basename } from 'node:path';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { OpenQuestion } from '../../common/schemas/datasets/file-questions.ts';
import type { Masking } from '../../common/schemas/datasets/masking.ts';
import { shortHash } from '../../security/storage/person-key.ts';
import { cellIn } from '../readers/column-names.ts';
import { identifiersToRedact } from '../readers/own-identifiers.ts';
import type { NumberedRecord } from '../readers/source-types.ts';
import { gateOfKind } from './consent/id-kinds.ts';
import { Register } from './consent/register.ts';
import { RowGate } from './consent/row-gate.ts';
import { rowsWithIds, type CheckedFile } from './file-ids.ts';
import { SpellingHashes } from './key-spellings.ts';
import type { KnownRefusals } from './known-refusals.ts';
import { textMark } from './row-marks.ts';
import { isDistinctive } from './same-letter.ts';

/** An ID of the file under which somebody has refused. */
type Match = {
  readonly hashes: readonly number[];
  readonly idKinds: ReadonlySet<string>;
  readonly rows: number[];
  hasSameLetter: boolean;
};

type KindGate = { readonly idKind: string; readonly gate: RowGate };

/** Returns a gate for each dataset, and for each kind of ID, because a refusal may name a kind that no dataset has yet. */
function gatesOf({ register: items, imports }: KnownRefusals, nowMs: number): KindGate[] {
  const register = new Register(items);
  const ofDatasets = [...new Set(imports.map(({ dataset }) => dataset))].map((dataset) => ({
    idKind: register.idKindOf(dataset),
    gate: new RowGate(register, dataset, nowMs),
  }));
  const ofKinds = register.idKinds.map((idKind) => ({ idKind, gate: gateOfKind(register, idKind, nowMs) }));
  return [...ofDatasets, ...ofKinds];
}

/** Returns a function that looks up an ID under all its spellings. It returns null if nobody has refused under any of them. */
function matcherFor({ personKey }: KnownRefusals, gates: readonly KindGate[]): (id: string) => Match | null {
  const spellings = new SpellingHashes({ subkey: () => Buffer.from(personKey, 'hex') });
  return (id) => {
    // Other leading zeros may denote another patient, whose consent must not count.
    const readings = [spellings.same(id).map(shortHash), ...spellings.padded(id).map((hash) => [shortHash(hash)])];
    const refusals = gates.flatMap(({ idKind, gate }) =>
      readings
        .filter((hashes) => gate.statusUnder(hashes) === 'refused')
        .map((hashes) => ({ idKind, hashes: gate.linkedWith(hashes) })),
    );
    if (refusals.length === 0) return null;
    const idKinds = new Set(refusals.map(({ idKind }) => idKind));
    return { hashes: [...new Set(refusals.flatMap(({ hashes }) => hashes))], idKinds, rows: [], hasSameLetter: false };
  };
}

/** Returns a function that gives the marks that a record's text has in a dataset with this redaction, or without any. */
async function markerFor({ text, pair }: CheckedFile) {
  const { editedAs } = await import('../identifiers/default-redaction.ts');
  return ({ fields, identifiers }: NumberedRecord, id: string, masking: Masking | null): number[] => {
    const own = identifiersToRedact(identifiers, [text, pair], id);
    const markOf = (edit: (written: string) => string): number => {
      const textIn = (column: string): string => edit(cellIn(fields, column)?.trim() ?? '');
      return textMark({ first: textIn(text), second: pair === null ? null : textIn(pair) });
    };
    const redacted = masking === null ? [] : [markOf((written) => editedAs(masking, written, own).text)];
    return [markOf((written) => written), ...redacted];
  };
}

/** Returns a function that tests whether a record, redacted as an import did it, is a stored letter of the matched patient. */
async function letterTestFor({ imports }: KnownRefusals, file: CheckedFile) {
  const marksOf = await markerFor(file);
  const stored = imports.map(({ masking, letters }) => ({
    masking,
    letters: Map.groupBy(letters, ([person]) => person),
  }));
  return (record: NumberedRecord, id: string, { hashes }: Match): boolean =>
    stored.some(({ masking, letters }) => {
      const marks = hashes.flatMap((hash) => letters.get(hash) ?? []).map(([, mark]) => mark);
      return marks.length > 0 && marksOf(record, id, masking).some((mark) => marks.includes(mark));
    });
}

/** For a file without patient IDs, returns the numbers of the rows that are stored letters of patients who have refused. */
export async function withdrawnLetters(file: CheckedFile, { imports }: KnownRefusals): Promise<number[]> {
  const withLetters = imports.filter(({ letters }) => letters.length > 0);
  // Each text is redacted once for all datasets that were redacted alike.
  const stored = [...Map.groupBy(withLetters, ({ masking }) => JSON.stringify(masking)).values()].map((alike) => ({
    masking: alike[0]?.masking ?? null,
    marks: new Set(alike.flatMap(({ letters }) => letters.map(([, mark]) => mark))),
  }));
  if (stored.length === 0) return [];
  const marksOf = await markerFor(file);
  const rows: number[] = [];
  for await (const record of file.records({ skips: file.isRefused, listsIdentifiers: true })) {
    if (!isDistinctive(cellIn(record.fields, file.text) ?? '')) continue;
    if (stored.some(({ masking, marks }) => marksOf(record, '', masking).some((mark) => marks.has(mark))))
      rows.push(record.row);
  }
  return rows;
}

/** @throws Failure option-invalid for an unknown kind, because a typing error would let the patients in. */
function statedKind({ idKind }: CheckedFile, gates: readonly KindGate[]): string | null {
  const idKinds = [...new Set(['own', ...gates.map((one) => one.idKind)])];
  if (idKind === null || idKinds.includes(idKind)) return idKind;
  throw failureFor('option-invalid', 'unknownIdKind', { idKind, idKinds: idKinds.join(', ') });
}

/**
 * Returns the numbers of the rows to leave out, besides those that the file's own decisions forbid.
 * @throws Failure option-invalid if the user must state the kind of ID, and those of reading the file.
 */
export async function withdrawnRows(file: CheckedFile, known: KnownRefusals, nowMs: number): Promise<number[]> {
  const gates = gatesOf(known, nowMs);
  const stated = statedKind(file, gates);
  const matchOf = matcherFor(known, gates);
  const isStoredLetter = await letterTestFor(known, file);
  const matches = new Map<string, Match | null>();
  for await (const { record, ids } of rowsWithIds(file))
    for (const { column, id } of ids) {
      const key = JSON.stringify([column, id]);
      if (!matches.has(key)) matches.set(key, matchOf(id));
      const match = matches.get(key);
      if (!match) continue;
      match.rows.push(record.row);
      match.hasSameLetter ||= isStoredLetter(record, id, match);
    }
  const all = [...matches.values()].filter((match) => match !== null);
  const identified = all.filter(({ hasSameLetter, idKinds }) => hasSameLetter || idKinds.has(stated ?? ''));
  const withdrawn = new Set(identified.flatMap(({ rows }) => rows));
  const open = stated === null ? all.filter(({ rows }) => rows.some((row) => !withdrawn.has(row))) : [];
  if (open.length === 0) return [...withdrawn].toSorted((a, b) => a - b);
  const idKinds = [...new Set(open.flatMap((match) => [...match.idKinds]))];
  const found = { name: basename(file.path), patients: open.length, idKinds: idKinds.join(', ') };
  throw new OpenQuestion({ kind: 'id-kind', idKinds }, failureMessage('idsMatchRefusals', found));
}
