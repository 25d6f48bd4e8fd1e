import { expect, it } from 'vitest';
import type { StudyTerms, StudyView } from '../../../src-main/contract/index.ts';
import { protectionsOf } from '../../../src-renderer/features/study-page/protections.ts';
import { finishedStudy } from '../../support/screens/study-views.ts';
import { unattested } from '../../support/screens/unattested-scenarios.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const study = unattested({ ...finishedStudy(), hidingEpsilon: null });
const terms: StudyTerms = { ...study.terms, ownKeys: true };
const idsOf = (own: StudyView | null, change: TermsChange = {}): string[] =>
  protectionsOf(changedTerms(terms, change), own).map(({ id }) => id);

function withMembers(state: 'confirmed' | 'unconfirmed'): StudyView {
  return { ...study, progress: { ...study.progress, members: { code: '', members: [], awaited: [], state } } };
}

it('lists the protections that a study did without', () => {
  expect(idsOf(withMembers('confirmed'))).toEqual([
    'secure',
    'notPrivate',
    'notAttested',
    'codeConfirmed',
    'encrypted',
  ]);
  expect(idsOf(study, { aggregation: 'fedavg' })).toContain('notSecure');
  expect(idsOf(study, { minimumHospitals: 2 })).toContain('securePair');
});

it('says what this hospital did, which the study office does not know', () => {
  expect(idsOf(withMembers('unconfirmed'))).toContain('officeTrusted');
  expect(idsOf({ ...study, hidingEpsilon: 2 })).toContain('ownPrivate');
  expect(idsOf(null)).toContain('codeUnknown');
});

it('claims no protection of training for a hospital that only validated', () => {
  expect(idsOf({ ...study, validates: true })).toEqual(['notAttested', 'encrypted']);
});
