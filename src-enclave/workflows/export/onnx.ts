// Exports an encoder with its adapter and head as an ONNX model, together with a script that predicts as Cloister does. The model has the
// same inputs as transformers' own exports. The graph comes from the engine, and the weights are in a separate file.

import { expectDefined } from '../../common/base/expect.ts';
import { emitOnnx } from '../../ml/engine/onnx/emit.ts';
import {
  writeOnnxModel,
  type OnnxInitializer,
  type OnnxModel,
  type OnnxValue,
} from '../../ml/engine/onnx/model-writer.ts';
import { isEncoder } from '../../ml/model/config.ts';
import {
  classesOf,
  isPromptMethod,
  isTokenHead,
  ModelDefinition,
  type HeadConfig,
} from '../../ml/model/model-definition.ts';
import { bytesOf } from '../../ml/model/weights/float-buffer.ts';
import { readingForInference } from '../runs/plan/choose-reading.ts';
import { lowerGraph } from '../../ml/tensor/lowering.ts';
import { operators } from '../../ml/tensor/operators.ts';
import { withDynamicShapes, integers, node } from './dynamic-axes.ts';
import { licenceFiles, tokenizerJson } from './base-files.ts';
import type { CalibrationCurve } from '../../common/schemas/results/decision.ts';
import { piecesOf } from '../../ml/training/evaluation/calibration-curve.ts';
import { classifierFiles, isMultiLabel, stepsOutsideNetwork } from './classifier-files.ts';
import {
  cannotHold,
  codeBlock,
  fileOf,
  type Exported,
  type ExportFile,
  type ExportJob,
  type Trained,
} from './export-parts.ts';
import { mergedWeights } from './merged-weights.ts';
import { wordFiles } from './safetensors.ts';
import { placeTensors, tensorFile } from './tensor-bytes.ts';
import { scriptFile } from './scripts.ts';

const dataFile = 'model.onnx.data';
const alignment = 64;
/** The exported position tables cover texts of at least this many tokens. */
const minPositionTokens = 512;
const toInt32 = { to: { int: 6 } };

/** Maps the engine's input names to the names that transformers uses. */
const inputNames: Readonly<Record<string, string>> = {
  ids: 'input_ids',
  mask: 'attention_mask',
  typeIds: 'token_type_ids',
};

function floats(name: string, shape: readonly number[], values: Float32Array): OnnxInitializer {
  return { name, type: 'float32', shape, data: { bytes: bytesOf(values) } };
}

function byClass(name: string, head: HeadConfig): OnnxValue {
  return { name, type: 'float32', shape: ['batch', ...(isTokenHead(head) ? ['tokens'] : []), classesOf(head)] };
}

function network(trained: Trained): { readonly model: OnnxModel; readonly data: ExportFile } {
  const { config, adapterConfig, head, virtualTokens } = trained.definition;
  const merged = new ModelDefinition(config, isPromptMethod(adapterConfig) ? adapterConfig : { kind: 'head' }, head);
  const emit = (batch: number, tokens: number, placement: Parameters<typeof emitOnnx>[1]) => {
    const program = merged.inspection({ batch, tokens });
    const rows = expectDefined(program.outputs.get('logits'), 'logits');
    const logits = isTokenHead(head) ? operators(program.graph).reshape(rows, [batch, tokens, classesOf(head)]) : rows;
    const { graph, outputs } = lowerGraph(program.graph, [logits], new Set(['layerNorm']));
    const lowered = { ...program, graph, outputs: new Map(outputs.map((output) => ['logits', output])) };
    return emitOnnx(lowered, placement, { hasFixedSizes: true, largestStep: null });
  };
  const used = new Set(emit(2, 3, () => null).leaves.flatMap((leaf) => (leaf.kind === 'weight' ? [leaf.name] : [])));
  const weights = mergedWeights(trained).filter(({ name }) => used.has(name));
  const placed = placeTensors(
    weights.map((tensor) => ({ ...tensor, precision: 'f32' })),
    alignment,
  );
  const places = new Map(placed.map(({ name, offset, byteLength }) => [name, { file: dataFile, offset, byteLength }]));
  const emitted = (batch: number, tokens: number) =>
    emit(batch, tokens, (name) => expectDefined(places.get(name), name));
  const { window, maxTokens } = readingForInference(trained);
  const mostTokens = Math.max(minPositionTokens, window ?? maxTokens);
  const { nodes, initializers } = withDynamicShapes(
    (batch, tokens) => emitted(batch, tokens).model,
    'input_ids',
    mostTokens,
  );
  const { leaves, outputs } = emitted(11, 101);
  const given = leaves.flatMap((leaf) => (leaf.kind === 'input' ? [leaf] : []));
  const parameters = leaves.flatMap((leaf) =>
    leaf.kind === 'parameter'
      ? [floats(leaf.onnxName, leaf.shape, expectDefined(trained.parameters.get(leaf.name), leaf.name).values)]
      : [],
  );
  const model: OnnxModel = {
    inputs: Object.entries(inputNames)
      .filter(([own]) => given.some(({ name }) => name === own))
      .map(([, name]): OnnxValue => ({ name, type: 'int64', shape: ['batch', 'tokens'] })),
    nodes: [
      node('CumSum', ['attention_mask', 'token_axis'], 'counted'),
      node('Add', ['counted', 'first_position'], 'positions'),
      ...given.map(({ name, onnxName }) => node('Cast', [inputNames[name] ?? name], onnxName, toInt32)),
      ...nodes,
      node('Identity', [expectDefined(outputs[0], 'logits').onnxName], 'logits'),
    ],
    outputs: [byClass('logits', head)],
    initializers: [
      ...initializers,
      ...parameters,
      integers('token_axis', [1], []),
      integers('first_position', [virtualTokens - 1]),
    ],
  };
  return { model, data: tensorFile(dataFile, new Uint8Array(), placed, alignment) };
}

/** Computes `calibrated` from `shifted`. A calibration curve is its first piece plus a ramp for each change of slope. */
function curveGraph(curve: CalibrationCurve | undefined): Pick<OnnxModel, 'nodes' | 'initializers'> {
  if (curve === undefined) return { nodes: [node('Identity', ['shifted'], 'calibrated')], initializers: [] };
  const pieces = piecesOf(curve);
  const scalar = (name: string, value: number) => floats(name, [1], Float32Array.of(value));
  return {
    nodes: [
      ...pieces.flatMap((_, at) => [
        node('Sub', ['shifted', `curve_x${at}`], `curve_offset${at}`),
        node(at === 0 ? 'Identity' : 'Relu', [`curve_offset${at}`], `curve_ramp${at}`),
        node('Mul', [`curve_ramp${at}`, `curve_slope${at}`], `curve_term${at}`),
      ]),
      node('Sum', ['curve_y', ...pieces.map((_, at) => `curve_term${at}`)], 'calibrated'),
    ],
    initializers: [
      scalar('curve_y', expectDefined(pieces[0], 'piece').y),
      ...pieces.flatMap(({ x, slope }, at) => [
        scalar(`curve_x${at}`, x),
        scalar(`curve_slope${at}`, slope - (pieces[at - 1]?.slope ?? 0)),
      ]),
    ],
  };
}

/**
 * Adds the calibrated output `probabilities`. If the model uses word counts, their logits are a required input, because the prediction
 * would differ without them.
 */
function withProbabilities(model: OnnxModel, trained: Trained): OnnxModel {
  const { definition, decision } = trained;
  const classes = classesOf(definition.head);
  const hasWords = definition.words !== null;
  const scales = Float32Array.from(
    { length: classes },
    (_, label) => (decision?.labels?.[label] ?? decision)?.scale ?? 1,
  );
  const shifts = scales.map((_, label) => decision?.labels?.[label]?.shift ?? 0);
  if (decision?.finding) shifts[decision.finding.label] = decision.finding.shift;
  const curve = curveGraph(decision?.curve);
  return {
    inputs: [...model.inputs, ...(hasWords ? [byClass('word_logits', definition.head)] : [])],
    nodes: [
      ...model.nodes,
      node('Sum', ['logits', ...(hasWords ? ['word_logits'] : [])], 'summed'),
      node('Mul', ['summed', 'scales'], 'scaled'),
      node('Add', ['scaled', 'shifts'], 'shifted'),
      ...curve.nodes,
      node(isMultiLabel(trained) ? 'Sigmoid' : 'Softmax', ['calibrated'], 'probabilities'),
    ],
    outputs: [...model.outputs, byClass('probabilities', definition.head)],
    initializers: [
      ...model.initializers,
      ...curve.initializers,
      floats('scales', [classes], scales),
      floats('shifts', [classes], shifts),
    ],
  };
}

/** Exports an encoder as ONNX. @throws Failure option-invalid if the format cannot hold the model. */
export function encoderOnnx({ trained }: ExportJob): Exported {
  const { definition, checkpoint } = trained;
  const { config, head } = definition;
  if (!isEncoder(config)) throw cannotHold('onnx', 'a decoder', head.kind === 'languageModel' ? 'gguf' : 'safetensors');
  const { model, data } = network(trained);
  const keywords = definition.words?.keywords;
  const scripts = [
    'classify.py',
    ...((trained.sidecar?.statements ?? trained.sidecar?.tagger ?? keywords) ? ['note_statements.py'] : []),
    ...(keywords ? ['keyword_search.py'] : []),
  ];
  return {
    files: [
      data,
      fileOf('model.onnx', writeOnnxModel(withProbabilities(model, trained))),
      fileOf('tokenizer.json', JSON.stringify(tokenizerJson(checkpoint))),
      ...scripts.map(scriptFile),
      ...classifierFiles(trained),
      ...wordFiles(trained),
      ...licenceFiles(checkpoint),
    ],
    loading: [
      '`classify.py` reproduces Cloister’s predictions. Run it as a script or import it as a module:',
      ...codeBlock(
        'sh',
        'pip install onnxruntime "tokenizers<1" safetensors',
        'python classify.py "A text" ["Its pair"]',
      ),
      'The script turns off ONNX Runtime’s telemetry. If your own program imports `onnxruntime` first, set `ORT_DISABLE_TELEMETRY=1` in its environment.',
      `\`model.onnx\` takes ${model.inputs.map(({ name }) => `\`${name}\``).join(', ')} (int64, right-padded), with one row per window.`,
      ...(definition.words === null
        ? []
        : ['The model also takes `word_logits`, which `classify.py` computes from `word_head.safetensors`.']),
      isTokenHead(head)
        ? 'The model returns `logits` and `probabilities` for each token’s tag, in the order O, then B and I of each label.'
        : 'The model returns `logits` and, for a text that fits in one window, calibrated `probabilities`.',
      `Without \`classify.py\`, reproduce its steps: ${stepsOutsideNetwork(trained).join('; ')}.`,
    ],
    cautions: [],
  };
}
