// Lists the known reader bugs that may affect a stored dataset, based on its reader version and source format. Signed rows are never
// changed and the source is not kept, so only a new import can fix them.

import type { DatasetCard } from '../protocol/datasets/dataset.ts';
import type { Catalogue } from '../protocol/words/en/index.ts';
import { type DataNote, noteOf } from '../protocol/words/note-words.ts';
import type { SourceKind } from '../protocol/datasets/source-kinds.ts';

type Fault = {
  readonly code: keyof Catalogue['notes'];
  /** The first `readersVersion` that does not have this bug. */
  readonly fixedInVersion: number;
  readonly kinds: readonly SourceKind[];
};

const tables = ['csv', 'json-lines', 'parquet', 'workbook', 'omop', 'table-folder'] as const;

const faults: readonly Fault[] = [
  { code: 'misread-documents', fixedInVersion: 2, kinds: ['text-folder', 'fhir-ndjson'] },
  { code: 'misread-attachments', fixedInVersion: 2, kinds: ['fhir-ndjson'] },
  { code: 'misread-hidden-rows', fixedInVersion: 2, kinds: ['workbook', 'table-folder'] },
  { code: 'misread-cells', fixedInVersion: 2, kinds: ['workbook', 'table-folder'] },
  { code: 'misread-numbers', fixedInVersion: 2, kinds: ['json-lines', 'parquet', 'table-folder'] },
  { code: 'misread-markup', fixedInVersion: 2, kinds: [...tables, 'text-folder', 'fhir-ndjson'] },
  { code: 'misread-exports', fixedInVersion: 2, kinds: tables },
];

/** Returns a note for each known bug that may affect the dataset, or an empty list. */
export function misreadingsOf({ source }: Pick<DatasetCard, 'source'>): DataNote[] {
  const { kind, readers = 1 } = source;
  return faults
    .filter(({ fixedInVersion, kinds }) => readers < fixedInVersion && kinds.some((one) => one === kind))
    .map(({ code }) => noteOf(code));
}

/** Returns a single warning for anyone who trains or tests on an affected dataset, or an empty list. */
export function misreadWarning(card: Pick<DatasetCard, 'source' | 'dataset'>): readonly DataNote[] {
  return misreadingsOf(card).length === 0 ? [] : [noteOf('misread', { dataset: card.dataset })];
}
