// Finds the base model tensors that an adapter file contains because they were trained: whole modules (`modules_to_save`) and biases
// (`bias: all`). PEFT saves them under the module's name, without its wrapper.

import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';
import { expectedTensors } from '../family-tensors.ts';
import type { ModelDefinition } from '../model-definition.ts';
import { isStoredTransposed } from '../weights/renamed-store.ts';

/** With `bias: all`, PEFT saves the wrapper's two copies of a bias in addition to the one that is used. */
const copy = /\.(?:modules_to_save|original_module)\./;

type BaseTensors = {
  /** Keyed by their names in the adapter file. */
  readonly files: NamedTensors;
  /** Keyed by their names in the base model. */
  readonly changed: NamedTensors;
};

/** @param trained The adapter's own tensors, which are skipped. */
export function baseTensorsOf(
  tensors: NamedTensors,
  trained: ReadonlyMap<string, unknown>,
  definition: Pick<ModelDefinition, 'config' | 'moduleName'>,
): BaseTensors {
  const { config } = definition;
  const files = new Map<string, NamedTensor>();
  const changed = new Map<string, NamedTensor>();
  const own = new Map(
    expectedTensors(config)
      .filter(({ name }) => !isStoredTransposed(config, name))
      .map(({ name, shape }) => [definition.moduleName(name), { name, shape }]),
  );
  for (const [file, tensor] of tensors) {
    if (trained.has(file)) continue;
    const module = file.replace(/^base_model\.(?:model\.)?/, '').replace('.base_layer.', '.');
    const found = own.get(module);
    if (found?.shape.join() === tensor.shape.join()) changed.set(found.name, tensor);
    else if (!copy.test(module)) continue;
    files.set(file, tensor);
  }
  return { files, changed };
}
