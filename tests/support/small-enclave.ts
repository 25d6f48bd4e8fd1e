// The real enclave process and the real simulation, on a few rows of a small file (argument `--rows FOLDER`, as writeSmallData
// leaves it), whatever is asked for. It rests after each round, so that a test can get in between however fast the rounds are.

import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { openParentPort } from '../../src-enclave/common/base/enclave-port.ts';
import { unconfined } from './unconfined.ts';
import { startEnclave } from '../../src-enclave/programs/desktop/start-enclave.ts';
import { simulate } from '../../src-enclave/workflows/simulation/simulate.ts';

const restMs = 150;

const { values } = parseArgs({ options: { 'data-root': { type: 'string' }, rows: { type: 'string' } } });
const port = openParentPort();
const { 'data-root': dataRoot, rows } = values;
if (port === null || dataRoot === undefined || rows === undefined)
  throw new TypeError('start it as a child, with --data-root and --rows');
const data = {
  data: join(rows, 'data.csv'),
  task: 'pair',
  text: 'chq',
  pair: 'faq',
  label: 'entails',
  split: { kind: 'file', path: join(rows, 'split.json') },
} as const;

await startEnclave({
  confine: async () => unconfined,
  port,
  dataRoot,
  simulate: async function* (options, signal, parts) {
    // These rows name no hospital.
    const partition =
      options.partition.kind === 'hospital' ? ({ kind: 'dirichlet', alpha: 0.5 } as const) : options.partition;
    for await (const event of simulate({ ...options, ...data, partition, threads: 1 }, signal, parts)) {
      yield event;
      if (event.kind === 'round') await pause(restMs);
    }
  },
  exit: () => process.exit(0),
});
