// Implements `cloister office continue`, which continues a study with the hospitals that remain after a departure.

import { resolve } from 'node:path';
import { expectDefined } from '../../../common/base/expect.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import { readOfficeFolder, unlocked } from '../../../federation/server/office-folder.ts';
import { termsHash } from '../../../security/channel/invitation.ts';
import { rememberOffice } from '../../../workflows/host/known-offices.ts';
import { continueStudy } from '../../../workflows/studies/continue-study.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { localRecords } from '../train/local-records.ts';
import { askOffice } from './ask-office.ts';
import { describeOffered } from './offer-command.ts';
import { officePassphrase } from './office-passphrase.ts';
import { followHint, submit } from './study-after.ts';
import { planStudy } from './study-choices.ts';

/** @throws Failure. */
export async function continueAfterDeparture(named: string, asked: Invocation): Promise<void> {
  const { given, context, print } = asked;
  const path = optionalText(given, 'out') ?? `${resolve(named)}-continued`;
  const passphrase = await officePassphrase(named, asked);
  const earlier = await unlocked(readOfficeFolder(named), passphrase);
  const warnings: string[] = [];
  const { folder, notes } = await continueStudy(earlier, path, {
    fetchView: async () => {
      const news = await askOffice(
        { folder: named, passphrase, order: null },
        asked,
        'Stopped before the further study was created.',
      );
      return expectDefined(
        news.findLast((one) => one.kind === 'view'),
        'view',
      ).view;
    },
    plan: async (flags, labels, form) => await planStudy(flags, context, labels, form && { form }),
    release: { records: localRecords(asked), warn: (line) => warnings.push(line) },
  });
  // Register the study so that the app lists it. If that fails, the user can still open its folder in the app.
  await rememberOffice(context.dataRoot, folder.path).catch(() => undefined);
  const submitted = await submit(folder, passphrase, asked);
  const { terms } = folder;
  const said = notes.map((note) => renderMessage(note));
  print({ folder: path, termsHash: termsHash(terms), terms, offered: submitted, notes: said, warnings }, [
    ...said,
    ...warnings.map((warning) => `warning: ${warning}`),
    '',
    `Hash of the terms   ${termsHash(terms)}`,
    `Created ${path}. Do not share this folder.`,
    ...describeOffered(submitted, terms),
    followHint(path),
  ]);
}
