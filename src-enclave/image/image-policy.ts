// Builds the attestation policy that accepts the measurements of given images (docs/attestation.md).

import type { PolicyBody } from '../attestation/policy-file.ts';
import type { Release } from '../base/release.ts';
import { imagePcrs, type Image } from './unified-image.ts';

/** The measurements of an image. `snp` is the SEV-SNP launch digest, or null if no firmware was given. */
export type Measured = { readonly release: Release; readonly pcrs: Image['pcrs']; readonly snp: string | null };

type Rules = PolicyBody['accept'];

const distinct = (values: readonly string[]): string[] => [...new Set(values)];

/** PCR values are included only together with the keys of the TPMs that may quote them. */
function rulesFor(images: readonly Measured[], tpmKeys: readonly string[], more: Rules): Rules {
  const pcrs = imagePcrs.map((index) => [index, distinct(images.map((image) => image.pcrs[index]))] as const);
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
};

export function acceptImages(
  images: readonly Measured[],
  { serverKeys, hospitalKeys, more }: Machines,
): Pick<PolicyBody, 'accept' | 'hospitals' | 'releases'> {
  const hasHospitals = hospitalKeys.length > 0 || images.some(({ snp }) => snp !== null);
  return {
    accept: rulesFor(images, serverKeys, more),
    ...(hasHospitals && { hospitals: rulesFor(images, hospitalKeys, more) }),
    releases: images.map(({ release, pcrs, snp }) => ({
      ...release,
      measurements: [pcrs[4], ...(snp === null ? [] : [snp])],
    })),
  };
}
