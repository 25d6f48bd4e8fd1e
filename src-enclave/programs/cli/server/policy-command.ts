// Implements `cloister policy` and `cloister tpm-key`. They turn an image, and the machines that may run it, into the attestation policy
// against which hospitals check the server.

import { createPrivateKey, type KeyObject } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { acceptSchema, signedPolicy, type PolicyBody } from '../../../security/attestation/policy-file.ts';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { Failure, orFail } from '../../../common/base/failure.ts';
import { parseJsonBytes } from '../../../common/base/json.ts';
import { typedText } from '../../../data/readers/typed-text.ts';
import { readFirmware, type Firmware } from '../../server/image/boot-events.ts';
import { acceptImages, type Measured } from '../../server/image/image-policy.ts';
import { snpLaunchDigest, type SnpMachine } from '../../server/image/snp-digest.ts';
import { imagePcrs, readImage, type Image } from '../../server/image/unified-image.ts';
import { flagOf } from '../../../common/options/option.ts';
import { defaultTpm } from '../../../federation/server/evidence/provider.ts';
import { tpmKeyOf } from '../../../federation/server/evidence/tpm.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { requiredText, optionalText, readGiven, textList, wholeNumber } from '../read-flags.ts';
import { localDate } from '../../../reports/local-time.ts';
import { shellWord } from '../train/run-to-end.ts';

const dayMs = 86_400_000;

/** Reads the SEV-SNP flags. Returns null if none of them is given. @throws Failure option-invalid. */
export async function snpMachineOf(given: GivenFlags): Promise<SnpMachine | null> {
  if (['snpFirmware', 'vcpus', 'vcpuType'].every((name) => given[name] === undefined)) return null;
  const firmware = await readGiven(requiredText(given, 'snpFirmware'), 'firmware');
  const vcpus = wholeNumber(given, 'vcpus', 4096) ?? Number(requiredText(given, 'vcpus'));
  return { firmware, vcpus, vcpuType: requiredText(given, 'vcpuType') };
}

export function measure(image: Image, snp: SnpMachine | null): Measured {
  return { release: image.release, pcrs: image.pcrs, snp: snp && snpLaunchDigest(image, snp) };
}

export const describeImage = ({ release, pcrs, snp }: Measured): readonly string[] => [
  `Release   ${release.version}, ${release.digest}`,
  ...imagePcrs.map((index) => `PCR ${index}     ${pcrs[index]}`),
  `SEV-SNP   ${snp ?? 'depends on the machine; pass --snp-firmware, --vcpus and --vcpu-type'}`,
];

function tpmKeys(given: GivenFlags, name: string): readonly string[] {
  const keys = textList(given, name).map((key) => key.trim().toLowerCase());
  if (keys.every((key) => /^[0-9a-f]{64}$/.test(key))) return keys;
  throw new Failure('option-invalid', `${flagOf(name)} must be 64 hexadecimal digits, as printed by cloister tpm-key.`);
}

async function readRules(path: string | null): Promise<PolicyBody['accept']> {
  if (path === null) return {};
  const bytes = await readGiven(path);
  const { data, error } = acceptSchema.safeParse(
    orFail('option-invalid', `${path} is not valid JSON.`, () => parseJsonBytes(bytes)),
  );
  if (data === undefined) {
    const faults = error.issues.map((issue) => [...issue.path, issue.message].join(' '));
    throw new Failure(
      'option-invalid',
      `${path}: ${faults.join('; ')}. See docs/security.md#attestation for the supported rules.`,
    );
  }
  if ([data.measurement, data.akPublicSha256, ...imagePcrs.map((index) => data.pcrs?.[index])].some(Boolean))
    throw new Failure(
      'option-invalid',
      `${path} must not contain measurements or TPM keys, which come from the image and the flags. Remove them from the file. If the machine’s firmware measures other events, pass --boot-log.`,
    );
  return data;
}

async function readSigner(path: string): Promise<KeyObject> {
  const pem = await readGiven(path, 'key');
  const sentence = `${path} is not an unencrypted Ed25519 private key. To create one, run: openssl genpkey -algorithm ed25519 -out FILE`;
  const key = orFail('option-invalid', sentence, () => createPrivateKey(pem));
  if (key.asymmetricKeyType === 'ed25519') return key;
  throw new Failure('option-invalid', sentence);
}

async function readBootLog(path: string, images: readonly Image[], keys: readonly string[]): Promise<Firmware> {
  const firmware = readFirmware(await typedText(await readGiven(path, 'boot log')), path, images);
  if (keys.includes(firmware.tpmKey)) return firmware;
  throw new Failure(
    'option-invalid',
    `${path} is from the machine with the TPM key ${firmware.tpmKey}. To allow that machine, pass its key to --tpm-key or --hospital-tpm-key.`,
  );
}

const describeFirmware = ({ tpmKey, pcrs, unexplained }: Firmware): readonly string[] => [
  `On the machine ${tpmKey}:`,
  ...pcrs.flatMap((values) => [`PCR 2     ${values[2]}`, `PCR 4     ${values[4]}`]),
  ...unexplained.map(
    ({ pcr, digest, text }) =>
      `warning: The PCR ${pcr} event ${digest} (${text}) may be a program that runs before the image, so the policy names no release for this machine. Disable option ROMs and boot the image directly.`,
  ),
];

/** @throws Failure option-invalid, run-exists. */
export async function makePolicy(paths: readonly string[], { given, context, print }: Invocation): Promise<void> {
  const out = optionalText(given, 'out') ?? 'policy.json';
  if (existsSync(out)) throw new Failure('run-exists', `${out} already exists. Choose another name with --out.`);
  const [serverKeys, hospitalKeys] = [tpmKeys(given, 'tpmKey'), tpmKeys(given, 'hospitalTpmKey')];
  const snp = await snpMachineOf(given);
  if (serverKeys.length === 0 && snp === null)
    throw new Failure(
      'option-invalid',
      'The policy must allow at least one machine to run the server. Pass --tpm-key or --snp-firmware.',
    );
  const more = await readRules(optionalText(given, 'rules'));
  const signers = await Promise.all(textList(given, 'sign').map(readSigner));
  const files: Image[] = [];
  for (const path of paths) {
    const file = existsSync(join(path, 'cloister.efi')) ? join(path, 'cloister.efi') : path;
    files.push(readImage(await readGiven(file, 'image'), file));
  }
  const images = files.map((image) => measure(image, snp));
  const keys = [...serverKeys, ...hospitalKeys];
  const firmware = await Promise.all(textList(given, 'bootLog').map((path) => readBootLog(path, files, keys)));
  const at = (days: number): string => new Date(context.nowMs() + days * dayMs).toISOString();
  const policy = {
    name: optionalText(given, 'name') ?? 'Cloister image',
    version: wholeNumber(given, 'policyVersion') ?? 1,
    // The policy is valid from one day ago, to allow for clocks that are behind.
    validFrom: at(-1),
    validUntil: at(wholeNumber(given, 'days', 3660) ?? 90),
    ...acceptImages(images, { serverKeys, hospitalKeys, more, firmware }),
  };
  const tooMuch =
    'The policy is too large. The limits are 200 characters for the name, 100 images, 1,000 keys and 32 signatures.';
  await writeFileAtomically(
    out,
    orFail('option-invalid', tooMuch, () => signedPolicy(policy, signers)),
  );
  print({ file: out, policy, images, firmware, signers: signers.length }, [
    ...images.flatMap(describeImage),
    ...firmware.flatMap(describeFirmware),
    `Created ${out}: version ${policy.version}, valid until ${localDate(policy.validUntil)}, ${signers.length === 0 ? 'not signed' : 'signed'}.`,
    `Next: cloister study … --server ADDRESS --policy ${shellWord(out)}`,
  ]);
}

/** @throws Failure option-invalid, server-failed. */
export async function printTpmKey({ given, print }: Invocation): Promise<void> {
  const key = await tpmKeyOf(optionalText(given, 'tpm') ?? defaultTpm);
  print({ key }, key);
}
