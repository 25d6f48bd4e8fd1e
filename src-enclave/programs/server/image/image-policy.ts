// Builds the attestation policy that accepts the measurements of given images (docs/security.md#attestation).

import type { PolicyBody } from '../../../security/attestation/policy-file.ts';
import type { Release } from '../../../common/base/release.ts';
import type { Firmware } from './boot-events.ts';
import { imagePcrs, type Image } from './unified-image.ts';

/** The measurements of an image. `snp` is the SEV-SNP launch digest, or null if no firmware was given. */
export type Measured = { readonly release: Release; readonly pcrs: Image['pcrs']; readonly snp: string | null };

type Rules = PolicyBody['accept'];

const distinct = (values: readonly string[]): string[] => [...new Set(values)];

/** PCR values are included only together with the keys of the TPMs that may quote them. */
function rulesFor(images: readonly Measured[], tpmKeys: readonly string[], { more, firmware = [] }: Machines): Rules {
  const boots = tpmKeys.flatMap((key) => {
    const enrolled = firmware.filter(({ tpmKey }) => tpmKey === key);
    return enrolled.length > 0 ? enrolled.flatMap(({ pcrs }) => pcrs) : images.map(({ pcrs }) => pcrs);
  });
  const pcrs = imagePcrs.map((index) => [index, distinct(boots.map((boot) => boot[index]))] as const);
  const measurement = distinct(images.flatMap(({ snp }) => snp ?? []));
  return {
    ...more,
    ...(tpmKeys.length > 0 && {
      akPublicSha256: distinct(tpmKeys),
      pcrs: { ...more.pcrs, ...Object.fromEntries(pcrs) },
    }),
    ...(measurement.length > 0 && { measurement }),
  };
}

type Machines = {
  readonly serverKeys: readonly string[];
  readonly hospitalKeys: readonly string[];
  /** Additional rules that apply to both servers and hospitals. */
  readonly more: Rules;
  /** The machines whose firmware events replace the standard ones. */
  readonly firmware?: readonly Firmware[];
};

export function acceptImages(
  images: readonly Measured[],
  machines: Machines,
): Pick<PolicyBody, 'accept' | 'hospitals' | 'releases'> {
  const { serverKeys, hospitalKeys, firmware = [] } = machines;
  // A policy accepts any combination of its PCR values. If one server may run unknown code first, no PCR 4 value proves a release.
  const isProved = firmware.every(
    ({ tpmKey, unexplained }) => unexplained.length === 0 || !serverKeys.includes(tpmKey),
  );
  const explained = firmware.filter(({ unexplained }) => unexplained.length === 0);
  const hasHospitals = hospitalKeys.length > 0 || images.some(({ snp }) => snp !== null);
  return {
    accept: rulesFor(images, serverKeys, machines),
    ...(hasHospitals && { hospitals: rulesFor(images, hospitalKeys, machines) }),
    releases: images.map(({ release, pcrs, snp }, place) => ({
      ...release,
      measurements: distinct([
        ...(isProved ? [pcrs[4], ...explained.flatMap((one) => one.pcrs[place]?.[4] ?? [])] : []),
        ...(snp === null ? [] : [snp]),
      ]),
    })),
  };
}
