// Saves files for an enclave that may write only inside its own folder. The enclave writes to an outbox, and the host moves the result to
// the chosen folder.

import { lstatSync } from 'node:fs';
import { mkdir, rm, rmdir, stat } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { z } from 'zod';
import { move } from '../../common/base/move.ts';
import { savedSchema, type Saved } from '../../common/ipc/app-records.ts';
import { savingFailure, underFreeName } from './save-place.ts';

const plainName = z.string().regex(/^(?!\.\.?$)[^/]+$/);
const savedHere = savedSchema.extend({ fileName: plainName });
/** The description of the saved file is either the reply's value or its `saved` field. */
const replySchema = z.object({
  ok: z.literal(true),
  value: z.union([savedHere, z.looseObject({ saved: savedHere })]),
});

async function moveIfFree(from: string, to: string): Promise<void> {
  if (lstatSync(to, { throwIfNoEntry: false })) throw Object.assign(new Error('taken'), { code: 'EEXIST' });
  await move(from, to);
}

async function delivered(saved: Saved, outbox: string, folder: string): Promise<Saved> {
  const from = join(outbox, saved.fileName);
  try {
    const extension = (await stat(from)).isDirectory() ? '' : extname(from);
    const name = saved.fileName.slice(0, saved.fileName.length - extension.length);
    const place = await underFreeName(folder, [name, extension], async (to) => await moveIfFree(from, to));
    return { ...place, checkedAccuracy: saved.checkedAccuracy };
  } finally {
    await rm(from, { recursive: true, force: true });
  }
}

/**
 * Runs a call that saves into `outbox`, and moves the result to `folder`. Unfinished output stays in the outbox, where repeating the call
 * resumes it.
 * @param call Saves into `outbox` and returns the enclave's raw reply.
 * @throws Failure if saving fails.
 */
export async function throughOutbox(outbox: string, folder: string, call: () => Promise<unknown>): Promise<unknown> {
  try {
    await stat(folder);
    await mkdir(outbox, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw savingFailure(error);
  }
  try {
    const reply = await call();
    const value = replySchema.safeParse(reply).data?.value;
    if (value === undefined) return reply;
    if ('saved' in value) return { ok: true, value: { ...value, saved: await delivered(value.saved, outbox, folder) } };
    return { ok: true, value: await delivered(value, outbox, folder) };
  } finally {
    await rmdir(outbox).catch(() => {});
  }
}
