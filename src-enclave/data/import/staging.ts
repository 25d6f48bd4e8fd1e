// The staging file, which holds a source's rows until the data steward has decided how to import them. It keeps only the columns in use,
// the person ID as a keyed hash, the year of the date, and the positions of identifiers. The file is encrypted and can be read repeatedly,
// so the source is read only once.

import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { jsonLinesOf } from '../../common/base/json.ts';
import { redcapPlaceSchema } from '../../common/schemas/datasets/redcap-keys.ts';
import { createSealed, readSealed, type SealedWriter } from '../../security/storage/sealed-stream.ts';
import { identifierClasses, type Finding } from '../identifiers/identifier-class.ts';

const classSchema = z.enum(identifierClasses);
/** A packed finding: its class, start, end and detector. */
const findingSchema = z.tuple([classSchema, z.int(), z.int(), z.string()]);
const findingsSchema = z.array(findingSchema);

const stagedRowSchema = z.strictObject({
  /** The row's number in the source, counted from 0. */
  row: z.int().nonnegative(),
  /** The user's own record ID, as it is written in the source. */
  id: z.string().optional(),
  place: redcapPlaceSchema.optional(),
  /** The keyed hash of a FHIR resource's reference, and the recency of this version of it. */
  resource: z.string().optional(),
  recency: z.number().optional(),
  first: z.string(),
  second: z.string().nullable(),
  outcome: z.string(),
  /** The labels or form fields about which the row says nothing. */
  unknown: z.array(z.string()).optional(),
  person: z.string().nullable(),
  stored: z.string().optional(),
  /** The patient ID as the source writes it, and the IDs that the source links to it. Neither is stored in the dataset. */
  patientId: z.string().optional(),
  linkedIds: z.array(z.string()).readonly().optional(),
  year: z.int().nullable(),
  group: z.string().nullable(),
  /** The identifiers detected in the row's text (`first`), its second text (`second`) and its label or target (`outcome`). */
  findings: z.tuple([findingsSchema, findingsSchema, findingsSchema]),
});
export type StagedRow = z.infer<typeof stagedRowSchema>;

export const textOf = ({ first, second, outcome }: StagedRow, field: number): string =>
  [first, second ?? '', outcome][field] ?? '';

/**
 * Returns a keyed hash that identifies a field's text without revealing it. The key is the vault's 'findings' subkey, without which nobody
 * can test guessed texts against the hash.
 */
export const textHash = (secret: Uint8Array, row: StagedRow, field: number): string =>
  createHmac('sha256', secret).update(textOf(row, field)).digest('hex').slice(0, 12);

export type Staged = { readonly path: string; readonly key: Uint8Array };

export function packFindings(findings: readonly Finding[]): StagedRow['findings'][0] {
  return findings.map((finding) => [finding.class, finding.start, finding.end, finding.detector]);
}

export function unpackFindings(packed: StagedRow['findings'][0]): readonly Finding[] {
  return packed.map(([identifierClass, start, end, detector]) => ({
    class: identifierClass,
    start,
    end,
    detector,
    confidence: 1,
  }));
}

const bufferedBytes = 262_144;

export class SealedLines {
  readonly #writer: SealedWriter;
  #waiting: string[] = [];
  #characters = 0;

  constructor(writer: SealedWriter) {
    this.#writer = writer;
  }

  static async create(path: string, key: Uint8Array): Promise<SealedLines> {
    return new SealedLines(await createSealed(path, key));
  }

  async add(line: string): Promise<void> {
    this.#waiting.push(line, '\n');
    this.#characters += line.length;
    if (this.#characters >= bufferedBytes) await this.#flush();
  }

  async finish(): ReturnType<SealedWriter['finish']> {
    await this.#flush();
    return await this.#writer.finish();
  }

  async discard(): Promise<void> {
    await this.#writer.discard();
  }

  async #flush(): Promise<void> {
    const text = this.#waiting.join('');
    this.#waiting = [];
    this.#characters = 0;
    if (text !== '') await this.#writer.write(Buffer.from(text, 'utf8'));
  }
}

/**
 * Reads the staged rows in order.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function* readStaging(path: string, key: Uint8Array): AsyncGenerator<StagedRow, void, undefined> {
  for await (const lines of jsonLinesOf(readSealed(path, key)))
    for (const line of lines) yield stagedRowSchema.parse(line);
}
