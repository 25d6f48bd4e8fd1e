// Hospitals and a centralised run read the same text in different batches, and their models must still agree. Integer arithmetic
// turns the smallest difference into a whole rounding step, so the vectors must be identical.

import { expect, it, onTestFinished } from 'vitest';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { initialParameters, openNamedModel } from '../../../src-enclave/workflows/runs/run-model.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { longLetters } from '../../support/long-letters.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it.each(['int8', 'int16'] as const)('a text has the same vectors alone and in a batch, in %s', async (arithmetic) => {
  const checkpoint = await openNamedModel(temporaryFolder(), 'minilm-med');
  onTestFinished(() => checkpoint.close());
  const executor = cpuExecutor(arithmetic, weightSource(checkpoint.weights), { threads: 1 });
  onTestFinished(() => executor.dispose());
  const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
  const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
  const parameters = initialParameters(definition, 1, checkpoint);
  const session = new ModelSession(definition, executor);
  const notes = ['No fever.', 'She fell at home.', ...longLetters(2).map(({ letter }) => letter)];
  const examples = notes.map((first, row) => ({ row, first, second: null, label: 0, answer: null }));
  const reading = { task: 'classification', maxTokens: 65_536, whole: true, window: 128 } as const;
  const { texts } = encodeExamples([...examples, ...examples], checkpoint.tokenizer(), checkpoint.config, reading);
  const together = await session.vectors(texts, parameters);
  for (const [index, text] of texts.slice(0, notes.length).entries())
    expect(await session.vectors([text], parameters)).toEqual([together[index]]);
});
