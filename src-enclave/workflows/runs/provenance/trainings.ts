// Describes the training of a run or a study for the provenance record of its adapter.

import { termsHash } from '../../../security/channel/invitation.ts';
import { formerLettersFile, sampleOfFile, type SampleName } from '../../../common/schemas/datasets/samples.ts';
import type { Lineage, PrivacyUnit, Training } from '../../../common/schemas/results/provenance.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { isUnattested } from '../../../common/schemas/study/unattested.ts';

type RunFacts = {
  readonly run: string | undefined;
  readonly isSample: boolean;
  readonly unit: PrivacyUnit;
  readonly isTestRun: boolean;
};

export function trainingOfRun({ command, data, adapter, privacy }: RunPlan, facts: RunFacts): Training {
  const name = data.fields['dataset'];
  const unregistered = facts.isSample ? ({ kind: 'sample', file: data.name } as const) : ({ kind: 'file' } as const);
  return {
    kind: command,
    datasets: [name === undefined ? unregistered : { kind: 'registered', name }],
    ...(name !== undefined && facts.run !== undefined && { run: facts.run }),
    privacy: privacy === undefined ? null : { epsilon: privacy.epsilon, delta: privacy.delta },
    unit: privacy === undefined ? facts.unit : privacy.isByPerson ? 'person' : 'row',
    isTestRun: facts.isTestRun,
    ...(adapter.from !== undefined && { from: adapter.from }),
  };
}

/** Returns true if "the sample letters" means the former ones for an adapter: it was trained on them, or its origin is unknown. */
export function isOfFormerLetters([{ kind, datasets }]: Lineage): boolean {
  if (kind === 'unknown') return true;
  return datasets.some((one) => one.kind === 'sample' && (one.file ?? formerLettersFile) === formerLettersFile);
}

/** Returns the sample that an adapter was last trained on, or null if its provenance names none. */
export function trainedSample([{ datasets }]: Lineage): SampleName | null {
  return sampleOfFile(datasets.find((one) => one.kind === 'sample')?.file ?? null);
}

/** What one hospital knows about its own part in a study. */
type HospitalPart = {
  /** The registered dataset and the run's name. Null if the hospital trained on a file. */
  readonly registered: { readonly dataset: string; readonly run: string } | null;
  readonly unit: PrivacyUnit;
};

/**
 * Describes a study's training with the privacy guarantee of its terms. A hospital's own stricter ε protects only its own patients, so it
 * is not recorded.
 * @param own This hospital's part. Null at the study office, and at a hospital that only validates.
 */
export function trainingOfStudy(terms: StudyTerms, own: HospitalPart | null): Training {
  const { privacy = null } = decodeTerms(terms);
  const { from } = terms.recipe;
  const registered = own?.registered ?? null;
  return {
    kind: 'study',
    datasets: [
      { kind: 'hospitals' },
      ...(registered ? [{ kind: 'registered', name: registered.dataset } as const] : []),
    ],
    ...(registered && { run: registered.run }),
    study: { id: terms.id, termsHash: termsHash(terms), ...(isUnattested(terms) && { isUnattested: true }) },
    privacy,
    // The unit of the privacy guarantee is never recorded as a person, because it is not known whether the other hospitals' data has a
    // person column.
    unit: own?.unit === 'row' ? 'row' : 'unknown',
    isTestRun: false,
    ...(from !== undefined && { from }),
  };
}
