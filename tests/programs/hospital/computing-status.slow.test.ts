// A hospital that computes must not say that it waits. Its status is read whenever its engine runs, in a whole study of the tiny model.

import { expect, it, onTestFinished, vi } from 'vitest';
import { noProgress, withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { HospitalStatusFile } from '../../../src-enclave/programs/hospital/hospital-status-file.ts';
import { describeStanding } from '../../../src-enclave/programs/hospital/hospital-status.ts';
import { acting, openRecordedStudy } from '../../support/federation/recorded-study.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { wardNotes } from '../../support/ward-notes.ts';

it.each(['rounds', 'steps'])('states what a hospital computes, when it trains in %s', async (mode) => {
  const study = await openRecordedStudy({
    folder: temporaryFolder(),
    flags: `--hospitals ash,birch,cedar --max-tokens 16 --together ${mode} --rounds 2 --epochs 1 --results pooled --compare-alone`,
    rowsOf: (name) => wardNotes(name, 40),
    ash: { ownRows: 4 },
  });
  let progress = noProgress(0);
  const sentences = new Set<string>();
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { compile } = OnnxExecutor.prototype;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(HospitalStatusFile.prototype, 'apply').mockImplementation((event) => {
    if (acting.getStore() === 'ash') progress = withEvent(progress, { event, atMs: 0 }, true);
  });
  vi.spyOn(OnnxExecutor.prototype, 'compile').mockImplementation(async function (this: OnnxExecutor, program) {
    const compiled = await compile.call(this, program);
    const run: typeof compiled.run = async (...inputs) => {
      if (acting.getStore() === 'ash') sentences.add(describeStanding(progress, { ...study, hospital: 'ash' }));
      return await compiled.run(...inputs);
    };
    return { ...compiled, run };
  });
  await Promise.all(study.terms.hospitals.map(study.join));
  expect([...sentences].filter((sentence) => /wait/i.test(sentence))).toEqual([]);
  for (const work of [/fitting the linear models/, /evaluating the final model/, /local-only model/])
    expect([...sentences]).toContainEqual(expect.stringMatching(work));
});
