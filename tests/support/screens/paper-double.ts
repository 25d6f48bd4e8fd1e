// The test double of the calls for the report for a journal. The product writes each report from the double's runs, studies and offices.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { withEdit } from '../../../src-enclave/workflows/host/paper-texts.ts';
import type { Handlers } from '../../../src-enclave/common/ipc/contract.ts';
import { factsOfRun } from '../../../src-enclave/reports/journal/facts-of-run.ts';
import { factsOfHospital, factsOfOffice } from '../../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperFacts } from '../../../src-enclave/reports/journal/facts.ts';
import { writeManuscript } from '../../../src-enclave/reports/journal/manuscript.ts';
import type {
  AppContract,
  OfficeRecord,
  PaperSubject,
  PaperTexts,
  RunRecord,
  StudyView,
} from '../../../src-main/contract/index.ts';

type Subjects = {
  readonly runs: readonly RunRecord[];
  readonly studies: readonly StudyView[];
  readonly offices: readonly OfficeRecord[];
};

function factsOf({ runs, studies, offices }: Subjects, { of, id }: PaperSubject): PaperFacts {
  if (of === 'run')
    return factsOfRun(
      expectDefined(
        runs.find(({ summary }) => summary.id === id),
        'run',
      ),
      null,
    );
  if (of === 'study') {
    const study = expectDefined(
      studies.find((one) => one.id === id),
      'study',
    );
    return factsOfHospital(study, study.progress, null);
  }
  const { study, view } = offices.find((one) => one.id === id) ?? {};
  if (!study || !view) throw new TypeError('the office has no study');
  return factsOfOffice({ terms: study.terms, view, threshold: null });
}

export function paperDouble(state: Subjects): Handlers<AppContract>['papers'] {
  const texts = new Map<string, PaperTexts>();
  return {
    get: ({ subject, language }) => writeManuscript(factsOf(state, subject), texts.get(subject.id) ?? {}, language),
    edit: ({ subject, ...edit }) => void texts.set(subject.id, withEdit(texts.get(subject.id) ?? {}, edit)),
    export: () => ({ folderName: 'exports', fileName: 'report', checkedAccuracy: null }),
  };
}
