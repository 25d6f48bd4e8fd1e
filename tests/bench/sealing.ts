// Measures the CPU time that sealing adds to a study, with its server and three hospitals in this process. Training in rounds is the worst
// case, because each hospital writes a checkpoint after every step. The first run warms up and is not counted.
// Usage: node tests/bench/sealing.ts [PAIRS]

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSimulateOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { sealFolder, deriveFolderKey } from '../../src-enclave/common/base/sealed-folders.ts';
import { isPlainInRun } from '../../src-enclave/security/storage/plain-files.ts';
import { createProtocolRounds } from '../../src-enclave/programs/desktop/runs/protocol-rounds.ts';
import { isSealedFile } from '../../src-enclave/common/base/read-if-exists.ts';
import { simulate } from '../../src-enclave/workflows/simulation/simulate.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-sealing-'));

/** One key seals the folders of all parties here, so the settings of the hospitals' adapters need their own exception. */
const isPlain = (file: string): boolean => isPlainInRun(file) || /adapter\/.*\.json$/.test(file);

async function cpuSeconds(isSealed: boolean): Promise<number> {
  const out = join(folder, 'run');
  const flags = { out, together: 'rounds', secureAggregation: false, rounds: '1', epochs: '1', local: false };
  const options = parseSimulateOptions(flags, { cores: 1, storeRoot: join(folder, 'models') });
  const release = sealFolder(out, isSealed ? deriveFolderKey(randomBytes(32), 'bench') : null, isPlain);
  const before = process.cpuUsage();
  for await (const _ of simulate(options, new AbortController().signal, createProtocolRounds()));
  const { user, system } = process.cpuUsage(before);
  release();
  if (isSealedFile(join(out, 'federation/hospital-1/rounds/1.adapter')) !== isSealed)
    throw new Error('The run was not sealed.');
  rmSync(out, { recursive: true });
  return (user + system) / 1e6;
}

try {
  await cpuSeconds(false);
  process.stdout.write(`${cpus()[0]?.model}\n`);
  for (let pair = 0; pair < Number(process.argv[2] ?? 4); pair++) {
    const isSealedFirst = pair % 2 === 0;
    const [first, second] = [await cpuSeconds(isSealedFirst), await cpuSeconds(!isSealedFirst)];
    const [sealed, plain] = isSealedFirst ? [first, second] : [second, first];
    process.stdout.write(
      `sealed ${sealed.toFixed(1)} s, plain ${plain.toFixed(1)} s, ratio ${(sealed / plain).toFixed(3)}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
