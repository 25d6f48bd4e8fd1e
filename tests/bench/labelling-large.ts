// Measures how responsive labelling is on a large dataset of made-up letters, with the built-in model and the enclave's own handlers. A key
// is pressed every 200 ms while the ranking runs. Its latency counts from the moment that it was due, so it includes a blocked event loop.
//
//   node tests/bench/labelling-large.ts [--letters 50000] [--answers 100]

import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { createDataService } from '../../src-enclave/programs/desktop/data/data-service.ts';
import { labellingProgressSchema } from '../../src-enclave/common/schemas/datasets/labelling.ts';
import { openTextReader } from '../../src-enclave/workflows/runs/labelling/text-reader.ts';
import { noKeystore } from '../../src-enclave/security/storage/keystore.ts';
import { importFile, modelsInTest, passphrase, prepareStore } from '../support/steward.ts';
import { hasDelirium, labellingAnswers, writeUnlabelledLetters } from '../support/unlabelled-letters.ts';

const { values } = parseArgs({
  options: { letters: { type: 'string', default: '50000' }, answers: { type: 'string', default: '100' } },
});
const say = (line: string): boolean => process.stdout.write(`${line}\n`);
const megabytes = (): string => `${Math.round(process.memoryUsage.rss() / 1e6)} MB`;
const [dataset, pauseMs] = ['letters', 200];
const home = mkdtempSync(join(tmpdir(), 'labelling-large-'));
let rankedAt = 0;
prepareStore(home);
const service = createDataService({
  ...modelsInTest,
  dataRoot: home,
  keystore: noKeystore,
  nowMs: () => Date.now(),
  paths: [],
  openReader: async (model) =>
    await openTextReader({ cores: availableParallelism(), storeRoot: join(tmpdir(), 'no-models') }, model),
  emit: (_name, payload) => {
    const { ranking, hasModelFailed } = labellingProgressSchema.partial().parse(payload);
    if (hasModelFailed === true) throw new Error('The model failed.');
    if (ranking?.isDone === true) rankedAt ||= performance.now();
  },
  onTestRunImported: () => {},
});
try {
  await service.vault.unlock(passphrase);
  const path = join(home, 'letters.csv');
  writeUnlabelledLetters(path, Number(values.letters));
  await importFile(service.vault.expectOpen(), path, labellingAnswers('classification', { description: 'confusion' }));
  say(`Memory after the import: ${megabytes()}`);

  const { labelling } = service.handlers;
  const begun = performance.now();
  const first = await labelling.show({ dataset });
  let { shown } = first;
  say(`First letter: ${Math.round(performance.now() - begun)} ms, with ${first.matches.length} matches`);
  const latencies = [];
  while (shown !== null && latencies.length < Number(values.answers)) {
    const due = performance.now() + pauseMs;
    await delay(pauseMs);
    const labels = [hasDelirium(shown.first) ? 0 : 1];
    ({ shown } = await labelling.answer({ dataset, row: shown.row, state: 'given', labels, by: 'A' }));
    latencies.push(Math.round(performance.now() - due));
  }
  latencies.sort((a, b) => a - b);
  say(`Answer: median ${latencies[latencies.length >> 1]} ms, worst ${latencies.at(-1)} ms of ${latencies.length}`);
  const isRanked = (): boolean => rankedAt > 0;
  while (!isRanked()) await delay(pauseMs);
  const seconds = (rankedAt - begun) / 1000;
  const { candidates } = (await labelling.show({ dataset })).progress.ranking;
  say(`Full ranking: ${seconds.toFixed(1)} s for ${candidates} candidates. Memory: ${megabytes()}`);
} finally {
  await service.end();
  rmSync(home, { recursive: true });
}
