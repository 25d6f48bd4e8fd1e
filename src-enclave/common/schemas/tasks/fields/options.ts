// Tells the two extractors apart by the chosen model.

import { adapterOptions } from '../../../options/table.ts';
import { hasFields, type Task } from '../index.ts';

/** The built-in model selects the linear extractor. Any other model must be generative. */
export const linearModel = adapterOptions.model.default;

type Chosen = { readonly task: Task | null; readonly model: string | null };

export const isLinearExtractor = ({ task, model }: Chosen): boolean =>
  task !== null && hasFields(task) && model === linearModel;
