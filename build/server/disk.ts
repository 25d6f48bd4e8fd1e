// node build/server/disk.ts SOURCE DISK: writes the boot disk or a study disk in a platform's format (docs/server-platforms.md).

import { Command } from 'commander';
import { Failure } from '../../src-enclave/base/failure.ts';
import { diskExtensions, writeDisk } from './disk-formats.ts';

const [source = '', target = ''] = new Command('node build/server/disk.ts')
  .argument('<source>', 'a raw disk such as cloister.img, or a study folder with machine.json')
  .argument('<disk>', `the file to write, whose extension selects the format: ${diskExtensions.join(', ')}`)
  .parse().args;
try {
  writeDisk(source, target);
  process.stdout.write(`Made ${target}\n`);
} catch (error) {
  if (!(error instanceof Failure)) throw error;
  process.stderr.write(`error: ${error.message}\n`);
  process.exitCode = 2;
}
