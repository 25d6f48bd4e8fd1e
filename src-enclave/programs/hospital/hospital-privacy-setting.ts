// Stores the differential privacy setting that a hospital chose itself (`join --epsilon`) in its folder, so that a later start cannot train
// without it.

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { hasNoiseKey } from '../../security/privacy/noise-key.ts';
import { reportedLoss, wantedPrivacySchema, type WantedPrivacy } from '../../common/schemas/dp/dp-plan.ts';
import type { HospitalFolder } from './hospital-folder.ts';

const fileName = 'own-privacy.json';

type PrivacySettings = {
  /** The setting given for this start of the command. */
  readonly given: WantedPrivacy | undefined;
  readonly ofTerms: WantedPrivacy | undefined;
};

/**
 * Returns the hospital's own privacy setting, or null if it has none. If none is given now, the stored one applies.
 * @throws Failure option-invalid if the setting changes after training has begun.
 */
export async function ownPrivacyIn(
  folder: Pick<HospitalFolder, 'path' | 'earlierEvents'>,
  { given, ofTerms }: PrivacySettings,
): Promise<WantedPrivacy | null> {
  const file = join(folder.path, fileName);
  const text = await readTextIfThere(file);
  const kept =
    text === null
      ? undefined
      : orFail('run-invalid', failureMessage('studyFileDamaged', { file: fileName }), () =>
          wantedPrivacySchema.nullable().parse(JSON.parse(text)),
        );
  if (kept !== undefined && (given === undefined || isDeepStrictEqual(given, kept))) return kept;
  // Earlier versions stored the DP noise key but not ε. If a withdrawal has deleted the key, an earlier model update that reported no
  // training loss still shows that differential privacy was used.
  const hasHiddenLoss = async (): Promise<boolean> =>
    (await folder.earlierEvents()).some(
      ({ event }) => event.kind === 'contributed' && reportedLoss(event.loss) === null,
    );
  const hadNoise = kept === undefined && (hasNoiseKey(folder.path) || (await hasHiddenLoss()));
  if (hadNoise && given === undefined && ofTerms === undefined) throw failureFor('option-invalid', 'ownPrivacyNeeded');
  const hasBegun = async (): Promise<boolean> =>
    (await folder.earlierEvents()).some(({ event }) => event.kind === 'step');
  if (given !== undefined && !hadNoise && (await hasBegun())) {
    const epsilon = (kept ?? ofTerms)?.epsilon;
    const before =
      epsilon === undefined
        ? sentence('failures.withoutPrivacy')
        : sentence('failures.withEpsilon', { epsilon: String(epsilon) });
    throw failureFor('option-invalid', 'ownPrivacyTooLate', { before });
  }
  await writeFileAtomically(file, `${JSON.stringify(given ?? null)}\n`, 0o600);
  return given ?? null;
}
