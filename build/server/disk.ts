// node build/server/disk.ts SOURCE DISK: writes the boot disk, a study disk or a state disk in a platform's format
// (docs/server.md#import-the-disks-on-your-platform).

import { Command } from 'commander';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import { diskExtensions, writeDisk, writeStateDisk } from './disk-formats.ts';

const command = new Command('node build/server/disk.ts')
  .argument('[source]', 'a raw disk such as cloister.img, or a study folder with machine.json')
  .argument('[disk]', `the file to write, whose extension selects the format: ${diskExtensions.join(', ')}`)
  .option('--state <disk>', 'write a blank state disk instead, for a cloud that encrypts its volumes')
  .parse();
const { state } = command.opts<{ state?: string }>();
const [source = '', target = state ?? ''] = command.args;
try {
  if (command.args.length !== (state === undefined ? 2 : 0))
    throw new Failure('option-invalid', 'Pass either SOURCE and DISK, or --state DISK.');
  if (state === undefined) writeDisk(source, target);
  else writeStateDisk(target);
  process.stdout.write(`Made ${target}\n`);
} catch (error) {
  if (!(error instanceof Failure)) throw error;
  process.stderr.write(`error: ${error.message}\n`);
  process.exitCode = 2;
}
