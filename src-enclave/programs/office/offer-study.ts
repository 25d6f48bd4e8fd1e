// Submits a further study to its consortium's server, with an offer for each hospital that has a card. The others get invitation files.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import {
  deskAnswerSchema,
  type DeskQuestion,
  type Directory,
  type Offer,
} from '../../common/schemas/study/consortium.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';
import type { OfficeNews, OfficeTask } from '../../common/schemas/study/office.ts';
import { signedForm } from '../../common/schemas/study/study.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { maxSubmissionBytes } from '../../federation/server/desk.ts';
import { readDirectory, writeDirectory } from '../../federation/server/office-directory.ts';
import { invitationOf, writeInvitation, type UnlockedFolder } from '../../federation/server/office-folder.ts';
import { readStudyFiles } from '../../federation/server/study-files.ts';
import { formatBytes } from '../../reports/format.ts';
import { makeRenewal } from '../../security/channel/policy-renewal.ts';
import { mergeDirectory, sealOffer } from '../../security/consortium/offers.ts';
import { openDeskLink, type DeskLink } from '../hospital/desk-link.ts';
import type { Connect } from '../hospital/hospital-connection.ts';

type Offering = Extract<OfficeTask, { kind: 'offer' }> & { readonly server: string; readonly policy: string };

/** The room that a submission needs beside its adapter, for the terms and the offers. */
const roomForOffersBytes = 1 << 24;

async function ask(link: DeskLink, question: DeskQuestion, tensors?: NamedTensors): Promise<Directory> {
  const { data: answer } = deskAnswerSchema.safeParse(await link.ask(question, tensors));
  if (answer === undefined) throw failureFor('message-invalid', 'deskResponseUnexpected');
  if (answer.kind === 'refused') throw failureFor(answer.code, 'serverReported', { reason: answer.reason });
  return answer;
}

/** @throws Failure option-invalid, and those of the connection. */
export async function offerStudy(
  folder: UnlockedFolder,
  { server, policy, days, byFile }: Offering,
  connect: Connect,
  signal: AbortSignal,
): Promise<Extract<OfficeNews, { kind: 'offered' }>> {
  const { terms, office, path } = folder;
  if (!terms.consortium?.isSubmitted) throw failureFor('option-invalid', 'firstStudyNotOffered');
  const limit = maxSubmissionBytes - roomForOffersBytes;
  if (terms.adapterBytes > limit)
    throw failureFor('option-invalid', 'adapterTooLargeToSubmit', { limit: formatBytes(limit) });
  const place = { address: server, policy, isSimulated: terms.isSimulated, ...terms.unattested };
  const link = await openDeskLink(
    { party: 'office', key: office, server: place, recipe: terms.recipe },
    connect,
    signal,
  );
  try {
    const directory = mergeDirectory(office, readDirectory(path), await ask(link, { kind: 'directory' }));
    await writeDirectory(path, directory);
    const revoked = new Set(directory.revocations.map(({ identity }) => identity));
    // A hospital's image has no user who could take an offer.
    const offers = (terms.attestsHospitals ? [] : directory.cards).flatMap((card): Offer[] => {
      const { hospital, identity } = card;
      if (!everyoneIn(terms).includes(hospital) || byFile.includes(hospital) || revoked.has(identity)) return [];
      return [sealOffer(office, card, invitationOf(folder, { hospital, server, policy, days, isOffer: true }))];
    });
    const submission = {
      terms: signedForm(terms),
      secret: Buffer.from(folder.studySecret).toString('hex'),
      renewal: makeRenewal(terms.id, policy, office),
    };
    await ask(link, { kind: 'submit', ...submission, server, policy, offers }, readStudyFiles(path).initialAdapter);
    const offered = offers.map(({ hospital }) => hospital);
    const files = [];
    for (const hospital of everyoneIn(terms).filter((name) => !offered.includes(name)))
      files.push({ hospital, file: await writeInvitation(folder, { hospital, server, policy, days }) });
    return { kind: 'offered', hospitals: offered, files };
  } finally {
    link.close();
  }
}
