// Made-up states of a real study whose server is not attested.

import { membersCode } from '../../../src-enclave/common/schemas/study/key-code.ts';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { emptyState, type AppState, type Scenario } from './app-double.ts';
import { officeOf } from './office-scenarios.ts';
import { invitedStudy, studyView } from './study-views.ts';
import { changedTerms } from '../federation/changed-terms.ts';

const serverKey = '7d'.repeat(32);

export function unattested({ terms, progress, ...study }: StudyView): StudyView {
  const { proof } = progress;
  return {
    ...study,
    policy: null,
    terms: changedTerms(terms, {
      isSimulated: false,
      mayAddHospitals: undefined,
      unattested: { serverKey },
      aggregation: { rule: 'mean', secure: true },
      minimumHospitals: terms.hospitals.length,
    }),
    progress: {
      ...progress,
      proof: proof && { ...proof, kind: 'server-key', class: 'unattested', facts: { serverKey }, checks: [] },
    },
  };
}

function comparingStudy(): StudyView {
  const { terms, progress, ...study } = studyView();
  const members = terms.hospitals.map((hospital, at) => ({ hospital, keys: at === 1 ? 2 : 1 }));
  const code = membersCode(study.termsHash, terms.hospitals);
  return {
    ...study,
    terms: { ...terms, ownKeys: true },
    progress: { ...progress, phase: 'waiting-round', members: { code, members, awaited: [], state: 'asked' } },
  };
}

const withStudy = (study: StudyView): AppState => ({ ...emptyState(), studies: [unattested(study)] });
const place = `#/studies/${studyView().id}`;

export const unattestedScenarios: readonly Scenario[] = [
  { name: 'unattested-invited', place, state: () => withStudy(invitedStudy()) },
  {
    name: 'unattested-flower',
    place,
    state: () => {
      const study = unattested(invitedStudy());
      const inRounds = { steps: null, counts: undefined, aggregation: 'fedavg' } as const;
      const terms = changedTerms(study.terms, { ...inRounds, unattested: undefined, flower: { app: '5a'.repeat(32) } });
      return { ...emptyState(), studies: [{ ...study, terms }] };
    },
  },
  { name: 'unattested-forbidden', place, state: () => withStudy({ ...invitedStudy(), isForbidden: true }) },
  { name: 'unattested-compare', place, state: () => withStudy(comparingStudy()) },
  { name: 'unattested-list', place: '#/studies', state: () => withStudy(studyView()) },
  { name: 'unattested-trust', place: '#/trust/server', state: () => withStudy(studyView()) },
  {
    name: 'unattested-office',
    place: '#/studies/0123456789abcdef',
    state: () => ({
      ...emptyState(),
      offices: [officeOf(unattested(studyView()), {}, { state: 'offline', view: null })],
    }),
  },
];
