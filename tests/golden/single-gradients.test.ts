// Gradients of single texts, clipped and added up with noise, against Opacus and PEFT.

import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { flatParameters, layOutParameters, splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { loadAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { floatTensor, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { integerTensor } from '../support/integer-tensor.ts';
import { addNoise } from '../../src-enclave/security/privacy/noise.ts';
import { clippedSums, exampleGradients } from '../../src-enclave/ml/tensor/example-gradients.ts';
import { Graph } from '../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../src-enclave/ml/tensor/operators.ts';
import { goldenJson, goldenPath } from '../support/golden.ts';
import {
  defaultPositions,
  executorKinds,
  floats,
  goldenIo,
  goldenTexts,
  largestDifference,
  makeExecutor,
  openGolden,
  runOnce,
} from '../support/golden-models.ts';

const checkpoint = openGolden('llama_gqa_untied');
const tolerance = 1e-5;

const unitRows = (size: number): Float32Array =>
  Float32Array.from({ length: size * size }, (_, i) => (i % size === Math.floor(i / size) ? 1 : 0));

describe.each(executorKinds)('on %s', (kind) => {
  const executor = makeExecutor(kind, checkpoint);
  afterAll(async () => await executor.dispose());

  it('a small network gives what Opacus gives', async () => {
    const golden = z
      .object({ D: z.int(), H: z.int(), C: z.int(), batch: z.int(), clips: z.record(z.string(), z.unknown()) })
      .parse(goldenJson('dp', 'per_example_mlp.json'));
    const file = readSafetensorsFile(goldenPath('dp', 'per_example_mlp.safetensors'));
    const { batch, D: width, H: hidden, C: classes } = golden;
    const shapes = [
      ['0.weight', [hidden, width]],
      ['0.bias', [hidden]],
      ['2.weight', [classes, hidden]],
      ['2.bias', [classes]],
    ] as const;
    const graph = new Graph();
    const op = operators(graph);
    const parameters = shapes.map(([name, shape]) => graph.parameter(name, shape));
    const at = (index: number) => expectDefined(parameters[index], 'parameter');
    const inner = op.tanh(op.matmul(graph.input('x', [batch, width]), at(0), { transposeB: true }, at(1)));
    const logits = op.matmul(inner, at(2), { transposeB: true }, at(3));
    const losses = op.softmaxCrossEntropy(logits, graph.input('y', [batch], 'int32'));
    const byText = exampleGradients(graph, op.reshape(op.reduceSum(losses, 0), []), parameters, {
      batch,
      packing: null,
      picked: null,
    });
    const { sums, lengths } = clippedSums(graph, byText, {
      people: graph.input('people', [batch, batch]),
      most: graph.input('most', [1, 1]),
    });
    const layout = layOutParameters(shapes);
    const program = {
      graph,
      layout,
      outputs: new Map([['lengths', lengths], ...byText.map((rows, index) => [String(index), rows] as const)]),
      gradients: sums.map((sum, index) => op.reshape(sum, at(index).shape)),
    };
    const values = flatParameters(layout, new Map(shapes.map(([name]) => [name, floatTensor(file, `param.${name}`)])));
    for (const clip of Object.keys(golden.clips)) {
      const inputs = {
        x: floats(file, 'x'),
        y: integerTensor(file, 'y').values,
        people: unitRows(batch),
        most: Float32Array.of(Number(clip)),
      };
      const { outputs, gradients } = await runOnce(executor, program, inputs, values);
      expect(largestDifference(outputs.get('lengths'), floats(file, 'norms'))).toBeLessThan(tolerance);
      for (const [index, [name]] of shapes.entries())
        expect(largestDifference(outputs.get(String(index)), floats(file, `grad.${name}`))).toBeLessThan(tolerance);
      for (const [name, { values: sum }] of splitParameters(layout, gradients))
        expect(largestDifference(sum, floats(file, `clip${clip}.sum.${name}`))).toBeLessThan(tolerance);
    }
  });

  it('LoRA on a model gives what PEFT and Opacus give', async () => {
    const golden = z
      .object({ model: z.string(), adapter: z.string(), norms: z.array(z.number()), clip: z.number() })
      .parse(goldenJson('dp', 'per_example_lora.json'));
    const file = readSafetensorsFile(goldenPath('dp', 'per_example_lora.safetensors'));
    const { definition, parameters } = loadAdapter(goldenPath(...golden.adapter.split('/')), checkpoint.config);
    const io = goldenIo('llama_gqa_untied');
    const texts = goldenTexts(io);
    const labels = integerTensor(io, 'labels').values;
    const places = [...labels.keys()].filter((place) => labels[place] !== -100 && place % texts.tokens > 0);
    const textOf = (place: number): number => Math.floor(place / texts.tokens);
    const ofText = (text: number): number => places.filter((place) => textOf(place) === text).length;
    const program = definition.program({ ...texts, labelled: places.length }, 'train-by-person');
    const { outputs, gradients } = await runOnce(
      executor,
      program,
      {
        ids: texts.ids,
        mask: texts.mask,
        positions: defaultPositions(texts),
        labels: Int32Array.from(places, (place) => labels[place] ?? 0),
        rows: Int32Array.from(places, (place) => place - 1),
        rowWeights: Float32Array.from(places, (place) => 1 / ofText(textOf(place))),
        people: unitRows(texts.batch),
        clipNorm: Float32Array.of(golden.clip),
      },
      flatParameters(definition.layout, parameters),
    );
    expect(largestDifference(outputs.get('lengths'), Float32Array.from(golden.norms))).toBeLessThan(1e-4);
    for (const [name, { values }] of splitParameters(definition.layout, gradients))
      expect(largestDifference(values, floats(file, `clipped_sum.${name}`))).toBeLessThan(tolerance);
  });
});

it('noise has the deviation that was asked for, and is divided like the sum', () => {
  const file = readSafetensorsFile(goldenPath('dp', 'per_example_mlp.safetensors'));
  const { noised, batch } = z
    .object({ batch: z.int(), noised: z.object({ clip: z.number(), sigma: z.number() }) })
    .parse(goldenJson('dp', 'per_example_mlp.json'));
  for (const name of ['0.weight', '0.bias', '2.weight', '2.bias']) {
    const sum = floats(file, `clip1.0.sum.${name}`).slice();
    const drawn = floats(file, `noise.${name}`);
    addNoise(sum, { deviation: noised.sigma * noised.clip, people: batch }, (index) => drawn[index] ?? 0);
    expect(largestDifference(sum, floats(file, `noised_mean.${name}`))).toBeLessThan(1e-6);
  }
});
