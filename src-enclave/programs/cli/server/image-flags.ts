// Declares the commands for the measured server image (`policy` and `tpm-key`), and the flags that describe an attested machine.

import { output, type Flag } from '../flags.ts';
import type { TopCommand } from '../program-parts.ts';

export const tpmFlag: Flag = ['--tpm <device>', 'TPM device, or the Unix socket of a TPM emulator', '/dev/tpmrm0'];

export const snpFlags: readonly Flag[] = [
  ['--snp-firmware <file>', 'OVMF firmware of the SEV-SNP guest, used to compute its launch digest'],
  ['--vcpus <n>', 'number of virtual CPUs of the SEV-SNP guest'],
  ['--vcpu-type <name>', 'QEMU CPU model: EPYC-v4, EPYC-Milan, EPYC-Genoa or EPYC-Turin'],
];

export const imageCommands: readonly TopCommand[] = [
  {
    name: 'policy',
    role: 'office',
    arguments: { '<image...>': 'cloister.efi, or the folder created by npm run image' },
    summary: 'create and sign an attestation policy for a server image',
    flags: [
      [
        'Machines with a TPM:',
        ['--tpm-key <hash...>', 'TPM keys of the machines allowed to run the server, from cloister tpm-key'],
        [
          '--hospital-tpm-key <hash...>',
          'TPM keys of the hospitals’ machines, if the terms require them to be attested',
        ],
        ['--boot-log <file...>', 'saved console output of machines whose firmware measures non-standard events'],
      ],
      ['Confidential virtual machines:', ...snpFlags],
      [
        'Policy:',
        ['--out <file>', 'file to write', 'policy.json'],
        ['--name <text>', 'name of the policy', 'Cloister image'],
        ['--policy-version <n>', 'version number; must be higher than that of the policy it replaces', '1'],
        ['--days <n>', 'number of days for which the policy is valid', '90'],
        ['--rules <file>', 'JSON file with additional requirements, such as minTcb'],
        ['--sign <pem...>', 'Ed25519 private keys to sign the policy with'],
      ],
      output,
    ],
    examples: [
      ['policy image --tpm-key 5d1c… --sign signer.pem', 'accept this image on the machine with this TPM'],
      [
        'policy image --snp-firmware OVMF.amdsev.fd --vcpus 4 --vcpu-type EPYC-Genoa --rules rules.json --sign signer.pem',
        'accept this image in any SEV-SNP guest with this firmware and these CPUs',
      ],
    ],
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
    role: 'server',
    summary: 'print this machine’s TPM key hash for use in a policy',
    flags: [['Options:', tpmFlag], output],
    examples: [['tpm-key', 'run this on the machine with the TPM; the image also prints the hash on its console']],
    run: async (asked) => await (await import('./policy-command.ts')).printTpmKey(asked),
  },
];
