// Generates values for every option of `cloister study`, together with the other flags that the option needs.

import fc from 'fast-check';
import type { StudyOption } from '../../src-enclave/common/schemas/study/study-options.ts';

export type Flags = Readonly<Record<string, unknown>>;
type Generator = { readonly value: fc.Arbitrary<unknown>; readonly needs: Flags };

const oneOf = (values: readonly unknown[], needs: Flags = {}): Generator => ({
  value: fc.constantFrom(...values),
  needs,
});
const on = (needs: Flags = {}): Generator => oneOf([true], needs);
const whole = (min: number, max: number, needs: Flags = {}): Generator => ({
  value: fc.integer({ min, max }).map(String),
  needs,
});
const share = (needs: Flags = {}): Generator => ({
  value: fc.integer({ min: 1, max: 900 }).map((thousandths) => String(thousandths / 1000)),
  needs,
});
const text = (needs: Flags = {}): Generator => oneOf(['Is it so?', 'Größe, Gewicht; “BMI” = 3', '007'], needs);

const split = { cut: '1' };
const real = { simulated: undefined };
export const chat = { task: 'chat', model: 'writer', labels: undefined };

/** The models `tiny` and `writer` must be in the store. An option with `ownTest` names a file that the terms do not contain. */
export const studyFlagGenerators = (schemaFile: string): Record<StudyOption, Generator | 'ownTest'> => ({
  title: text(),
  office: text(),
  purpose: text(),
  research: oneOf(['health', 'disease']),
  disease: oneOf(['Thrombosis']),
  commercial: oneOf(['yes', 'no']),
  hospitals: oneOf(['St. Anna,Weißensee,Köln', 'a,b,c,d,e,f,g']),
  cut: oneOf(['1']),
  together: oneOf(['steps', 'rounds']),
  aggregate: oneOf(['unclipped', 'median', 'krum', 'fedadam:0.02,fedprox', 'most-rows:50,secure', 'rolora'], {
    minimum: '5',
  }),
  line: oneOf(['0.01', '1000']),
  rounds: whole(1, 5),
  states: oneOf(['fp32', 'int8'], split),
  noise: share(split),
  modelFor: oneOf(['office', 'server'], split),
  keepModel: on(split),
  queryLimit: whole(1, 999, { ...split, keepModel: true }),
  recommended: on(),
  secureAggregation: oneOf([true, false]),
  minimum: whole(1, 5),
  deadline: oneOf(['none', '0.5', '600', '86400']),
  feasibility: on(),
  results: oneOf(['pooled', 'by-hospital', 'none']),
  targetSensitivity: whole(50, 100),
  compareAlone: on(),
  jsonFields: oneOf(['drug,dose.mg'], chat),
  subgroups: oneOf(['female|F,male']),
  validators: oneOf(['Fir', 'Fir,Große Eiche,Yew']),
  closed: on(),
  attestedHospitals: on(real),
  channel: oneOf(['pad']),
  licence: text(),
  simulated: oneOf([true, undefined]),
  unattested: on({ ...real, meanings: 'yes=Fever' }),
  differentialPrivacy: oneOf([false], { ...real, unattested: true }),
  shielded: on(),
  expectedRows: whole(1, 9000),
  expectedTokens: whole(1, 900),
  task: oneOf(['pair', 'multi-label', 'spans']),
  labels: oneOf(['b,a', 'low,middle,high'], { task: 'classification' }),
  schema: oneOf([schemaFile], { task: 'fields', model: 'writer', labels: undefined }),
  meanings: oneOf(['yes=Fever, or chills', 'no=Healthy;yes=Ill']),
  server: oneOf(['ws://127.0.0.1:7443']),
  policy: oneOf(['policy.json']),
  days: whole(1, 99),
  model: oneOf(['writer']),
  adapter: oneOf(['lora', 'prefix', 'prompt', 'head']),
  rank: whole(1, 7),
  alpha: whole(1, 15),
  dropout: oneOf(['0', '0.2']),
  targets: oneOf(['all', 'o', 'q,v', 'q,k']),
  rslora: on(),
  dora: on(),
  biases: on(),
  virtualTokens: whole(1, 8, { adapter: 'prefix' }),
  projection: on({ adapter: 'prefix' }),
  spf: share(),
  spfRanking: oneOf(['joint'], { spf: '0.5' }),
  epochs: whole(1, 5),
  batch: oneOf(['4', '16', '32']),
  learningRate: oneOf(['0.002', '0.0003', '0.02']),
  headLearningRate: oneOf(['0.005', '0.1']),
  warmup: oneOf(['0', '0.06', '0.5']),
  weightDecay: share(),
  frozenLayers: oneOf(['1']),
  maxTokens: whole(64, 200),
  patientLevel: on(),
  question: text({ model: 'writer' }),
  system: text(chat),
  thinking: on(chat),
  decoding: oneOf(['plain', 'summary', 'auto'], chat),
  maskIdentifiers: on({ task: 'spans', labels: 'NAME,DATE' }),
  keepIdentifiers: on(),
  seed: whole(0, 4_294_967_295),
  threads: whole(1, 4),
  words: oneOf([false]),
  epsilon: oneOf(['0.7', '3']),
  delta: oneOf(['0.0000001', '0.001'], { epsilon: '3' }),
  like: 'ownTest',
  from: 'ownTest',
  validate: 'ownTest',
  flower: 'ownTest',
});
