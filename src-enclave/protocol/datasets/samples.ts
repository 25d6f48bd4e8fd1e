// The made-up data that comes with Cloister (assets/samples): one sample for each task that has one.

export const sampleNames = ['letters', 'pairs', 'answers'] as const;
export type SampleName = (typeof sampleNames)[number];

export const samples = {
  letters: {
    file: 'sample-letters.csv',
    task: 'classification',
    columns: { text: 'letter', label: 'thrombosis' },
    labels: ['no', 'yes'],
  },
  pairs: {
    file: 'sample-pairs.csv',
    task: 'pair',
    columns: { text: 'chq', pair: 'faq', label: 'entails' },
    labels: ['false', 'true'],
  },
  answers: {
    file: 'sample-answers.jsonl',
    task: 'generation',
    columns: { text: 'question', answer: 'answer' },
    labels: [],
  },
} as const;

/** Those who wrote the letters; the virtual hospitals have their names. */
export const hospitalsOfLetters = 4;

/** The sample of earlier versions, rows of RQE with the columns of `pairs`. Their runs name it; the file is not shipped. */
export const formerSampleFile = 'rqe.csv';

export function sampleOfTask(task: string): SampleName | null {
  return sampleNames.find((name) => samples[name].task === task) ?? null;
}

/** @param file The name of a run's data. */
export function sampleOfFile(file: string | null): SampleName | null {
  return file === formerSampleFile ? 'pairs' : (sampleNames.find((name) => samples[name].file === file) ?? null);
}
