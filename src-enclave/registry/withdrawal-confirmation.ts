// A certificate says "stopped" and "deleted" only of what has been seen to be so. What was open when it was signed is looked at again
// whenever certificates are read, and it is signed again with what has been confirmed, and with the models that have come of it since.

import { isDeepStrictEqual } from 'node:util';
import { unconfirmedOf, type Certificate, type SignedCertificate } from '../protocol/datasets/records.ts';
import type { DatasetRegistry } from './datasets.ts';
import type { HospitalData } from './hospital-data.ts';
import { areStatesDeleted, catchUp, isAtWork, removeStates } from './run-traces.ts';
import { certificateOf, listCertificates, signAnew } from './withdrawal.ts';

type Registry = Pick<HospitalData, 'vault' | 'datasets' | 'log'>;

/** All certificates, as things stand now. @throws Failure disk-full when a change cannot be logged. */
export async function confirmedCertificates({ vault, datasets, log }: Registry): Promise<readonly SignedCertificate[]> {
  for (const { certificate } of listCertificates(vault)) {
    const now = await asItStands(certificate, datasets);
    if (isDeepStrictEqual(now, certificate)) continue;
    await log.use(async (chain) => {
      // Another program may have been quicker.
      if (certificateOf(vault, certificate.id).certificate.audit.hash === certificate.audit.hash)
        await signAnew(now, { vault, log: chain });
    });
  }
  return listCertificates(vault);
}

async function asItStands(certificate: Certificate, datasets: DatasetRegistry): Promise<Certificate> {
  const { runsStopping = [], hiddenStates, ...fromNowOn } = certificate.fromNowOn;
  const states = hiddenStates?.map(({ run, isDeleted }) => {
    const place = datasets.placeOf(run);
    return { run, isDeleted: isDeleted || (place !== null && areStatesDeleted(place)) };
  });
  const stopping: string[] = [];
  for (const run of runsStopping) {
    const place = datasets.placeOf(run);
    // One that a person has let go on has read its rows anew.
    const isAtIt = place === null || (datasets.stoppedBy(run) !== null && (await isAtWork(place)));
    if (isAtIt || states?.some((one) => one.run === run && !one.isDeleted) === true) stopping.push(run);
    else if (place.kind !== 'join') await removeStates(place);
  }
  /** These have had the rows since the certificate was last signed. */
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
      runsStopped: [...fromNowOn.runsStopped, ...runsStopping.filter((run) => !stopping.includes(run))],
      ...(stopping.length > 0 && { runsStopping: stopping }),
      ...(states !== undefined && { hiddenStates: states }),
    },
    notUndone,
  };
}
