// Logits, hidden states and losses of the base models against transformers.

import { describe, expect, it } from 'vitest';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { parseModelConfig } from '../../src-enclave/ml/model/parse-config.ts';
import { bertForward, bertPooled } from '../../src-enclave/ml/model/families/bert.ts';
import { noAdapter, throughLayers } from '../../src-enclave/ml/model/families/forward.ts';
import { Graph } from '../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../src-enclave/ml/tensor/operators.ts';
import { integerTensor } from '../support/integer-tensor.ts';
import { goldenJson, goldenNames } from '../support/golden.ts';
import {
  bareLanguageModel,
  builtFamilies,
  defaultPositions,
  executorKinds,
  floats,
  goldenIo,
  goldenModels,
  goldenTexts,
  labelledRows,
  largestDifference,
  makeExecutor,
  meanWeights,
  numberOf,
  openGolden,
  record,
  runOnce,
} from '../support/golden-models.ts';

const tolerance = { logits: 1e-4, loss: 1e-5, native: { bf16: 0.15, fp16: 0.03 } };
const models = goldenModels();

describe.each(models.filter(({ modelType }) => !builtFamilies.includes(modelType)))('$name', ({ modelType }) => {
  it('is covered', () => expect.fail(`family ${modelType} is not built yet`));
});

it('there are golden models to check', () => {
  expect(models.filter(({ modelType }) => builtFamilies.includes(modelType)).length).toBeGreaterThan(0);
});

const built = models.filter(({ modelType }) => builtFamilies.includes(modelType));
const cases = built.flatMap(({ name, modelType }) => executorKinds.map((kind) => ({ name, modelType, kind })));

describe.each(cases)('$name on $kind', ({ name, kind }) => {
  const checkpoint = openGolden(name);
  const io = goldenIo(name);
  const texts = goldenTexts(io);
  const plain = bareLanguageModel(checkpoint.config);
  const inputs = { ids: texts.ids, mask: texts.mask, typeIds: texts.typeIds, positions: defaultPositions(texts) };

  it('gives the logits and hidden states of transformers', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const { outputs } = await runOnce(executor, plain.inspection(texts), inputs);
    expect(largestDifference(outputs.get('logits'), floats(io, 'logits'), texts.mask)).toBeLessThan(tolerance.logits);
    for (const tensor of [...io.tensors.keys()].filter((key) => /^hidden_\d+$/.test(key))) {
      expect(
        largestDifference(outputs.get(tensor.replace('_', '.')), floats(io, tensor), texts.mask),
        tensor,
      ).toBeLessThan(tolerance.logits);
    }
    for (const tensor of ['final_norm', 'last_hidden_state'].filter((key) => io.tensors.has(key))) {
      expect(largestDifference(outputs.get('last'), floats(io, tensor), texts.mask), tensor).toBeLessThan(
        tolerance.logits,
      );
    }
    await executor.dispose();
  });

  it('gives the loss of transformers', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const { rows, labels } = labelledRows(
      integerTensor(io, 'labels').values,
      texts,
      isEncoder(checkpoint.config) ? 0 : 1,
    );
    const program = plain.program({ ...texts, labelled: rows.length }, 'evaluate');
    const { outputs } = await runOnce(executor, program, {
      ...inputs,
      rows,
      labels,
      rowWeights: meanWeights(rows.length),
    });
    const expected = record(
      goldenJson(
        'models',
        goldenNames('models', name).includes('io.json') ? name : name.replace(/_sharded$/, ''),
        'io.json',
      ),
    );
    const loss = numberOf(
      expected['mlm_loss'] ??
        expected['loss'] ??
        record(goldenJson('models', name.replace(/_sharded$/, ''), 'io.json'))['loss'],
    );
    expect(Math.abs((outputs.get('loss')?.[0] ?? Number.NaN) - loss)).toBeLessThan(tolerance.loss);
    await executor.dispose();
  });

  if (kind === 'reference') return;

  it.runIf(io.tensors.has('left_input_ids'))('handles padding on the left, with and without position ids', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const left = goldenTexts(io, 'left_');
    const positionKinds: readonly (readonly [string, Int32Array])[] = [
      ['left_logits_default_positions', defaultPositions(left)],
      ['left_logits_cumsum_positions', integerTensor(io, 'left_position_ids').values],
    ];
    for (const [expected, positions] of positionKinds) {
      const { outputs } = await runOnce(executor, plain.inspection(left), {
        ids: left.ids,
        mask: left.mask,
        typeIds: left.typeIds,
        positions,
      });
      expect(largestDifference(outputs.get('logits'), floats(io, expected), left.mask), expected).toBeLessThan(
        tolerance.logits,
      );
    }
    await executor.dispose();
  });

  it.runIf(io.tensors.has('long_input_ids'))('handles one long row', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const ids = integerTensor(io, 'long_input_ids').values;
    const shape = { batch: 1, tokens: ids.length };
    const { outputs } = await runOnce(executor, plain.inspection(shape), {
      ids,
      mask: new Int32Array(ids.length).fill(1),
      positions: defaultPositions(shape),
    });
    expect(largestDifference(outputs.get('logits'), floats(io, 'long_logits'))).toBeLessThan(tolerance.logits);
    await executor.dispose();
  });

  it.runIf(io.tensors.has('greedy_prompt'))('continues a prompt greedily as transformers does', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const expected = [...integerTensor(io, 'greedy_output').values];
    const row = [...integerTensor(io, 'greedy_prompt').values];
    while (row.length < expected.length) {
      const shape = { batch: 1, tokens: row.length };
      const { outputs } = await runOnce(executor, plain.inspection(shape), {
        ids: Int32Array.from(row),
        mask: new Int32Array(row.length).fill(1),
        positions: defaultPositions(shape),
      });
      const logits = (outputs.get('logits') ?? new Float32Array()).slice(-checkpoint.config.vocabSize);
      logits[2] = -Infinity;
      row.push(logits.reduce((best, value, id) => (value > (logits[best] ?? 0) ? id : best), 0));
    }
    expect(row).toEqual(expected);
    await executor.dispose();
  });

  it.runIf(io.tensors.has('logits_native'))('stays near what 16-bit arithmetic gives', async () => {
    const executor = makeExecutor(kind, checkpoint);
    const { outputs } = await runOnce(executor, plain.inspection(texts), inputs);
    const allowed = name.endsWith('bf16') ? tolerance.native.bf16 : tolerance.native.fp16;
    expect(largestDifference(outputs.get('logits'), floats(io, 'logits_native'), texts.mask)).toBeLessThan(allowed);
    await executor.dispose();
  });

  it.runIf(io.tensors.has('pooler_output'))('gives the pooler output and the next-sentence logits', async () => {
    const { config } = checkpoint;
    if (config.architecture !== 'encoder') throw new TypeError('the pooler is BERT’s');
    const graph = new Graph();
    const forwardInputs = {
      batch: texts.batch,
      tokens: texts.tokens,
      ids: graph.input('ids', [texts.batch, texts.tokens], 'int32'),
      mask: graph.input('mask', [texts.batch, texts.tokens], 'int32'),
      positions: graph.input('positions', [texts.batch, texts.tokens], 'int32'),
      typeIds: graph.input('typeIds', [texts.batch, texts.tokens], 'int32'),
    };
    const options = { hooks: noAdapter, dropout: 0 };
    const parts = bertForward(graph, config, forwardInputs, options);
    const last = parts.final(throughLayers(parts, parts.embed(), 0, checkpoint.config.layers).at(-1) ?? parts.embed());
    const pooled = bertPooled(graph, config, forwardInputs, options, last);
    const nextSentence = operators(graph).frozenLinear(
      pooled,
      graph.weight('cls.seq_relationship.weight', [2, config.hiddenSize]),
      graph.weight('cls.seq_relationship.bias', [2]),
    );
    const executor = makeExecutor(kind, checkpoint);
    const outputs = new Map([
      ['pooled', pooled],
      ['nsp', nextSentence],
    ]);
    const result = await runOnce(
      executor,
      { graph, outputs, layout: { entries: [], length: 0 }, gradients: [] },
      inputs,
    );
    expect(largestDifference(result.outputs.get('pooled'), floats(io, 'pooler_output'))).toBeLessThan(tolerance.logits);
    expect(largestDifference(result.outputs.get('nsp'), floats(io, 'nsp_logits'))).toBeLessThan(tolerance.logits);
    await executor.dispose();
  });

  it.runIf(goldenNames('models', name).includes('config.v4.json'))(
    'reads both spellings of the configuration alike',
    () => {
      expect(parseModelConfig(goldenJson('models', name, 'config.v4.json'), 'config.v4.json')).toEqual(
        checkpoint.config,
      );
    },
  );
});
