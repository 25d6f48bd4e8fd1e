// Creates the folders that a study office delivers by hand: one for each hospital, with its invitation and pad book, and one for the server's
// operator. Both sides of a book are written straight into them. Only a server on the office's computer has its sides in the study's folder.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, statfs, writeFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { asFailure, type Failure } from '../../common/base/failure.ts';
import { move } from '../../common/base/move.ts';
import { failureFor, quantity } from '../../common/i18n/failure-messages.ts';
import { movedPadSuffix, officeFolders, sealedSideName } from '../../common/schemas/study/office-work.ts';
import { invitedDays } from '../../common/schemas/study/invited-days.ts';
import {
  expectInvitable,
  invitationOf,
  invitedValidators,
  readOfficeFolder,
  unlocked,
  type OfficeFolder,
} from '../../federation/server/office-folder.ts';
import { hasPassphrase } from '../../federation/server/office-key.ts';
import { readServerFile, serverFileSuffix } from '../../federation/server/server-file.ts';
import { formatBytes } from '../../reports/format.ts';
import { readInvitation, termsHash } from '../../security/channel/invitation.ts';
import { issuePadBook, removeUnfinishedBooks } from '../../security/channel/issue-pad-book.ts';
import { shelfName } from '../../security/channel/pad-shelf.ts';
import { isUnder } from '../../security/confinement/allowed-paths.ts';

type PadOrder = {
  /** The study's folder. */
  readonly folder: string;
  readonly hospitals: readonly string[];
  readonly halfBytes: number;
  /** The folder that receives the parties' folders. If they exist, the books are added to them. */
  readonly target: string;
  /** The shelf for a hospital that joins on this computer, and therefore needs no folder. */
  readonly ownShelf?: string | undefined;
  /** True if this computer runs the server. */
  readonly servesHere?: boolean | undefined;
  /** The readings of the office's passphrase. Only a hospital whose invitation the office does not keep needs it. */
  readonly passphrase?: readonly string[];
};

export type PadFolders = {
  readonly hospitals: readonly { readonly hospital: string; readonly folder: string; readonly book: string }[];
  /** Null if this computer runs the server. */
  readonly forOperator: string | null;
};

/**
 * Returns the path of the operator's file, or null if the study is submitted to a server that is already running.
 * @throws Failure option-invalid unless the study uses pads and has a server.
 */
function expectPadStudy({ path, terms }: OfficeFolder): string | null {
  if (terms.channel !== 'pad') throw failureFor('option-invalid', 'padsNotUsed');
  if (terms.consortium?.isSubmitted) return null;
  const file = join(path, officeFolders.send, terms.id + serverFileSuffix);
  if (existsSync(file)) return file;
  throw failureFor('option-invalid', 'padsBeforeInvitation');
}

const ofOtherStudy = (folder: string): Failure => failureFor('run-exists', 'padFolderOfOtherStudy', { folder });

function operatorNotes({ terms }: OfficeFolder, name: string): string {
  const isAttested = !terms.isSimulated && terms.unattested === undefined;
  if (terms.consortium?.isSubmitted)
    return isAttested
      ? `Attach this folder to the running image as a further disk (docs/server.md):\n\n  tar --format=ustar -cf pads.tar -C ${name} .\n`
      : `Copy the files in ${shelfName} into the running server’s folder of pad books. They are encrypted.\n`;
  const start = isAttested
    ? `Add machine.json to this folder (docs/server.md), and attach it to the image as its study disk:\n\n  tar --format=ustar -cf study.tar -C ${name} .`
    : `Start the server beside this folder:\n\n  cloister serve ${name}`;
  return `${start}\n\nThe files in ${shelfName} are encrypted, and the server finds further ones there while it runs.\nTreat ${terms.id}${serverFileSuffix} like a password.\n`;
}

const operatorPath = ({ terms }: OfficeFolder, target: string): string => join(target, `${terms.id}-operator`);
const hospitalPath = ({ terms }: OfficeFolder, hospital: string, target: string): string =>
  join(target, `${terms.id}-for-${hospital}`);

/** Creates the operator's folder unless it exists, and returns it. */
async function operatorFolder(office: OfficeFolder, target: string): Promise<string> {
  const source = expectPadStudy(office);
  const folder = operatorPath(office, target);
  await mkdir(join(folder, shelfName), { recursive: true, mode: 0o700 });
  if (source !== null) {
    const file = join(folder, basename(source));
    // The image derives the key of its state from this file, so a server that already runs must keep its copy.
    if (!existsSync(file)) await copyFile(source, file);
    else if (termsHash(readServerFile(file).terms) !== termsHash(office.terms)) throw ofOtherStudy(folder);
  }
  await writeFile(join(folder, 'README.txt'), operatorNotes(office, basename(folder)));
  return folder;
}

/** Returns the hospital's latest invitation, or a new one if the office keeps none. */
function invitationFor(office: OfficeFolder, hospital: string): string {
  const kept = join(office.path, officeFolders.send, `${hospital}.cloister-study`);
  if (existsSync(kept)) return readFileSync(kept, 'utf8');
  const validates = hospital in invitedValidators(office) && ({ validates: true } as const);
  const place = { server: office.server ?? '', policy: office.policy ?? '', days: invitedDays };
  return invitationOf(office, { ...place, hospital, ...validates }).text;
}

async function hospitalFolder(office: OfficeFolder, hospital: string, target: string): Promise<string> {
  const folder = hospitalPath(office, hospital, target);
  const file = join(folder, `${hospital}.cloister-study`);
  if (existsSync(file) && readInvitation(readFileSync(file)).termsHash !== termsHash(office.terms))
    throw ofOtherStudy(folder);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeFileAtomically(file, invitationFor(office, hospital), 0o600);
  return folder;
}

/** @throws Failure disk-full. */
async function expectRoom(folder: string, sides: number, halfBytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  const [needed, free] = [sides * 2 * halfBytes, bavail * bsize];
  if (needed <= free) return;
  throw failureFor('disk-full', 'padsDoNotFit', {
    needed: quantity(formatBytes(needed)),
    free: quantity(formatBytes(free)),
  });
}

/** Gives each hospital a further book. Its earlier ones stay valid. @throws Failure option-invalid, run-exists, disk-full, no-permission. */
export async function issuePadFolders(order: PadOrder): Promise<PadFolders> {
  const { hospitals, halfBytes, target, ownShelf, servesHere, passphrase = [] } = order;
  const stored = readOfficeFolder(order.folder);
  const office = passphrase.length === 0 && hasPassphrase(stored.path) ? stored : await unlocked(stored, passphrase);
  expectPadStudy(office);
  for (const hospital of hospitals) expectInvitable(office.terms, hospital);
  if (isUnder(resolve(target), (place) => place === resolve(office.path)))
    throw failureFor('option-invalid', 'padsInStudyFolder');
  try {
    const kept = join(office.path, officeFolders.pads);
    for (const folder of [kept, target]) await mkdir(folder, { recursive: true, mode: 0o700 });
    const server = servesHere ? kept : join(operatorPath(office, target), shelfName);
    const shelfOf = (hospital: string): string => ownShelf ?? join(hospitalPath(office, hospital, target), shelfName);
    for (const hospital of hospitals) await removeUnfinishedBooks({ hospital: shelfOf(hospital), server });
    await expectRoom(target, hospitals.length * (Number(!ownShelf) + Number(!servesHere)), halfBytes);
    const forOperator = servesHere ? null : await operatorFolder(office, target);
    const made = [];
    for (const hospital of hospitals) {
      const folder = ownShelf ?? (await hospitalFolder(office, hospital, target));
      const shelf = shelfOf(hospital);
      await mkdir(shelf, { recursive: true, mode: 0o700 });
      const owner = { termsHash: termsHash(office.terms), hospital };
      const { id } = await issuePadBook({ hospital: shelf, server }, owner, halfBytes, new Date());
      if (forOperator !== null) await writeFile(join(kept, hospital + movedPadSuffix), '');
      made.push({ hospital, folder, book: id });
    }
    return { hospitals: made, forOperator };
  } catch (error) {
    throw asFailure(error, 'creating the folders', 'try again');
  }
}

/** Moves the server's sides from the study's folder into the operator's, and returns that folder. */
export async function moveServerPads(studyFolder: string, target: string): Promise<string> {
  const folder = await operatorFolder(readOfficeFolder(studyFolder), target);
  const kept = join(studyFolder, officeFolders.pads);
  for (const name of readdirSync(kept)) {
    const sealedFor = sealedSideName.exec(name)?.[1];
    if (sealedFor === undefined) continue;
    await move(join(kept, name), join(folder, shelfName, name));
    await writeFile(join(kept, sealedFor + movedPadSuffix), '');
  }
  return folder;
}
