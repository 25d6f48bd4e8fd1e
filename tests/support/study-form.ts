// The form of a new study, filled in.

import type { StudyForm } from '../../src-enclave/common/schemas/study/study-form.ts';

export const studyForm = (change: Partial<StudyForm> = {}): StudyForm => ({
  title: 'Wards',
  office: 'Office',
  purpose: 'To sort letters.',
  like: null,
  task: 'classification',
  labels: [
    { name: 'chest', meaning: 'Heart or lungs; not ribs' },
    { name: 'skin, hair', meaning: '' },
    { name: '', meaning: '' },
  ],
  model: 'minilm-med',
  licence: null,
  adapter: 'head',
  method: { kind: 'federated' },
  channel: 'keystream',
  maxTokens: null,
  hospitals: 'St. Anna\nWeißensee\nKöln',
  validators: '',
  feasibility: false,
  results: 'none',
  compareAlone: false,
  together: 'steps',
  secureAggregation: true,
  epsilon: null,
  serving: 'here',
  server: 'ws://127.0.0.1:7443',
  policy: null,
  ...change,
});
