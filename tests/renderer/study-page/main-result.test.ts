import { expect, it } from 'vitest';
import { rolesOfHospital } from '../../../src-renderer/app/study-roles.ts';
import { shownCounts } from '../../../src-renderer/features/study-page/main-result.ts';
import { heldCount, officeOf } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';

it('shows the feasibility counts only until training begins', () => {
  const study = studyView();
  const shown = (training: 'held' | 'begun') =>
    shownCounts(rolesOfHospital(study, [officeOf(study, { counts: [{ ...heldCount, training }] })]));
  expect(shown('held')).toHaveLength(1);
  expect(shown('begun')).toEqual([]);
});
