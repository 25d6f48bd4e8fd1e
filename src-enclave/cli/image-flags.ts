// Declares the commands for the measured server image (`policy` and `tpm-key`), and the flags that describe an attested machine.

import { output, type Flag } from './flags.ts';
import type { CommandText } from './program-parts.ts';

export const tpmFlag: Flag = ['--tpm <device>', 'the TPM, or the Unix socket of an emulated one', '/dev/tpmrm0'];

export const snpFlags: readonly Flag[] = [
  ['--snp-firmware <file>', 'the OVMF that an SEV-SNP guest is started with: gives its launch digest'],
  ['--vcpus <n>', 'processors of that guest'],
  ['--vcpu-type <name>', 'their QEMU model: EPYC-v4, EPYC-Milan, EPYC-Genoa or EPYC-Turin'],
];

export const imageCommands: readonly CommandText[] = [
  {
    name: 'policy',
    arguments: { '<image...>': 'cloister.efi, or the folder that npm run image made' },
    summary: 'make and sign an attestation policy from an image',
    flags: [
      [
        'Machines with a TPM:',
        ['--tpm-key <hash...>', 'those that may be the server, as cloister tpm-key prints them'],
        ['--hospital-tpm-key <hash...>', 'those that may be hospitals, where the terms ask hospitals for evidence'],
      ],
      ['Confidential machines:', ...snpFlags],
      [
        'The policy:',
        ['--out <file>', 'the file', 'policy.json'],
        ['--name <text>', 'its name', 'Cloister image'],
        ['--policy-version <n>', 'higher than that of the policy that it replaces', '1'],
        ['--days <n>', 'how long it holds', '90'],
        ['--rules <file>', 'JSON with more of what a policy can ask, such as minTcb'],
        ['--sign <pem...>', 'Ed25519 private keys that sign it'],
      ],
      output,
    ],
    examples: `
Examples:
  $ cloister policy image --tpm-key 5d1c… --sign signer.pem
      this image, on the machine with this TPM
  $ cloister policy image --snp-firmware OVMF.amdsev.fd --vcpus 4 --vcpu-type EPYC-Genoa --rules rules.json --sign signer.pem
      this image, in any SEV-SNP guest of that shape
`,
    run: async (asked, ...images) =>
      await (
        await import('./policy-command.ts')
      ).makePolicy(
        images.flatMap((image) => image ?? []),
        asked,
      ),
  },
  {
    name: 'tpm-key',
    summary: 'print the key that a policy enrols this machine’s TPM by',
    flags: [['This computer:', tpmFlag], output],
    examples: `
Examples:
  $ cloister tpm-key
      on the machine itself; the image prints the same on its console
`,
    run: async (asked) => await (await import('./policy-command.ts')).printTpmKey(asked),
  },
];
