import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { factsOfRun } from '../../src-enclave/reports/journal/facts-of-run.ts';
import { localFlow } from '../../src-enclave/reports/journal/flows.ts';
import { wordingIn } from '../../src-enclave/reports/journal/wording.ts';
import { datasetEntry } from '../support/screens/data-samples.ts';
import { scenarioRun } from '../support/screens/scenario-run.ts';

const facts = factsOfRun(scenarioRun({ id: 'run', state: 'finished' }), null);

/** Returns the flow of 128 consenting patients with 300 letters. Each patient who withdrew has seven stored letters. */
function flowWith({
  neverStored = 0,
  withdrawn = 0,
  isRecorded = true,
  isLabelled = false,
  isPrivate = false,
}): string {
  const usual = datasetEntry().card;
  const versionOf = (train: number) => ({
    ...usual,
    rows: { train: train + 7 * withdrawn, validation: 40, test: 60 },
    statistics: { ...usual.statistics, people: 128 + withdrawn },
  });
  const labelled = { of: 1, sha256: '0'.repeat(64), by: [], proposed: 0, skipped: 0, without: 50 };
  const excludedRows = { used: 7 * withdrawn, imported: 7 * withdrawn };
  const dataset = {
    card: { ...versionOf(200), ...(isLabelled && { labelled }) },
    imported: versionOf(isLabelled ? 250 : 200),
    consent: { isRecorded, usable: 128, patients: 128 + neverStored + withdrawn, excludedRows },
    toLabel: null,
    agreement: null,
  };
  const local = { train: isPrivate ? null : 200, validation: 40, test: 60, dataset };
  return localFlow(local, facts, wordingIn('en'))
    .stages.flatMap(({ box, excluded }) => [...box, ...(excluded ?? [])])
    .join(' | ');
}

it('states the consent, and counts only the remaining documents afterwards', () => {
  const flow = flowWith({ neverStored: 10, withdrawn: 2 });
  expect(flow).toContain('Consent: 128 of 140 patients | No consent, or withdrawn | Patients: 12');
  expect(flow).toMatch(/Included \| Documents: 300$/);
  expect(flowWith({})).toContain('Consent: 128 of 128 patients | Source file |');
  expect(flowWith({ withdrawn: 4 })).toContain('Consent: 128 patients | No consent, or withdrawn | Patients: < 5');
  expect(flowWith({ withdrawn: 5 })).toContain('Consent: 128 of 133 patients');
});

it.each([
  ['patients who were never stored', (few: number) => ({ neverStored: few })],
  ['withdrawals', (few: number) => ({ withdrawn: few })],
  ['withdrawals among many refusals', (few: number) => ({ withdrawn: few, neverStored: 12 - few })],
  ['withdrawals without a source of consent', (few: number) => ({ withdrawn: few, isRecorded: false })],
  ['withdrawals from a labelled version', (few: number) => ({ withdrawn: few, isLabelled: true })],
])('is the same for one to four %s', (_name, caseOf) => {
  expect(new Set([1, 2, 3, 4].map((few) => flowWith(caseOf(few)))).size).toBe(1);
});

it('withholds the counts if the run used differential privacy', () => {
  expect(flowWith({ neverStored: 12, isPrivate: true })).toMatch(/^\D*Consent: counts withheld$/);
});

it('says in German too that a plain file records no consent', () => {
  const { stages } = localFlow(expectDefined(facts.local, 'rows'), facts, wordingIn('de'));
  expect(stages[0]?.box).toContain('Einwilligung: nicht je Patient erfasst');
});
