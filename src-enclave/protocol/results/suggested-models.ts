// Models of the hub to begin with where the built-in one, which reads English, is not the right one. What they take was measured by
// tests/bench/suggested-models.ts (docs/models.md names the machine).

type SuggestedModel = {
  /** For the words that describe it. */
  readonly id: 'many-languages' | 'english' | 'answers';
  readonly repo: string;
  /** What it is for, as `--task` names it. */
  readonly tasks: readonly string[];
  readonly languages: string;
  readonly downloadBytes: number;
  /** At the peak of a training. */
  readonly memoryBytes: number;
  /** Of one processor core, for one pass over 1,000 texts of 64 tokens. */
  readonly secondsPerThousand: number;
};

export const suggestedModels: readonly SuggestedModel[] = [
  {
    id: 'many-languages',
    repo: 'sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2',
    tasks: ['classification', 'pair'],
    languages: '50 languages',
    downloadBytes: 480e6,
    memoryBytes: 1.1e9,
    secondsPerThousand: 121,
  },
  {
    id: 'english',
    repo: 'sentence-transformers/all-MiniLM-L12-v2',
    tasks: ['classification', 'pair'],
    languages: 'English',
    downloadBytes: 134e6,
    memoryBytes: 0.7e9,
    secondsPerThousand: 131,
  },
  {
    id: 'answers',
    repo: 'HuggingFaceTB/SmolLM2-135M-Instruct',
    tasks: ['generation'],
    languages: 'English',
    downloadBytes: 270e6,
    memoryBytes: 2.2e9,
    secondsPerThousand: 869,
  },
];
