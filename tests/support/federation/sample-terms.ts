// Terms of a study that is about nothing: for tests and measurements of what surrounds them.

import { termsSchema, type StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { changedTerms, type TermsChange } from './changed-terms.ts';

export function sampleTerms(change: TermsChange = {}): StudyTerms {
  const terms: StudyTerms = {
    schema: 2,
    release: '0.6.0',
    id: 'sample',
    title: 'Sample',
    office: 'Office',
    purpose: 'To see.',
    isSimulated: true,
    model: { name: 'none', sha256: 'a'.repeat(64), licence: 'none' },
    recipe: {
      task: 'pair',
      labels: ['no', 'yes'],
      maxTokens: 64,
      adapter: 'lora',
      rank: 8,
      alpha: 16,
      dropout: 0,
      targets: ['q'],
      rslora: false,
      virtualTokens: 16,
      projection: false,
      epochs: 1,
      batch: 16,
      learningRate: 1e-3,
      headLearningRate: 1e-3,
      seed: 1,
      warmupFraction: 0,
      frozenLayers: 0,
      headFirst: null,
      restarts: null,
      federation: { mode: 'rounds', rounds: 3, aggregation: 'fedavg' },
    },
    hospitals: ['ash', 'birch'],
    minimumHospitals: 2,
    deadlineSeconds: null,
    channel: 'keystream',
    initialAdapter: 'b'.repeat(64),
    adapterBytes: 1000,
  };
  return termsSchema.parse(changedTerms(terms, change));
}
