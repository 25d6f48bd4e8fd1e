// Results say which model was kept, and show the linear stage on the same test rows.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { closingTable } from '../../src-enclave/programs/cli/train/closing-table.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { mainMetrics } from '../../src-enclave/common/schemas/results/run-finding.ts';
import { readLineage } from '../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { runHere, cliHere } from '../support/cli-here.ts';
import { resultOf } from '../support/cli-process.ts';
import { longLetters, writeLongLetters } from '../support/long-letters.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { reportFiles } from '../../src-enclave/common/schemas/study/office.ts';

const computing = '--threads 1 --engine onnx';

async function place() {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const data = [...writeLongLetters(folder, longLetters(60)), ...`--split 60/15/25 ${computing}`.split(' ')];
  const run = (line: string, interruptAt?: (event: RunEvent) => boolean) =>
    runHere([...line.split(' '), ...data, '--model', 'tiny'], folder, interruptAt);
  return { folder, data, run, read: (...path: string[]) => readFileSync(join(folder, ...path), 'utf8') };
}

// Without word features, the linear stage learns nothing from the tiny model's random vectors, so the fine-tuned adapter is kept.
it.each(['train', 'simulate --no-local --hospitals 3 --together steps'])(
  '%s shows the linear stage after a resume',
  async (command) => {
    const { folder, run, read } = await place();
    const linear = resultOf(await run(`${command} --no-words --adapter head --out head`));
    const { auroc, macroF1, keptModel, fineTuning } = mainMetrics(linear) ?? {};
    expect([keptModel, fineTuning]).toEqual(['linear-stage', 'head-only']);
    for (const text of [closingTable(linear), read('head/report.html')]) {
      expect(text).toContain('Fine-tuning did not run');
      expect(text).not.toMatch(/fine-tuned/i);
    }

    const stopped = await run(`${command} --no-words --epochs 1 --out run`, ({ kind }) => kind === 'step');
    expect(stopped.exitCode).toBe(130);
    expect(readLineage(join(folder, 'run/linear-adapter'))[0].fineTuning).toBe('not-reached');
    const result = resultOf(await runHere([command.split(' ')[0] ?? '', '--resume', 'run'], folder));
    expect(mainMetrics(result)).toMatchObject({ keptModel: 'fine-tuned', linearStage: { auroc, macroF1 } });
    expect(closingTable(result)).toMatch(/Word-count baseline .*\n +Linear stage .*\n +Fine-tuned model \(kept\)/);
    expect(readLineage(join(folder, 'run'))[0].fineTuning).toBe('kept');
  },
);

it('cross-validates the linear stage too, across a resume', async () => {
  const { folder, run } = await place();
  const stopped = await run(
    'train --folds 2 --no-words --epochs 1 --out run',
    (event) => event.kind === 'status' && event.fold?.done === 1,
  );
  expect(stopped.exitCode).toBe(130);
  const result = resultOf(await runHere(['train', '--resume', 'run'], folder));
  expect(result.test?.linearStage?.finding).toMatchObject({ cases: 15, others: 45 });
  expect(closingTable(result)).toContain('Model kept in each fold');
});

it('pools the linear stage in a study, and names the kept model in its report and cards', async () => {
  const { folder, data, read } = await place();
  await cliHere(['model', 'add', join(folder, 'tiny')], folder, join(folder, 'store'));
  const recipe = '--task classification --model tiny --labels no,yes --no-words --together steps --rounds 2 --epochs 1';
  const own = data.toSpliced(data.indexOf('--task'), 2);
  const { view, saved } = await runStudyHere({
    folder,
    study: `${recipe} --licence MIT --secure-aggregation --results pooled`.split(' '),
    hospitals: { ash: own, birch: own, cedar: own },
  });
  const { model, linear } = view.counts?.[0]?.pooled ?? {};
  expect(view.fineTuning).toBe('kept');
  expect(linear).toMatchObject({ examples: model?.examples });
  expect(linear?.loss).not.toBe(model?.loss);
  const [first = '', last = ''] = saved;
  expect(read(first, 'README.md')).toContain('The model is the linear stage');
  expect(read(last, 'README.md')).toContain('The fine-tuned model was kept.');
  expect(read(last, '..', reportFiles.en)).toMatch(/Linear stage.*The fine-tuned model was kept/s);
  expect(readLineage(join(folder, 'ash'))[0].fineTuning).toBe('kept');
});
