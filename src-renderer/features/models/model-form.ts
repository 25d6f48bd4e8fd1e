// Validates the form for adding a model, field by field. It uses the contract's schemas, and the main process checks again.

import { modelNameSchema } from '../../../src-main/contract/index.ts';
import { looksLikeHubId } from './model-facts.ts';

export type ModelSource = 'folder' | 'gguf' | 'hub';

export type ModelFields = {
  readonly way: ModelSource;
  /** The name of the chosen file or folder, or null if none has been chosen. */
  readonly chosenName: string | null;
  readonly name: string;
  readonly repo: string;
};

type FieldProblem = 'chooseFolderFirst' | 'chooseFileFirst' | 'notAGguf' | 'nameError' | 'repoError';
type ModelProblems = {
  readonly chosen: FieldProblem | null;
  readonly name: FieldProblem | null;
  readonly repo: FieldProblem | null;
};

export function problemsOf({ way, chosenName, name, repo }: ModelFields): ModelProblems {
  return {
    chosen: way === 'hub' ? null : chosenProblem(way, chosenName),
    name: name.trim() === '' || modelNameSchema.safeParse(name.trim()).success ? null : 'nameError',
    repo: way !== 'hub' || looksLikeHubId(repo) ? null : 'repoError',
  };
}

function chosenProblem(way: 'folder' | 'gguf', chosenName: string | null): FieldProblem | null {
  if (chosenName === null) return way === 'folder' ? 'chooseFolderFirst' : 'chooseFileFirst';
  return way === 'gguf' && !chosenName.toLowerCase().endsWith('.gguf') ? 'notAGguf' : null;
}

export function isWhole({ chosen, name, repo }: ModelProblems): boolean {
  return chosen === null && name === null && repo === null;
}

/** Returns the trimmed text, or null if the field is empty. */
export function orNull(text: string): string | null {
  return text.trim() === '' ? null : text.trim();
}
