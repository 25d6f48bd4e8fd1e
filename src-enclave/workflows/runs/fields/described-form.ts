// Lets a published generative model fill a form from the descriptions of its fields, with no labels and no training.

import type { LoadedAdapter } from '../../../ml/model/adapters/adapter-files.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { chooseReading } from '../plan/choose-reading.ts';

/** Returns the settings that an untrained adapter for this form would have been saved with. */
export function describedSidecar(
  form: Form,
  checkpoint: Checkpoint,
  model: ModelDefinition,
): NonNullable<LoadedAdapter['sidecar']> {
  return {
    schema: 1,
    task: 'fields',
    adapter: 'lora',
    pooling: null,
    labels: form.fields.map(({ name }) => name),
    ...chooseReading({ task: 'fields', form, maxTokens: null }, model),
    baseModelSha256: checkpoint.sha256(),
    masking: null,
  };
}
