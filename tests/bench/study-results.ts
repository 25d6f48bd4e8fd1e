// What `npm run study` found, a line for each run, and the rows of its table: they follow from the results alone, whatever was asked
// for last. A run is called `TASK PARTITION METHOD SEED`, with ` steps` or ` split` behind it where hospitals did not meet in rounds.

import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { metricsSchema, type Metrics } from '../../src-enclave/protocol/results/run-events.ts';

export const taskNames = {
  rqe: 'RQE: does one question entail the other',
  qtype: 'MedQuAD: type of a question',
  ade: 'ADE corpus: does a sentence report an adverse drug effect',
  symptoms: 'Symptom2Disease: 24 conditions from symptoms',
  abstracts: 'Medical Abstracts: condition',
  pubmedqa: 'PubMedQA: yes, no or maybe',
  answers: 'MedQuAD: answer a question (perplexity, lower is better)',
} as const;
export const methodNames = { lora: 'LoRA', 'lora-spf': 'LoRA + SPF', prefix: 'P-tuning v2' } as const;
const partitions = ['dirichlet:0.5', 'iid'] as const;

export const studyResultSchema = z.strictObject({
  name: z.string(),
  centralised: metricsSchema.optional(),
  federated: metricsSchema.optional(),
  localOnly: metricsSchema.optional(),
  bytesUp: z.int(),
  seconds: z.int(),
  machine: z.string(),
  date: z.iso.date(),
});
export type StudyResult = z.infer<typeof studyResultSchema>;

/** `whole` and `steps` as it is where nobody chooses; the others with three rounds and batches of 4. */
export type StudyCell = 'whole' | 'steps' | 'centralised' | 'rounds' | 'split' | 'localOnly';
export type StudyRow = {
  readonly task: keyof typeof taskNames;
  readonly partition: (typeof partitions)[number];
  readonly method: keyof typeof methodNames;
  /** Of each seed. */
  readonly cells: Readonly<Record<StudyCell, readonly Metrics[]>>;
  /** What all hospitals sent in a run: gradients, adapters or hidden states. */
  readonly bytes: Readonly<Partial<Record<'steps' | 'rounds' | 'split', number>>>;
};

export function readStudyResults(file: string): readonly StudyResult[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => studyResultSchema.parse(JSON.parse(line)));
}

const keysOf = <Key extends string>(names: Readonly<Record<Key, string>>): readonly Key[] =>
  Object.keys(names).filter((key): key is Key => key in names);

/** Those that have a result, in a fixed order. */
export function studyRows(results: readonly StudyResult[]): readonly StudyRow[] {
  const of = (task: string, partition: string, method: string, way: '' | ' steps' | ' split'): readonly StudyResult[] =>
    results.filter(
      ({ name }) => name.startsWith(`${task} ${partition} ${method} `) && /( [a-z]+)?$/.exec(name)?.[0] === way,
    );
  return keysOf(taskNames).flatMap((task) =>
    partitions.flatMap((partition) =>
      keysOf(methodNames).flatMap((method): StudyRow[] => {
        const [steps, rounds, split] = ([' steps', '', ' split'] as const).map((way) =>
          of(task, partition, method, way),
        );
        if (!steps || !rounds || !split || steps.length + rounds.length + split.length === 0) return [];
        // All rows in one place are the same however hospitals share them.
        const inOnePlace = (way: '' | ' steps') =>
          partitions.flatMap((each) => of(task, each, method, way).flatMap(({ centralised }) => centralised ?? []));
        const federated = (runs: readonly StudyResult[]) => runs.flatMap((run) => run.federated ?? []);
        const cells = {
          whole: inOnePlace(' steps'),
          steps: federated(steps),
          centralised: inOnePlace(''),
          rounds: federated(rounds),
          split: federated(split),
          localOnly: rounds.flatMap(({ localOnly }) => localOnly ?? []),
        };
        const sent = (
          [
            ['steps', steps],
            ['rounds', rounds],
            ['split', split],
          ] as const
        ).flatMap(([way, [first]]) => (first === undefined ? [] : [[way, first.bytesUp] as const]));
        return [{ task, partition, method, cells, bytes: Object.fromEntries(sent) }];
      }),
    ),
  );
}

/** When and where it was measured. */
export function studyFacts(results: readonly StudyResult[]): string {
  return [...new Set(results.map(({ machine, date }) => `${date}, ${machine}`))].join('; ');
}

const meanOf = (numbers: readonly number[]): number => numbers.reduce((sum, value) => sum + value, 0) / numbers.length;

/** Accuracy in per cent; perplexity where answers are written. */
export const studyScores = (all: readonly Metrics[]): readonly number[] =>
  all.map(({ accuracy, perplexity }) => (accuracy === undefined ? (perplexity ?? Number.NaN) : 100 * accuracy));

/** Over the seeds; NaN where there is no result. */
export const meanScore = (all: readonly Metrics[]): number => meanOf(studyScores(all));
