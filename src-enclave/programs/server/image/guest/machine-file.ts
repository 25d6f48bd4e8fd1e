// Defines machine.json, which holds everything that an operator can configure in the image. The file is not measured, so it allows only a
// fixed set of options. None of them can start a program, name a path outside the study and home disks, or put state where the operator can read it.

import { z } from 'zod';
import { isNetworkAccelerator } from '../../../../common/base/accelerator-address.ts';
import { Failure, orFail } from '../../../../common/base/failure.ts';
import { parseJsonBytes } from '../../../../common/base/json.ts';
import { flagOf } from '../../../../common/options/option.ts';

export const machineFileName = 'machine.json';

const file = z.string().regex(/^[\p{L}\p{N}_][\p{L}\p{N}_. -]*$/u, 'must be the name of a file on the study disk');
const disk = z.string().regex(/^[a-z][a-z0-9]*$/, 'must be auto or the name of a disk, such as vdc');
const value = z.union([z.string().regex(/^\P{Cc}+$/u), z.number()]);
const addressRule = 'must be dhcp or an IPv4 address such as 10.0.2.15/24';

const common = {
  address: z.union([z.literal('dhcp'), z.cidrv4(addressRule)], addressRule),
  gateway: z.ipv4().optional(),
  /** The network card to use. If omitted, the first card with a link is used. */
  mac: z.mac().optional(),
  evidence: z.enum(['tpm', 'tsm']),
  collateral: z.array(file).optional(),
  /** The disk for the encrypted state. If omitted, the state is kept in memory. */
  stateDisk: disk.optional(),
};
const serverSchema = z.strictObject({
  ...common,
  serve: file,
  port: z.int().min(1).max(65_535).optional(),
  metricsPort: z.int().min(1024).max(65_535).optional(),
  /** The disk with the sealed pad books. By default, every tar archive is searched, including the study disk. */
  pads: disk.optional(),
});

const joinFlags = z.enum([
  'approve',
  'approveSoftware',
  'membersCode',
  'officeKey',
  'server',
  'dataset',
  'study',
  'map',
  'epsilon',
  'delta',
  'threads',
  'arithmetic',
  'pad',
  'accelerator',
  'masks',
]);
const joinSwitches = ['withoutWithdrawn', 'trustOffice', 'confirmLabels'] as const;
const hospitalSchema = z.strictObject({
  ...common,
  join: file,
  nameserver: z.ipv4().optional(),
  /** The ext4 disk that holds the hospital's data folder. */
  homeDisk: disk,
  passphraseFile: file,
  flags: z.partialRecord(joinFlags, value),
  withoutWithdrawn: z.boolean().optional(),
  trustOffice: z.boolean().optional(),
  confirmLabels: z.boolean().optional(),
});

export type Machine = z.infer<typeof serverSchema> | z.infer<typeof hospitalSchema>;

/** @throws Failure option-invalid. */
export function readMachineFile(bytes: Uint8Array): Machine {
  const json = orFail('option-invalid', `${machineFileName} is not valid JSON.`, () => parseJsonBytes(bytes));
  const isHospital = typeof json === 'object' && json !== null && 'join' in json;
  const { data: machine, error } = (isHospital ? hospitalSchema : serverSchema).safeParse(json);
  if (machine === undefined) {
    const faults = error.issues.map(({ path, message }) => [...path, message].join(' '));
    throw new Failure(
      'option-invalid',
      `${machineFileName}: ${faults.join('; ')}. See docs/server.md for the file’s format.`,
    );
  }
  if (machine.evidence === 'tsm' && machine.stateDisk !== undefined)
    throw new Failure(
      'option-invalid',
      'A confidential VM must keep its state in memory, because its TPM belongs to the host, which could read the disk key. Remove stateDisk.',
    );
  if (machine.address === 'dhcp' && machine.gateway !== undefined)
    throw new Failure('option-invalid', 'With DHCP, the gateway comes from the lease. Remove gateway.');
  if ('serve' in machine && machine.metricsPort === (machine.port ?? defaultPort))
    throw new Failure('option-invalid', 'The server and its metrics cannot share a port. Change metricsPort.');
  if ('join' in machine) expectUsableFlags(machine.flags);
  return machine;
}

/** @throws Failure option-invalid. */
function expectUsableFlags({ pad, accelerator }: z.infer<typeof hospitalSchema>['flags']): void {
  if (pad !== undefined && !file.safeParse(pad).success)
    throw new Failure('option-invalid', `${machineFileName}: pad must be the name of a folder on the home disk.`);
  if (accelerator !== undefined && !String(accelerator).split(',').every(isNetworkAccelerator))
    throw new Failure(
      'option-invalid',
      `${machineFileName}: accelerator must be one or two addresses such as 10.0.2.9:7300.`,
    );
}

/** Returns the name of the study office's file that identifies the study. */
export const studyFileOf = (machine: Machine): string => ('join' in machine ? machine.join : machine.serve);

const defaultPort = 7443;
/** The folder in which the server finds the disks with pad books. */
export const padDisksFolder = '/dev/pads';
/** Where a hospital's home disk is mounted. */
export const homeFolder = '/home';

/** Builds the arguments for `cloister`, which runs in the study disk's folder. */
export function commandOf(machine: Machine, state: string): readonly string[] {
  const { evidence, collateral = [] } = machine;
  const [command, own] =
    'join' in machine
      ? [
          'join',
          {
            ...machine.flags,
            pad: machine.flags.pad && `${homeFolder}/${machine.flags.pad}`,
            passphraseFile: machine.passphraseFile,
          },
        ]
      : [
          'serve',
          {
            listen: `0.0.0.0:${machine.port ?? defaultPort}`,
            metrics: machine.metricsPort && `0.0.0.0:${machine.metricsPort}`,
            pads: padDisksFolder,
          },
        ];
  const flags = Object.entries({ ...own, state, evidence }).filter(([, given]) => given !== undefined);
  return [
    command,
    studyFileOf(machine),
    ...flags.map(([name, given]) => `${flagOf(name)}=${given}`),
    ...collateral.map((name) => `--collateral=${name}`),
    ...('join' in machine && machine.flags.accelerator !== undefined ? ['--shielded'] : []),
    ...joinSwitches.filter((name) => 'join' in machine && machine[name] === true).map(flagOf),
  ];
}
