// Warns if an encoder that has learned only English is trained on texts in another language. The warning stays on this computer.

import { noteOf } from '../../../common/i18n/note-messages.ts';
import { isBuiltInModel } from '../../../common/options/built-in-models.ts';
import { linearForm } from '../../../common/options/reading.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { isEnglishEncoder, multilingualModelFor } from '../../../common/schemas/results/suggested-models.ts';
import type { RunWarning } from './run-warnings.ts';

type Training = {
  /** The base model's name. Nothing is known about the language of a model that Cloister neither includes nor suggests. */
  readonly model: string;
  readonly recipe: Recipe;
  readonly languages: readonly string[];
  /** True at a study's hospital, which cannot choose the model. */
  readonly isStudy: boolean;
};

export function languageWarnings({ model, recipe, languages, isStudy }: Training): readonly RunWarning[] {
  const others = languages.filter((language) => language !== 'en');
  // A linear extractor does not use the encoder.
  if (others.length === 0 || linearForm(recipe) || !(isBuiltInModel(model) || isEnglishEncoder(model))) return [];
  const repo = multilingualModelFor(others);
  const args = { model, languages: others.join(', '), repo, name: repo.replace(/.*\//, '') };
  const { message, ...note } = noteOf(isStudy ? 'english-encoder-in-study' : 'english-encoder', args);
  return [{ code: 'english-encoder', message, note }];
}
