// The part of a policy that decides which software passes: what a hospital approves beside the terms. Dates, name and demands on
// the hardware's patch level are the office's to renew.

import { z } from 'zod';
import { sha256OfJson } from '../base/digest.ts';
import { readPolicyFile, type PolicyBody } from './policy-file.ts';

/** Accepted values by what they are of, such as `pcrs.4`. */
export const softwareSchema = z.record(z.string(), z.array(z.string()));
export type Software = z.infer<typeof softwareSchema>;

const measured = ['measurement', 'mrTd', 'mrEnclave', 'mrServiceTd', 'imageDigest', 'subjectSha256'] as const;

function listsOf(accept: PolicyBody['accept']): readonly (readonly [string, readonly unknown[] | undefined])[] {
  return [
    ...measured.map((name) => [name, accept[name]] as const),
    ...(['pcrs', 'rtmrs'] as const).flatMap((name) =>
      Object.entries(accept[name] ?? {}).map(([index, values]) => [`${name}.${index}`, values] as const),
    ),
    // Each of these lets any software show an accepted measurement: a TPM of somebody's own, a debugger, a guest beside it.
    ['akPublicSha256', accept.akPublicSha256],
    ['allowVmpl', accept.allowVmpl ?? [0, 1, 2, 3]],
    ['allows', (['allowSimulated', 'allowDebug'] as const).filter((name) => accept[name] === true)],
  ];
}

/** @throws PolicyFileError. */
export function softwareOfPolicy(bytes: Uint8Array): Software {
  const { accept, hospitals } = readPolicyFile(bytes).policy;
  const ofHospitals = hospitals === undefined ? [] : listsOf(hospitals);
  return Object.fromEntries(
    [...listsOf(accept), ...ofHospitals.map(([name, values]) => [`hospitals.${name}`, values] as const)].flatMap(
      ([name, values]) =>
        values === undefined ? [] : [[name, [...new Set(values.map((value) => String(value).toLowerCase()))].sort()]],
    ),
  );
}

export const softwareDigest = (software: Software): string => sha256OfJson(software);

/** A list that is left out asks nothing, and one that is added lets another kind of machine in: neither is within. */
export function isWithin(software: Software, approved: Software): boolean {
  const lists = Object.entries(software);
  return (
    lists.length === Object.keys(approved).length &&
    lists.every(
      ([name, values]) => Object.hasOwn(approved, name) && values.every((one) => approved[name]?.includes(one)),
    )
  );
}
