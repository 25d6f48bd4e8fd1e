// Stores every key that a hospital has seen under the names of its study's members, and the code that its user has confirmed. A key is
// never removed, so the code also shows a key that was presented only for a while, and that may have received the hospitals' secret.

import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { membersCodeSchema } from '../../common/schemas/study/members.ts';
import { memberKeySchema } from '../../common/wire/key-messages.ts';

const file = 'members.json';

const listSchema = z.strictObject({
  schema: z.literal(1),
  keys: z.array(memberKeySchema),
  confirmed: membersCodeSchema.nullable(),
  /** The code that was accepted because all members were known. It stays accepted when a later study changes who is known. */
  recognised: membersCodeSchema.optional(),
});
export type MemberList = z.infer<typeof listSchema>;

/** @throws Failure run-invalid. */
export async function readMemberList(folder: string): Promise<MemberList> {
  const text = await readTextIfThere(join(folder, file));
  if (text === null) return { schema: 1, keys: [], confirmed: null };
  const damaged = failureMessage('memberListDamaged', { file });
  return orFail('run-invalid', damaged, () => listSchema.parse(JSON.parse(text)));
}

export async function writeMemberList(folder: string, list: MemberList): Promise<void> {
  await writeFileAtomically(join(folder, file), `${JSON.stringify(list)}\n`, 0o600);
}
