// How much the identifiers check masks of what is marked in public sets, which are read by path and never come with the project. A
// line of a set is {"text", "part", "spans": [{"start", "end", "label"}]}, with the labels of its authors.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import { findIdentifiers } from '../../src-enclave/data/identifiers/find-identifiers.ts';
import { identifierCheckVersion } from '../../src-enclave/data/identifiers/identifier-class.ts';
import type { Recall } from '../../src-enclave/common/schemas/datasets/import-view.ts';

const rowSchema = z.object({
  text: z.string(),
  part: z.string().optional(),
  spans: z.array(z.object({ start: z.int(), end: z.int(), label: z.string() })),
});
type Row = z.infer<typeof rowSchema>;

/** Of each set, the texts that nobody looked at while the check was written. */
const sets: Readonly<Record<Recall['sets'][number]['set'], (row: Row, line: number) => boolean>> = {
  meddocan: ({ part }) => part === 'validation',
  'asq-phi': (_row, line) => line % 2 === 1,
};

/** The first that fits. What none fits Safe Harbor lets stand: countries, sex, professions, words for relatives. */
const kinds = [
  ['patients', /^(?:NOMBRE_SUJETO_ASISTENCIA|NAME)$/],
  ['staff', /^NOMBRE_PERSONAL_SANITARIO$/],
  ['places', /^(?:CALLE|TERRITORIO|GEOGRAPHIC_LOCATION)$/],
  ['institutions', /^(?:HOSPITAL|INSTITUCION|CENTRO_SALUD)$/],
  ['dates', /^(?:FECHAS|DATE)$/],
  ['contact', /^(?:CORREO_ELECTRONICO|NUMERO_(?:TELEFONO|FAX)|(?:PHONE|FAX)_NUMBER|(?:EMAIL|IP)_ADDRESS)$/],
  ['licences', /^ID_.*_PERSONAL_SANITARIO$/],
  ['ids', /^(?:ID_.*|.*_NUMBER|UNIQUE_IDENTIFIER)$/],
  ['ages', /^EDAD_SUJETO_ASISTENCIA$/],
] as const;
type Kind = (typeof kinds)[number][0];

const withoutDay =
  /^(?!\d{1,2}\s*[-–/.])\P{L}*(?:(?:el|del?|los|en|años?|verano|invierno|otoño|primavera|finales|principios|mediados|y|al?)\s*|(?:19|20)\d\d|[-–/\s])+$|^(?:last|this|next) (?:week|month|year)$/iu;

/** Null also for a year alone, an age under 90, and an id without a figure. */
function kindOf(label: string, words: string): Kind | null {
  const kind = kinds.find(([, pattern]) => pattern.test(label))?.[0] ?? null;
  if (kind === 'ages')
    return Number(/\d+/.exec(words)?.[0]) >= 90 && !/d[ií]as|meses|semanas/.test(words) ? kind : null;
  return (kind === 'dates' && withoutDay.test(words)) || (kind === 'ids' && !/\d/.test(words)) ? null : kind;
}

/** Titles, joining words, labels and words for "street" name nobody. */
const harmless =
  /(?<![\p{L}\p{N}])(?:Mrs?|Ms|Dra?|Prof|med|MD|del?|las?|los|el|y|of|the|at|in|calle|c|av|avda?|avenida|paseo|plaza|ctra|carretera|s\/n|n[º°o]?|año|mes|MRN|ID|patient|case|nhc|cipa)(?![\p{L}\p{N}])/giu;

function isWhole(kind: Kind, left: string): boolean {
  const stays = kind === 'dates' ? /\b(?:19|20)\d\d\b|[ºª]/g : kind === 'ages' ? /\p{L}/gu : /[ºª]/g;
  return !/[\p{L}\p{N}]/u.test(left.replaceAll(harmless, ' ').replaceAll(stays, ' '));
}

function scoreRows(rows: readonly Row[]) {
  const byKind: Partial<Record<Kind, { marked: number; masked: number }>> = {};
  const sums = { texts: rows.length, marked: 0, masked: 0, textsWithPatient: 0, otherWords: 0, otherMasked: 0 };
  for (const { text, spans } of rows) {
    const cover = (all: readonly { start: number; end: number }[]): Uint8Array =>
      all.reduce((units, { start, end }) => units.fill(1, start, end), new Uint8Array(text.length));
    const [found, marked] = [cover(findIdentifiers(text, { year: 2026 })), cover(spans)];
    let hasPatient = false;
    for (const { start, end, label } of spans) {
      const words = text.slice(start, end);
      const kind = kindOf(label, words);
      if (kind === null) continue;
      const isTouched = found.subarray(start, end).includes(1);
      const left = words.replaceAll(/./gs, (unit, at: number) => (found[start + at] === 1 ? ' ' : unit));
      for (const sum of [sums, (byKind[kind] ??= { marked: 0, masked: 0 })]) {
        sum.marked++;
        if (isTouched && isWhole(kind, left)) sum.masked++;
      }
      hasPatient ||= !isTouched && (kind === 'patients' || kind === 'ids');
    }
    if (hasPatient) sums.textsWithPatient++;
    for (const { 0: word, index } of text.matchAll(/[\p{L}\p{N}]+/gu)) {
      if (marked.subarray(index, index + word.length).includes(1)) continue;
      sums.otherWords++;
      if (found.subarray(index, index + word.length).includes(1)) sums.otherMasked++;
    }
  }
  return { sums, byKind };
}

/** `shown` is what the app shows beside every result: assets/identifiers/recall.json. */
export function scoreSets(folder: string) {
  const scores = (['meddocan', 'asq-phi'] as const).map((set) => {
    const lines = readFileSync(join(folder, `${set}.jsonl`), 'utf8')
      .trimEnd()
      .split('\n');
    return { set, ...scoreRows(lines.map((line) => rowSchema.parse(JSON.parse(line))).filter(sets[set])) };
  });
  const shown: Recall = { version: identifierCheckVersion, sets: scores.map(({ set, sums }) => ({ set, ...sums })) };
  return { scores, shown };
}
