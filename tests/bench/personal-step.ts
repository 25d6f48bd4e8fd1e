// What it costs to bound each person's part in a step: in turns with a plain step on the same texts, as `cloister train` has them by itself.
// Usage: node tests/bench/personal-step.ts [ROWS]

import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { prepareRun } from '../../src-enclave/workflows/runs/prepare-run.ts';

const rows = Number(process.argv[2] ?? 16);
const choices = trainSchema.parse({ engine: 'onnx', arithmetic: 'float32', threads: 2 });
const options = resolveRunOptions('train', choices, { cores: 2, storeRoot: 'unused', given: [] });
const prepared = await prepareRun(options, null);
const { session, initial } = prepared;
const texts = prepared.texts.train.slice(0, rows);
const people = texts.map((_, person) => person);
const dropout = { seed: 1, step: 1 };
const ways = {
  plain: async () => void (await session.step(texts, rows, rows, initial, dropout)),
  byPerson: async () => void (await session.stepByPerson(texts, people, { batchSize: rows, clipNorm: 1 }, initial)),
};
const timed = async (way: () => Promise<void>): Promise<number> => {
  const since = performance.now();
  await way();
  return performance.now() - since;
};
const ratios: number[] = [];
for (let lap = 0; lap < 22; lap++) {
  const plain = await timed(ways.plain);
  const byPerson = await timed(ways.byPerson);
  // The first two build their sessions.
  if (lap > 1) ratios.push(byPerson / plain);
}
process.stdout.write(`${rows} rows, one a person: ${median(ratios).toFixed(2)} times a plain step\n`);
await prepared.dispose();
