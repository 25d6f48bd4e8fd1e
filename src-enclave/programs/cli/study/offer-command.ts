// Submits a further study to its consortium's server, for `cloister study --after` and `cloister office offer`.

import { expectDefined } from '../../../common/base/expect.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { everyoneIn } from '../../../common/schemas/study/count-terms.ts';
import { invitedDays } from '../../../common/schemas/study/invited-days.ts';
import { splitNames } from '../../../common/schemas/study/name-lists.ts';
import type { OfficeNews } from '../../../common/schemas/study/office.ts';
import { identifierOf, tidyName } from '../../../common/schemas/study/real-names.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { readOfficeFolder } from '../../../federation/server/office-folder.ts';
import { termsHash } from '../../../security/channel/invitation.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { optionalText, wholeNumber } from '../read-flags.ts';
import { askOffice } from './ask-office.ts';
import { officePassphrase } from './office-passphrase.ts';

export type Offered = Omit<Extract<OfficeNews, { kind: 'offered' }>, 'kind'>;

/** Returns the hospitals that `--by-file` names. @throws Failure option-invalid. */
export function byFileFlag(given: GivenFlags, terms: Pick<StudyTerms, 'hospitals' | 'counts' | 'names'>): string[] {
  const named = splitNames(optionalText(given, 'byFile') ?? '').map((name) => identifierOf(tidyName(name)));
  const hospital = named.find((name) => !everyoneIn(terms).includes(name));
  if (hospital === undefined) return named;
  const hospitals = everyoneIn(terms).map((id) => hospitalNameIn(terms, id));
  throw failureFor('option-invalid', 'hospitalNotInTerms', { hospital, hospitals });
}

/** @throws Failure. */
export async function offerStudy(folder: string, passphrase: string[], asked: Invocation): Promise<Offered> {
  const { given } = asked;
  const days = wholeNumber(given, 'days') ?? invitedDays;
  const order = { kind: 'offer', days, byFile: byFileFlag(given, readOfficeFolder(folder).terms) } as const;
  const news = await askOffice(
    { folder, passphrase, order },
    asked,
    'Stopped before the server had confirmed the study.',
  );
  const offered = news.find((one) => one.kind === 'offered');
  const { hospitals, files } = expectDefined(offered, 'result of the office process');
  return { hospitals, files };
}

export function describeOffered({ hospitals, files }: Offered, terms: StudyTerms): readonly string[] {
  const nameOf = (hospital: string): string => hospitalNameIn(terms, hospital);
  const data = terms.isSimulated ? '--data RECORDS' : '--dataset NAME';
  return [
    'The server has the study.',
    ...(hospitals.length === 0
      ? []
      : [
          `It holds an offer for ${hospitals.map(nameOf).join(', ')}. Each finds it in the app, or runs: cloister join ${data}`,
        ]),
    ...(files.length === 0
      ? []
      : ['Send these hospitals their files privately, and read the confirmation code to each that is new:']),
    ...files.map(({ hospital, file }) => `  ${file}   ${nameOf(hospital)} runs: cloister join FILE ${data}`),
    ...(terms.channel === 'pad' ? ['It needs new pad books, which cloister pad issue creates.'] : []),
  ];
}

/** @throws Failure. */
export async function offerAgain(folder: string, asked: Invocation): Promise<void> {
  const { terms } = readOfficeFolder(folder);
  const offered = await offerStudy(folder, await officePassphrase(folder, asked), asked);
  asked.print({ termsHash: termsHash(terms), offered }, describeOffered(offered, terms));
}
