// Pure helpers about models and adapters, such as a model's licence and family, and which runs have an adapter that can be tried.

import { suggestedModels, type Job, type ModelRecord, type RunSummary } from '../../../src-main/contract/index.ts';
import { hasAdapter, isLive } from '../../app/run-facts.ts';

/** The licences of the models that ship with Cloister (see NOTICE). No licence is recorded for other models. */
const builtInLicences: Readonly<Record<string, string>> = {
  'minilm-med': 'Apache 2.0',
  'minilm-clinical': 'Apache 2.0',
  'minilm-notes': 'Apache 2.0',
};

export function licenceOf({ name, isEmbedded }: Pick<ModelRecord, 'name' | 'isEmbedded'>): string | null {
  return isEmbedded ? (builtInLicences[name] ?? null) : null;
}

const familyNames: Readonly<Record<string, string>> = {
  bert: 'BERT',
  distilbert: 'DistilBERT',
  glm: 'GLM',
  glm4: 'GLM',
  gpt2: 'GPT-2',
  granite: 'Granite',
  llama: 'Llama',
  mistral: 'Mistral',
  qwen2: 'Qwen2',
  qwen3: 'Qwen3',
  gemma3: 'Gemma 3',
  gemma3_text: 'Gemma 3',
  phi3: 'Phi',
  roberta: 'RoBERTa',
  smollm3: 'SmolLM3',
};

/** Returns the display name of a model family, or the raw `modelType` if it is not listed. */
export function familyOf(modelType: string): string {
  return familyNames[modelType] ?? modelType;
}

/**
 * Returns the runs that have an adapter, in the given order. This includes paused runs with a completed round, because they rest between
 * rounds and the enclave can export and try their adapter.
 */
export function runsWithAdapter(runs: readonly RunSummary[]): readonly RunSummary[] {
  return runs.filter((run) => hasAdapter(run) || (run.state === 'paused' && run.roundsDone > 0));
}

export function runsToTry(runs: readonly RunSummary[]): readonly RunSummary[] {
  return runsWithAdapter(runs).filter(({ task }) => task !== null);
}

/** Returns true if any run is training. The enclave cannot try an adapter during that time. */
export function isTraining(runs: readonly RunSummary[]): boolean {
  return runs.some(({ state }) => isLive(state) && state !== 'paused');
}

export function isEnded({ state }: Pick<Job, 'state'>): boolean {
  return state === 'done' || state === 'failed' || state === 'cancelled';
}

/** Returns the jobs in `now` that have ended but were still in progress in `before`. */
export function newlyEnded(before: readonly Job[], now: readonly Job[]): readonly Job[] {
  return now.filter((job) => isEnded(job) && before.some((old) => old.id === job.id && !isEnded(old)));
}

/** Returns a URL's host, such as `hub.example.org`. Text that is not a URL is returned unchanged. */
export function hostOf(address: string): string {
  return URL.canParse(address) ? new URL(address).host : address;
}

/** Returns true for `org/name`, `hf:org/name` or a URL. This is only a rough check; the main process validates the request. */
export function looksLikeHubId(text: string): boolean {
  const id = text.trim().replace(/^hf:/i, '');
  if (/^https?:\/\//i.test(id)) return URL.canParse(id);
  return /^[^/\s]+\/[^/\s]+$/.test(id);
}

/** The generative model that the setup of a test run offers to download. */
export const suggestedGenerator = suggestedModels.find(({ id }) => id === 'answers');
