// The synthetic sample datasets that ship with Cloister (assets/samples).

export const sampleNames = ['letters', 'notes', 'pairs', 'answers'] as const;
export type SampleName = (typeof sampleNames)[number];

const thrombosisTask = {
  task: 'classification',
  columns: { text: 'letter', label: 'thrombosis' },
  labels: ['no', 'yes'],
  /** The head starts from this description unless the user gives another. */
  meanings: { yes: 'deep vein thrombosis or pulmonary embolism' },
} as const;

export const samples = {
  letters: { file: 'sample-discharge-letters.csv', ...thrombosisTask },
  notes: { file: 'sample-notes.csv', ...thrombosisTask },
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

/** The number of hospitals that wrote the sample letters and notes. The virtual hospitals are named after them. */
export const hospitalsOfLetters = 4;

/** The sample file of earlier versions: RQE rows with the same columns as `pairs`. Old runs refer to it, but it is no longer shipped. */
export const formerSampleFile = 'rqe.csv';

/** The sample letters up to release 0.2.0. The file still ships unchanged, for the runs and studies that began on it. */
export const formerLettersFile = 'sample-letters.csv';

/** Returns the chosen sample if it is for this task, or else the task's first sample. */
export function sampleOfTask(task: string, chosen?: SampleName): SampleName | null {
  if (chosen !== undefined && samples[chosen].task === task) return chosen;
  return sampleNames.find((name) => samples[name].task === task) ?? null;
}

/** Returns the sample that a run's data file name refers to, or null if the file is not a sample. */
export function sampleOfFile(file: string | null): SampleName | null {
  if (file === formerLettersFile) return 'letters';
  return file === formerSampleFile ? 'pairs' : (sampleNames.find((name) => samples[name].file === file) ?? null);
}
