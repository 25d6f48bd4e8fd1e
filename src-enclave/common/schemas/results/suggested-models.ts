// The hub models that Cloister suggests when the built-in English model is not suitable. tests/bench/suggested-models.ts measured their
// resource needs, on the machine that docs/train.md#choose-a-base-model names.

import { bytesPerParameter } from '../../options/weight-bytes.ts';

type SuggestedModel = {
  /** The key of the model's description in the message catalogues. */
  readonly id: 'granite-multilingual' | 'granite-english' | 'many-languages' | 'english' | 'answers';
  readonly repo: string;
  /** The tasks that the model suits, as `--task` names them. */
  readonly tasks: readonly string[];
  readonly languages: string;
  readonly downloadBytes: number;
  /** The peak memory during training. */
  readonly memoryBytes: number;
  /** The CPU time on one core for one epoch over 1,000 texts of 64 tokens. */
  readonly secondsPerThousand: number;
};

const graniteMultilingual = 'ibm-granite/granite-embedding-107m-multilingual';
const graniteLanguages = new Set(['ar', 'cs', 'de', 'en', 'es', 'fr', 'it', 'ja', 'ko', 'nl', 'pt', 'zh']);
const multilingualMiniLm = 'sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2';

export const suggestedModels: readonly SuggestedModel[] = [
  {
    id: 'granite-multilingual',
    repo: graniteMultilingual,
    tasks: ['classification', 'pair'],
    languages: '12 languages',
    downloadBytes: 223e6,
    memoryBytes: 1.3e9,
    secondsPerThousand: 30,
  },
  {
    id: 'granite-english',
    repo: 'ibm-granite/granite-embedding-30m-english',
    tasks: ['classification', 'pair'],
    languages: 'English',
    downloadBytes: 62e6,
    memoryBytes: 0.8e9,
    secondsPerThousand: 22,
  },
  {
    id: 'many-languages',
    repo: multilingualMiniLm,
    tasks: ['classification', 'pair'],
    languages: '50 languages',
    downloadBytes: 480e6,
    memoryBytes: 0.9e9,
    secondsPerThousand: 52,
  },
  {
    id: 'english',
    repo: 'sentence-transformers/all-MiniLM-L12-v2',
    tasks: ['classification', 'pair'],
    languages: 'English',
    downloadBytes: 134e6,
    memoryBytes: 0.7e9,
    secondsPerThousand: 49,
  },
  {
    id: 'answers',
    repo: 'HuggingFaceTB/SmolLM2-135M-Instruct',
    tasks: ['generation'],
    languages: 'English',
    downloadBytes: 270e6,
    memoryBytes: 2.3e9,
    secondsPerThousand: 253,
  },
];

/** @param name The name under which a download is stored by default. */
export const isEnglishEncoder = (name: string): boolean =>
  suggestedModels.some(
    ({ repo, languages, tasks }) =>
      repo.endsWith(`/${name}`) && languages === 'English' && !tasks.includes('generation'),
  );

/** Returns the hub ID of the encoder to suggest for texts in these languages (ISO 639-1). */
export const multilingualModelFor = (languages: readonly string[]): string =>
  languages.every((language) => graniteLanguages.has(language)) ? graniteMultilingual : multilingualMiniLm;

/**
 * Generative models, smallest first. `isTried` is true if Cloister has trained that exact model; for the others, only miniature models of
 * the same family were trained.
 */
const generativeModels = [
  { repo: 'HuggingFaceTB/SmolLM2-135M-Instruct', parameters: 135e6, isGated: false, isTried: true },
  { repo: 'HuggingFaceTB/SmolLM2-360M-Instruct', parameters: 362e6, isGated: false, isTried: true },
  { repo: 'Qwen/Qwen3-0.6B', parameters: 596e6, isGated: false, isTried: false },
  { repo: 'google/gemma-3-1b-it', parameters: 1e9, isGated: true, isTried: false },
  { repo: 'HuggingFaceTB/SmolLM2-1.7B-Instruct', parameters: 1.7e9, isGated: false, isTried: true },
  { repo: 'Qwen/Qwen3-1.7B', parameters: 1.72e9, isGated: false, isTried: false },
  { repo: 'HuggingFaceTB/SmolLM3-3B', parameters: 3.1e9, isGated: false, isTried: true },
  { repo: 'microsoft/Phi-4-mini-instruct', parameters: 3.8e9, isGated: false, isTried: false },
  { repo: 'google/medgemma-1.5-4b-it', parameters: 3.9e9, isGated: true, isTried: false },
  { repo: 'Qwen/Qwen3-4B-Instruct-2507', parameters: 4e9, isGated: false, isTried: false },
  { repo: 'meta-llama/Llama-3.1-8B-Instruct', parameters: 8e9, isGated: true, isTried: false },
  { repo: 'Qwen/Qwen3-8B', parameters: 8.2e9, isGated: false, isTried: false },
  { repo: 'microsoft/phi-4', parameters: 14.7e9, isGated: false, isTried: false },
  { repo: 'google/medgemma-27b-text-it', parameters: 27e9, isGated: true, isTried: false },
] as const;

/** The memory needed besides the weights: the peak of a training step, plus the program itself. */
const besideWeightsBytes = 3e9;
/** The fraction of memory that training may use. The rest is left for the operating system. */
const usableShare = 0.8;

/**
 * Returns each generative model with the most precise `--weights` at which its training is estimated to fit in memory. If none fits,
 * `weights` is null and `memoryBytes` is the minimum needed.
 */
export function generativeModelsFor(totalBytes: number) {
  return generativeModels.map((model) => {
    const ways = bytesPerParameter.map(([weights, bytes]) => {
      return { weights, memoryBytes: Math.round(model.parameters * bytes + besideWeightsBytes) };
    });
    const least = { weights: null, memoryBytes: Math.min(...ways.map(({ memoryBytes }) => memoryBytes)) };
    return { ...model, ...(ways.find(({ memoryBytes }) => memoryBytes <= usableShare * totalBytes) ?? least) };
  });
}
