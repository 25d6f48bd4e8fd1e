// Extracts the part of a policy that determines which software is accepted. A hospital approves this part together with the study terms;
// the study office may renew the dates, name and hardware patch level on its own.

import { z } from 'zod';
import { sha256OfJson } from '../../common/base/digest.ts';
import { PolicyFileError, readPolicyFile, type PolicyBody } from './policy-file.ts';

/** The accepted values, keyed by policy field, such as `pcrs.4`. */
export const softwareSchema = z.record(z.string(), z.array(z.string()));
export type Software = z.infer<typeof softwareSchema>;

const measured = ['measurement', 'mrTd', 'mrEnclave', 'mrServiceTd', 'imageDigest', 'subjectSha256'] as const;

function listsOf(accept: PolicyBody['accept']): readonly (readonly [string, readonly unknown[] | undefined])[] {
  return [
    ...measured.map((name) => [name, accept[name]] as const),
    ...(['pcrs', 'rtmrs'] as const).flatMap((name) =>
      Object.entries(accept[name] ?? {}).map(([index, values]) => [`${name}.${index}`, values] as const),
    ),
    // Each of these settings could let any software present an accepted measurement: through an attacker's own TPM, a debugger, or a guest
    // at another privilege level.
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

/** Returns the weakest kind of server that is accepted. A quote of a plain TPM passes only if its key is listed (tpm2/verify.ts). */
export function weakestServer(software: Software): 'tpm' | 'debug' | 'confidential' {
  if ((software['akPublicSha256']?.length ?? 0) > 0) return 'tpm';
  return software['allows']?.includes('allowdebug') ? 'debug' : 'confidential';
}

export const softwareDigest = (software: Software): string => sha256OfJson(software);

/**
 * Returns true if `software` accepts nothing beyond `approved`. Both must have the same lists, because omitting one removes a restriction
 * and adding one admits another kind of machine.
 */
export function isWithin(software: Software, approved: Software): boolean {
  const lists = Object.entries(software);
  return (
    lists.length === Object.keys(approved).length &&
    lists.every(
      ([name, values]) => Object.hasOwn(approved, name) && values.every((one) => approved[name]?.includes(one)),
    )
  );
}

/** True if a policy file can be read, and accepts no software beyond that of the known one. */
export function addsNoSoftware(policy: string, known: string): boolean {
  try {
    return isWithin(softwareOfPolicy(Buffer.from(policy)), softwareOfPolicy(Buffer.from(known)));
  } catch (error) {
    if (error instanceof PolicyFileError) return false;
    throw error;
  }
}
