// From a firmware's event log, through the console, to the policy. The logs are made up.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { acceptedSoftware, describePolicy } from '../../../../src-enclave/security/attestation/policy-file.ts';
import { sha256Hex } from '../../../../src-enclave/common/base/digest.ts';
import { runProgram } from '../../../../src-enclave/programs/cli/program.ts';
import { describeBootEvents } from '../../../../src-enclave/programs/server/image/boot-events.ts';
import { readImage } from '../../../../src-enclave/programs/server/image/unified-image.ts';
import { fakeContext } from '../../cli/support/fake-context.ts';
import { madeUpImage } from '../../../support/made-up-image.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const image = readImage(madeUpImage(), 'image');
const key = 'ab'.repeat(32);
const numbers = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);
const event = (pcr: number, type: number, data: string, digest = sha256Hex(data)) =>
  Buffer.concat([
    numbers(pcr, type, 2),
    Buffer.from(`0400${'00'.repeat(20)}0b00${digest}`, 'hex'),
    numbers(data.length),
    Buffer.from(data),
  ]);
const action = (pcr: number, text: string, digest?: string) => event(pcr, 0x80_00_00_07, text, digest);

const logOf = (first: readonly Buffer[], programs = image.programs) =>
  Buffer.concat([
    numbers(0, 3, 0, 0, 0, 0, 0, 37),
    Buffer.from('Spec ID Event03\0'),
    numbers(0, 0, 2, 0x14_00_04, 0x20_00_0b),
    Buffer.of(0),
    event(2, 3, 'An event of this type extends no register.'),
    ...first,
    ...[2, 4].map((pcr) => event(pcr, 4, '\0\0\0\0')),
    ...programs.map((digest) => event(4, 0x80_00_00_03, '\0', digest)),
  ]);
const consoleOf = (log: Buffer) => [`TPM attestation key: ${key}`, ...describeBootEvents(log), ''].join('\r\n');

async function policyFor(output: string) {
  const [folder, context] = [temporaryFolder(), fakeContext()];
  const [log, out] = [join(folder, 'boot.log'), join(folder, 'policy.json')];
  writeFileSync(join(folder, 'cloister.efi'), madeUpImage());
  writeFileSync(log, output);
  if ((await runProgram(['policy', folder, '--tpm-key', key, '--boot-log', log, '--out', out], context)) !== 0)
    throw new Error(context.stderr.text);
  const bytes = readFileSync(out);
  return { ...acceptedSoftware(bytes), pcrs: describePolicy(bytes).policy.pcrs, said: context.stdout.text };
}

it('gives the predicted values for standard firmware', async () => {
  const { pcrs } = await policyFor(consoleOf(logOf([action(4, 'Calling EFI Application from Boot Option')])));
  expect(pcrs).toEqual({ 2: [image.pcrs[2]], 4: [image.pcrs[4]], 9: [image.pcrs[9]] });
});

it('accepts the values of the last boot of other firmware, and still names the release', async () => {
  const output = consoleOf(logOf([action(2, 'Vendor setting on')]));
  const { pcrs, ...software } = await policyFor(`${consoleOf(logOf([]))}${output}`);
  for (const index of [2, 4] as const) {
    expect(output).toContain(`PCR ${index} value: ${pcrs?.[index]?.join()}\r`);
    expect(pcrs?.[index]).not.toContain(image.pcrs[index]);
  }
  expect(software).toMatchObject({ releases: [image.release], hasUnnamed: false });
});

it.each([2, 4])('names no release if an event in PCR %i may be a program, whatever its text says', async (pcr) => {
  const log = logOf([action(pcr, 'Calling EFI Application from Boot Option', 'cd'.repeat(32))]);
  expect(await policyFor(consoleOf(log))).toMatchObject({
    releases: [],
    hasUnnamed: true,
    said: expect.stringContaining('may be a program'),
  });
});

it.each([
  ['', /lacks/],
  [consoleOf(logOf([])).replace(/PCR 2 event.*/, ''), /lacks/],
  [consoleOf(logOf([], image.programs.toReversed())), /not this image/],
  [consoleOf(logOf([])).replace(key, 'ef'.repeat(32)), /pass its key/],
])('refuses an output that is incomplete, or from another image or machine (%#)', async (output, message) => {
  await expect(policyFor(output)).rejects.toThrow(message);
});

it('refuses a truncated event log', () => {
  expect(() => describeBootEvents(logOf([]).subarray(0, -1))).toThrow(RangeError);
});
