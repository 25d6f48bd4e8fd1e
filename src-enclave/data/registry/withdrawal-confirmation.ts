// Keeps withdrawal certificates up to date, because they state "stopped", "deleted" and "erased" only once this has been observed.
// Unconfirmed items are checked whenever certificates are read, and a certificate is signed again with new confirmations and any models
// produced since.

import { isDeepStrictEqual } from 'node:util';
import { unconfirmedOf, type Certificate, type SignedCertificate } from '../../common/schemas/datasets/records.ts';
import type { DatasetRegistry } from './datasets.ts';
import { erasedWithdrawals } from './erasure/erased-withdrawals.ts';
import type { HospitalData } from './hospital-data.ts';
import { areStatesDeleted, catchUp, isRunActive, removeStates } from './run-traces.ts';
import { certificateOf, listCertificates, reissueCertificate } from './withdrawal.ts';

type Registry = Pick<HospitalData, 'vault' | 'datasets' | 'log'>;

/**
 * Updates all certificates and returns them.
 * @throws Failure disk-full if a change cannot be logged.
 */
export async function confirmedCertificates({ vault, datasets, log }: Registry): Promise<readonly SignedCertificate[]> {
  const erased = erasedWithdrawals({ vault, datasets });
  for (const { certificate } of listCertificates(vault)) {
    const now = await updatedCertificate(certificate, datasets, erased.includes(certificate.id));
    if (isDeepStrictEqual(now, certificate)) continue;
    await log.use(async (chain) => {
      // Another program may have updated the certificate first.
      if (certificateOf(vault, certificate.id).certificate.audit.hash === certificate.audit.hash)
        await reissueCertificate(now, { vault, log: chain });
    });
  }
  return listCertificates(vault);
}

async function updatedCertificate(
  certificate: Certificate,
  datasets: DatasetRegistry,
  isErased: boolean,
): Promise<Certificate> {
  const { runsStopping = [], hiddenStates, ...fromNowOn } = certificate.fromNowOn;
  const states = hiddenStates?.map(({ run, isDeleted }) => {
    const place = datasets.placeOf(run);
    return { run, isDeleted: isDeleted || (place !== null && areStatesDeleted(place)) };
  });
  const stopping: string[] = [];
  for (const run of runsStopping) {
    const place = datasets.placeOf(run);
    // A run that the user allowed to resume has reloaded its rows, so it counts as having stopped.
    const isAtIt = place === null || (datasets.stoppedBy(run) !== null && (await isRunActive(place)));
    if (isAtIt || states?.some((one) => one.run === run && !one.isDeleted) === true) stopping.push(run);
    else if (place.kind !== 'join') await removeStates(place);
  }
  /**
   * The runs for which the withdrawal certificate still has unconfirmed items. They may have used the withdrawn rows since it was last
   * signed.
   */
  const open = new Set(Object.values(unconfirmedOf(certificate)).flat());
  const notUndone: Certificate['notUndone'] = [];
  for (const used of certificate.notUndone) {
    const place = open.has(used.run) || used.hasLaterModels ? datasets.placeOf(used.run) : null;
    if (place !== null) await catchUp(place, datasets);
    const now = { ...used, ...(open.has(used.run) && datasets.roundsOf(used.run)) };
    const hasLearned = place !== null && now.lastRound !== null;
    notUndone.push(hasLearned ? { ...now, models: datasets.modelsOf(used.run).map(({ sha256 }) => sha256) } : now);
  }
  return {
    ...certificate,
    fromNowOn: {
      ...fromNowOn,
      contentErased: fromNowOn.contentErased || isErased,
      runsStopped: [...fromNowOn.runsStopped, ...runsStopping.filter((run) => !stopping.includes(run))],
      ...(stopping.length > 0 && { runsStopping: stopping }),
      ...(states !== undefined && { hiddenStates: states }),
    },
    notUndone,
  };
}
