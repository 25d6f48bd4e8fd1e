// Stores an import in progress: its answers and facts in one encrypted file, and its staged rows in another. The draft is saved after every
// answer, so no input is lost if the process ends.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { sha256OfJson } from '../../common/base/digest.ts';
import { asFailure, type Failure, whileDoing } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { moveInto } from '../../common/base/move.ts';
import { importFactsSchema } from '../../common/schemas/datasets/import-facts.ts';
import { importFormsSchema, type ImportForms } from '../../common/schemas/datasets/import-forms.ts';
import { importAnswersSchema } from '../../common/schemas/datasets/import-steps.ts';
import { importIdSchema } from '../../common/schemas/datasets/import-view.ts';
import { runIdSchema } from '../../common/schemas/results/run-record.ts';
import { readSealedFile, writeSealedFile } from '../../security/storage/sealed-file.ts';
import type { Staged } from '../import/staging.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { exportRevisionsSchema } from './additions/export-revisions.ts';
import { type PendingConsent, pendingConsentSchema } from './consent-sources/pending-schema.ts';
import { pendingOfEarlierDraft } from '../../migrations/import-draft.ts';

const draftSchema = z.strictObject({
  schema: z.literal(1),
  id: importIdSchema,
  /** The path of the source file. It never leaves the enclave. */
  path: z.string(),
  fileName: z.string(),
  createdAtMs: z.number(),
  answers: importAnswersSchema,
  facts: importFactsSchema,
  /** The hash of the answers with which the staged rows were read. Null if no rows are staged. */
  stagedBy: z.string().nullable(),
  /** The hash of the answers from which the split was computed. Null if there is no split yet. */
  splitBy: z.string().nullable(),
  /**
   * The creation time of the dataset card, set when registration begins. It identifies the card if the program ends before this draft is
   * removed.
   */
  signedAtMs: z.number().optional(),
  /** What a staged FHIR export says about earlier letters, and the `statesMark` with which it was read. */
  revisions: exportRevisionsSchema.extend({ mark: z.string() }).optional(),
  trial: runIdSchema.optional(),
});
export type Draft = z.infer<typeof draftSchema>;

export class ImportDrafts {
  readonly #folder: string;
  readonly #key: Uint8Array;

  constructor(vault: Pick<Vault, 'draftsFolder' | 'subkey'>) {
    this.#folder = vault.draftsFolder;
    this.#key = vault.subkey('drafts');
  }

  get key(): Uint8Array {
    return this.#key;
  }

  stagingPath(id: string): string {
    return join(this.#folder, importIdSchema.parse(id), 'staged');
  }

  /** @throws Failure option-invalid if the source has not been read. */
  staged(draft: Draft): Staged {
    if (draft.stagedBy === null) throw failureFor('option-invalid', 'notReadYet');
    return { path: this.stagingPath(draft.id), key: this.#key };
  }

  sourcePath(id: string, path: string): string {
    return join(this.#folder, importIdSchema.parse(id), 'source', basename(path));
  }

  /**
   * Moves the source file into the import's folder.
   * @throws Failure disk-full, no-permission. The source then stays where it was.
   */
  async takeSource(id: string, path: string): Promise<void> {
    try {
      await moveInto(dirname(this.sourcePath(id, path)), path);
    } catch (error) {
      await this.remove(id);
      throw asFailure(error, 'storing the file', 'try again');
    }
  }

  /** Moves an uploaded table of labels into the import's folder, and returns its new path. @throws Failure disk-full, no-permission. */
  async takeTable(id: string, path: string): Promise<string> {
    const folder = join(this.#folder, importIdSchema.parse(id), 'table');
    await whileDoing('storing the file', moveInto(folder, path), 'try again');
    return join(folder, basename(path));
  }

  newId(): string {
    return `import-${randomBytes(6).toString('hex')}`;
  }

  async write(draft: Draft): Promise<void> {
    const folder = join(this.#folder, draft.id);
    await whileDoing('saving the import', mkdir(folder, { recursive: true, mode: 0o700 }), 'try again');
    await writeSealedFile(join(folder, 'draft'), this.#key, Buffer.from(JSON.stringify(draft), 'utf8'));
  }

  /** @throws Failure import-missing, dataset-damaged. */
  async read(id: string): Promise<Draft> {
    const isId = importIdSchema.safeParse(id).success;
    const bytes = isId ? await readSealedFile(join(this.#folder, id, 'draft'), this.#key) : null;
    if (bytes === null) throw missing();
    return draftSchema.parse(parseJsonBytes(bytes));
  }

  /**
   * Saves the form contents. They are kept apart from the answers because they are written on every key press, even during other work.
   * @throws Failure import-missing.
   */
  async writeForms(id: string, forms: ImportForms): Promise<void> {
    const folder = join(this.#folder, importIdSchema.parse(id));
    if (!existsSync(join(folder, 'draft'))) throw missing();
    await writeSealedFile(join(folder, 'forms'), this.#key, Buffer.from(JSON.stringify(forms), 'utf8'));
  }

  /** Returns the saved form contents, or null if there are none or another version of Cloister saved them in a different format. */
  async readForms(id: string): Promise<ImportForms | null> {
    const bytes = await readSealedFile(join(this.#folder, importIdSchema.parse(id), 'forms'), this.#key);
    return bytes === null ? null : (importFormsSchema.safeParse(parseJsonBytes(bytes)).data ?? null);
  }

  /** Returns all drafts, oldest first. */
  async list(): Promise<readonly Draft[]> {
    const names = await readdir(this.#folder).catch(() => []);
    const drafts: Draft[] = [];
    for (const name of names) if (existsSync(join(this.#folder, name, 'draft'))) drafts.push(await this.read(name));
    return drafts.toSorted((a, b) => a.createdAtMs - b.createdAtMs);
  }

  /** Saves the decisions that were read with the staged rows. They are kept apart from the draft because they hold patient IDs. */
  async writeConsent(id: string, pending: PendingConsent): Promise<void> {
    await writeSealedFile(this.#consentPath(id), this.#key, Buffer.from(JSON.stringify(pending), 'utf8'));
  }

  /** Returns the decisions that were read with the staged rows, or null if the source must be read again. */
  async readConsent(draft: Draft): Promise<PendingConsent | null> {
    const bytes = await readSealedFile(this.#consentPath(draft.id), this.#key);
    if (bytes === null) return await pendingOfEarlierDraft(draft, this.staged(draft));
    return pendingConsentSchema.parse(parseJsonBytes(bytes));
  }

  #consentPath(id: string): string {
    return join(this.#folder, importIdSchema.parse(id), 'consent');
  }

  async dropStaged(id: string): Promise<void> {
    await rm(this.#consentPath(id), { force: true });
    await rm(this.stagingPath(id), { force: true });
  }

  async remove(id: string): Promise<void> {
    await rm(join(this.#folder, importIdSchema.parse(id)), { recursive: true, force: true });
  }
}

function missing(): Failure {
  return failureFor('import-missing', 'importMissing');
}

/** Returns the draft without what was learned from reading its source. */
export const unread = (draft: Draft): Draft => ({
  ...draft,
  stagedBy: null,
  splitBy: null,
  facts: { ...draft.facts, consent: undefined, reading: null, sample: null, singly: {}, split: null, training: null },
});

/** Returns a hash of all answers that determine the staged rows. */
export function stagingHash({ answers }: Draft): string {
  const { task, fields, minimise, identifiers } = answers;
  // Skipping hidden rows was the behaviour before this option existed, so that choice does not change the hash.
  const { hiddenRows, ...asRead } = answers.source ?? {};
  const source = hiddenRows === 'read' ? answers.source : asRead;
  const model = identifiers?.model ?? null;
  return sha256OfJson({
    source,
    task: task?.task,
    fields,
    minimise,
    patterns: identifiers?.sitePatterns ?? [],
    ...(model === null ? {} : { model }),
  });
}

/** Returns a hash of everything that determines the split. */
export function splitHash(draft: Draft): string {
  const { split, identifiers } = draft.answers;
  const left = missedIdentifiersOf(draft);
  return sha256OfJson({
    ...(left.length === 0 ? {} : { left: [...left] }),
    staged: draft.stagedBy,
    split,
    decisions: identifiers?.decisions ?? {},
    findings: identifiers?.findings ?? {},
  });
}

/** Returns the identifiers that a steward found left in redacted texts, provided that those texts are still the staged ones. */
export function missedIdentifiersOf({ answers, facts }: Draft): readonly string[] {
  const sample = answers.identifiers?.sample ?? null;
  return sample !== null && sample.of === facts.sample?.of ? sample.left : [];
}
