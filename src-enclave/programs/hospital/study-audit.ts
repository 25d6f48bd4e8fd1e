// Tests what a study's model reveals about this hospital's rows, with the rows and the split that the study used. Nothing is sent.

import { existsSync } from 'node:fs';
import { Failure } from '../../common/base/failure.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { auditAdapter, type MembershipTest } from '../../workflows/runs/evaluation/membership-test.ts';
import type { DataQuestions } from './data-questions.ts';
import { adapterFolderIn, whileOpen } from './open-study-resources.ts';

/** @throws Failure option-invalid, run-nothing-to-export, data-empty, and the failures of opening the study. */
export async function auditStudyModel(
  job: HospitalJob,
  data: DataQuestions,
  signal: AbortSignal,
): Promise<MembershipTest> {
  return await whileOpen(
    job,
    { data },
    {
      expect: ({ terms, validates }) => {
        if (validates)
          throw new Failure(
            'option-invalid',
            'This hospital only validates the model, so none of its rows were used for training.',
          );
        if (!existsSync(adapterFolderIn(job.folder, terms.isSimulated)))
          throw new Failure(
            'run-nothing-to-export',
            'This study folder has no model: either no round is complete yet, or the server keeps the model.',
          );
      },
      work: async ({ invitation: { terms }, model }) => {
        const untrained = { session: model.session(), executor: model.executor(), initial: await model.initial() };
        const subject = { ...untrained, texts: model, recipe: terms.recipe };
        return await auditAdapter(adapterFolderIn(job.folder, terms.isSimulated), subject, signal);
      },
    },
  );
}
