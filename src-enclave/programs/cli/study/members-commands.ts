// Implements `cloister members`, which lists and forgets the hospitals that this one knows, and replaces its own identity.

import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { confirmationCode } from '../../../common/schemas/study/key-code.ts';
import { identifierOf, tidyName } from '../../../common/schemas/study/real-names.ts';
import { localDate } from '../../../reports/local-time.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import { forgetMember, replaceIdentity } from '../../../workflows/runs/consortium/membership.ts';
import type { Invocation } from '../invocation.ts';
import { withDatasets } from '../train/run-datasets.ts';
import { checkOffers, consortiaHere, type KeptConsortium } from './check-offers.ts';

type Action = (all: readonly KeptConsortium[], asked: Invocation, value: string) => void | Promise<void>;

const logOf = ({ context }: Invocation) => openAuditLog(dataFolders(context.dataRoot).ledger, context.nowMs);

const list: Action = (all, { print }) => {
  const consortia = all.map(({ consortium }) => consortium);
  const lines = consortia.flatMap(({ office, officeKey, server, hospital, fingerprint, members, isSimulated }) => [
    `${isSimulated ? 'SIMULATED. ' : ''}${office}, at ${server}, with the confirmation code ${confirmationCode(officeKey)}`,
    `  ${fingerprint}  ${hospital} (this hospital)`,
    ...members.map(
      (member) =>
        `  ${member.fingerprint}  ${member.name}, ${member.isRevoked ? 'revoked' : `confirmed on ${localDate(new Date(member.confirmedAtMs).toISOString())}`}`,
    ),
    ...(members.length === 0 ? ['  No other hospital is known, because no members’ code has been confirmed.'] : []),
  ]);
  print({ consortia }, lines.length === 0 ? 'This computer belongs to no consortium yet.' : lines);
};

const forget: Action = async (all, asked, name) => {
  const member = identifierOf(tidyName(name));
  const knowing = all.filter(({ consortium }) => consortium.members.some(({ hospital }) => hospital === member));
  if (knowing.length === 0) throw new Failure('option-invalid', `${name} is not known. See cloister members list.`);
  for (const { book, consortium } of knowing) await forgetMember(book, consortium, member, logOf(asked));
  asked.print({ forgotten: member }, `Forgot ${name}. The next study with it needs a comparison of the members’ code.`);
};

const replace: Action = async (all, asked) => {
  if (all.length === 0)
    throw new Failure('option-invalid', 'This computer belongs to no consortium, so it has no identity.');
  for (const book of new Set(all.map((one) => one.book))) await replaceIdentity(book, logOf(asked));
  const failures = await checkOffers(all, asked);
  asked.print({ serversTold: all.length - failures.length, serversNotTold: failures.length }, [
    'This hospital has a new identity, and has revoked the old one. Make a new backup.',
    failures.length === 0
      ? 'Each consortium’s server has the revocation.'
      : `Not every server has the revocation yet. ${failures[0]?.message} To send it again, run cloister offers.`,
    'A server can withhold it, so also phone the other hospitals, which run cloister members forget, and the study office, which sends the next invitation as a file.',
  ]);
};

const actions = { list, forget, 'replace-identity': replace };

/** @throws Failure. */
export async function runMembersCommand(action: keyof typeof actions, asked: Invocation, value: string): Promise<void> {
  await withDatasets(asked, async ({ store }) => {
    await actions[action](await consortiaHere(store, asked.context.dataRoot), asked, value);
  });
}
