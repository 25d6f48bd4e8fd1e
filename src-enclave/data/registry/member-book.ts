// Stores a hospital's identity and what it knows of its consortia. The book of real studies is in the stored data, so a backup carries it.
// Simulated studies protect nothing and may have no stored data, so each of their hospitals has a plain file with an identity of its own.

import { randomBytes } from 'node:crypto';
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { hasCode, orFail } from '../../common/base/failure.ts';
import { withFolderLock } from '../../common/base/folder-lock.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { cardSchema, revocationSchema } from '../../common/schemas/study/consortium.ts';
import { consortiumServerSchema, knownMemberSchema } from '../../common/schemas/study/known-members.ts';
import type { Vault } from '../../security/storage/vault.ts';

const consortiumSchema = z.object({
  officeKey: z.string(),
  office: z.string(),
  /** This hospital's identifier in the consortium. */
  hospital: z.string(),
  server: consortiumServerSchema,
  /** The cards that the current identity has made, oldest first. The office may not have the newest yet. */
  cards: z.array(z.object({ card: cardSchema, offerSecret: z.string() })),
  known: z.array(knownMemberSchema),
  /** The hashes of the terms that this hospital has joined, and the nonces of the offers that it has taken. Neither is taken again. */
  used: z.array(z.string()),
});
export type Consortium = z.infer<typeof consortiumSchema>;

const bookSchema = z.object({
  seed: z.base64(),
  /** The hospital's former identities. */
  revocations: z.array(revocationSchema),
  /** When a backup was last restored. The book may lack what happened between the backup and then. */
  restoredAtMs: z.number().nullable(),
  consortia: z.array(consortiumSchema),
});
export type MemberBook = z.infer<typeof bookSchema>;

export type BookStore = {
  readonly read: () => Promise<MemberBook | null>;
  /** Changes the book atomically, and returns the result. A missing book is first created, with a new identity. */
  readonly update: (change: (book: MemberBook) => MemberBook) => Promise<MemberBook>;
};

export const newSeed = (): string => randomBytes(32).toString('base64');
const newBook = (): MemberBook => ({ seed: newSeed(), revocations: [], restoredAtMs: null, consortia: [] });

function parse(text: string | null): MemberBook | null {
  if (text === null) return null;
  return orFail('run-invalid', failureMessage('memberBookDamaged'), () => bookSchema.parse(JSON.parse(text)));
}

export function storedBook({ database }: Pick<Vault, 'database'>): BookStore {
  const read = (): MemberBook | null =>
    parse(database.one('select body from member_book', [], z.object({ body: z.string() }))?.body ?? null);
  const update = (change: (book: MemberBook) => MemberBook): MemberBook => {
    const book = change(read() ?? newBook());
    database.run('insert or replace into member_book values (1, ?)', [JSON.stringify(book)]);
    return book;
  };
  return {
    read: async () => await Promise.resolve(read()),
    update: async (change) => await Promise.resolve(database.transaction(() => update(change))),
  };
}

const lockPatienceMs = 15_000;

export function simulatedBook(dataRoot: string, hospital: string): BookStore {
  const folder = join(dataFolders(dataRoot).simulatedMembers, hospital);
  const file = join(folder, 'book.json');
  const read = async (): Promise<MemberBook | null> => parse(await readTextIfThere(file));
  const update: BookStore['update'] = async (change) => {
    const book = change((await read()) ?? newBook());
    await writeFileAtomically(file, JSON.stringify(book), 0o600);
    return book;
  };
  return {
    read,
    update: async (change) => {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const busy = failureMessage('memberBookBusy');
      return await withFolderLock(folder, busy, async () => await update(change), lockPatienceMs);
    },
  };
}

/** Returns the books of all hospitals that this computer has played in simulated studies. */
export async function simulatedBooks(dataRoot: string): Promise<readonly BookStore[]> {
  const entries = await readdir(dataFolders(dataRoot).simulatedMembers, { withFileTypes: true }).catch(
    (error: unknown) => {
      if (hasCode(error, 'ENOENT')) return [];
      throw error;
    },
  );
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => simulatedBook(dataRoot, name));
}
