// Fits the linear stage on made-up rows with many labels, and compares its probabilities on new rows with how often they are right. The
// encoder is a stand-in of six features. Usage: node tests/bench/label-calibration.ts [--rows 20000] [--labels 500]

import { parseArgs } from 'node:util';
import { plusWords } from '../../src-enclave/ml/model/heads/word-head.ts';
import { labelsOf } from '../../src-enclave/ml/model/objectives/objective.ts';
import { revisionFor } from '../../src-enclave/common/wire/linear-sums.ts';
import { decide } from '../../src-enclave/ml/tasks/multi-label/decision.ts';
import { fitLinearStage } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { codedRows } from '../support/coded-rows.ts';
import { adapterLogits, initialAdapter, linearTask, toyEncoder } from '../support/linear-rows.ts';

const { values } = parseArgs({
  options: { rows: { type: 'string', default: '20000' }, labels: { type: 'string', default: '500' } },
});
const [rows, classes] = [Number(values.rows), Number(values.labels)];
const space = { classes, isMultiLabel: true };
const shape = { ...space, revision: revisionFor(linearTask(space).labels) } as const;
const site = new LinearSite({ ...shape, train: codedRows(classes, rows), encoder: toyEncoder });
const { model } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
const { userCPUTime, maxRSS } = process.resourceUsage();
process.stdout.write(
  `Calibrated on ${model.decision?.rows ?? 0} rows × ${classes} labels: ${Math.round(userCPUTime / 1e6)} CPU s, ${Math.round(maxRSS / 1e3)} MB\n`,
);

const test = codedRows(classes, 5000, rows);
for (const decision of [model.decision, null]) {
  const bins = [0.99, 0.9, 0.7, 0.5, 0.1, 0.01, 0].map((from) => ({ from, count: 0, expected: 0, right: 0 }));
  for (const text of test) {
    const { probabilities } = decide(plusWords(adapterLogits(model.adapter, text), model.words, text.source), decision);
    for (const [label, probability] of probabilities.entries()) {
      const bin = bins.find(({ from }) => probability >= from);
      if (bin === undefined) throw new RangeError('a probability is not a number');
      bin.count++;
      bin.expected += probability;
      bin.right += Number(labelsOf(text).includes(label));
    }
  }
  process.stdout.write(decision ? 'With calibration\n' : 'Without calibration\n');
  for (const { from, count, expected, right } of bins.filter((bin) => bin.count > 0))
    process.stdout.write(
      `  from ${from}: ${count} predictions, mean ${(expected / count).toFixed(4)}, right ${(right / count).toFixed(4)}\n`,
    );
}
