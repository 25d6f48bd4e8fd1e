// Reads the lists that come with a file: the patients who opted out, and those who may stay.

import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type ConsentChoice, listKinds } from '../../../common/schemas/datasets/consent-reading.ts';
import type { Doubt } from '../../../common/schemas/datasets/patient-consent.ts';
import { normalisedKey } from '../../../security/storage/person-key.ts';
import { type IdList, doubtsAboutList, idsWithin, readIdList } from '../../readers/consent/id-list.ts';
import type { Statement } from '../consent/register-request.ts';
import { stewardRequest } from '../consent/steward-request.ts';
import { listedSpellings } from '../key-spellings.ts';

export type ConsentList = {
  readonly kind: (typeof listKinds)[number];
  readonly fileName: string;
  readonly statements: readonly Statement[];
  readonly doubts: readonly Doubt[];
};

async function contentOf(list: NonNullable<ConsentChoice['keepList']>) {
  if (typeof list !== 'string') return { fileName: list.name, bytes: Buffer.from(list.base64, 'base64') };
  const fileName = basename(list);
  const bytes = await readFile(list).catch((cause: unknown) => {
    throw failureFor('data-missing', 'consentListUnreadable', { name: fileName }, { cause });
  });
  return { fileName, bytes };
}

/** Returns the lines that name no patient of the file, with the IDs of the file that they contain. */
const unmatchedIn = ({ keys }: IdList, inFile: ReadonlySet<string>) =>
  keys.flatMap((key, at) =>
    inFile.has(listedSpellings(key).normalised)
      ? []
      : { key, place: at + 1, near: idsWithin(key).filter((id) => inFile.has(normalisedKey(id))) },
  );

/** @throws Failure data-missing, data-invalid, option-invalid. */
export async function readLists(
  choice: ConsentChoice,
  dataset: string,
  patientIds: readonly string[],
  nowMs: number,
): Promise<readonly ConsentList[]> {
  const lists: ConsentList[] = [];
  for (const kind of listKinds) {
    const given = choice[kind];
    if (given === undefined) continue;
    const { fileName, bytes } = await contentOf(given);
    const inFile = new Set(patientIds.map(normalisedKey));
    const list = await readIdList(bytes);
    const action = kind === 'keepList' ? 'keep' : 'opt-out';
    const { statements = [] } = stewardRequest(
      { action, keys: list.keys, dataset, date: choice.date, fileName },
      nowMs,
    );
    lists.push({ kind, fileName, statements, doubts: doubtsAboutList(list, unmatchedIn(list, inFile)) });
  }
  return lists;
}
