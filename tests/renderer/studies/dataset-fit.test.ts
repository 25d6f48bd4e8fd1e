import { describe, expect, it } from 'vitest';
import { fitOf } from '../../../src-renderer/features/studies/dataset-fit.ts';
import { datasetEntry, triageStudy } from '../../support/screens/data-samples.ts';
import { consent } from '../../support/screens/governance-samples.ts';
import { studyView } from '../../support/screens/study-views.ts';

const study = studyView();
const record: typeof triageStudy = { ...triageStudy, termsHash: study.termsHash };
const entry = datasetEntry();
const card = { ...entry.card, task: study.terms.recipe.task, labels: [...study.terms.recipe.labels] };
const records = [consent];
const fit = (change: Partial<typeof card>, permissions = entry.permissions, of: typeof record | null = record) =>
  fitOf({ card: { ...card, ...change }, permissions }, study, of, { records, atMs: Date.UTC(2026, 10, 27) });

describe('which datasets fit a study', () => {
  it('does not count a permission for local work as one for the study’s terms', () => {
    expect(fit({}, entry.permissions, triageStudy)).toEqual({ kind: 'fits', permission: null });
  });

  it('a dataset fits whether or not it already has a permission', () => {
    expect(fit({})).toMatchObject({ kind: 'fits', permission: { kind: 'permitted' } });
    expect(fit({}, [])).toEqual({ kind: 'fits', permission: null });
    expect(fit({}, entry.permissions, null)).toEqual({ kind: 'fits', permission: null });
  });

  it('a dataset fits with different label names, but not with another task or permitted use', () => {
    expect(fit({ task: 'generation' })).toEqual({ kind: 'other-task' });
    expect(fit({ labels: ['false', 'perhaps'] })).toMatchObject({ kind: 'fits' });
    expect(fit({ permittedUse: [{ code: 'DUO:0000016', value: null }] }, [])).toEqual({
      kind: 'other-use',
      use: 'DUO:0000016',
    });
  });
});
