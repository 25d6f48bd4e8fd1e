// The golden miniatures with a tokenizer and an adapter whose every number is random, as folders; and what the engine makes of them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { elementCount } from '../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { flatParameters, splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { exportModel, type ExportOptions } from '../../../src-enclave/workflows/export/export-model.ts';
import type { WriteControls } from '../../../src-enclave/workflows/export/write-files.ts';
import { saveAdapter, type AdapterSidecar } from '../../../src-enclave/ml/model/adapters/adapter-files.ts';
import type { LoraConfig } from '../../../src-enclave/ml/model/adapters/lora.ts';
import type { SparseRows } from '../../../src-enclave/ml/model/adapters/sparse.ts';
import { publishedPooling } from '../../../src-enclave/ml/model/adapters/stored-head.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { isEncoder } from '../../../src-enclave/ml/model/config.ts';
import type { ClassificationHead } from '../../../src-enclave/ml/model/heads/classification-head.ts';
import type { WordHead } from '../../../src-enclave/ml/model/heads/word-head.ts';
import {
  ModelDefinition,
  type AdapterConfig,
  type HeadConfig,
} from '../../../src-enclave/ml/model/model-definition.ts';
import {
  floatTensors,
  readSafetensorsFile,
  writeSafetensorsFile,
} from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import type { Decision } from '../../../src-enclave/common/schemas/results/decision.ts';
import { openInferenceModel } from '../../../src-enclave/workflows/runs/open-adapter.ts';
import { initialParameters } from '../../../src-enclave/workflows/runs/run-model.ts';
import { chatTemplates } from '../../support/chat-templates.ts';
import { defaultPositions, makeExecutor, record, runOnce } from '../../support/golden-models.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const fixture = (...parts: readonly string[]): string => join(import.meta.dirname, '../../fixtures/golden', ...parts);
const json = (path: string) => record(JSON.parse(readFileSync(path, 'utf8')));

export const lora: LoraConfig = {
  kind: 'lora',
  rank: 4,
  alpha: 8,
  dropout: 0,
  isRankStabilized: false,
  targets: 'all-linear',
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: null,
};

const { smollm2: chatMl } = z
  .object({ smollm2: z.string() })
  .parse(json(fixture('tokenizers', 'chat.json'))['templates']);
const { headed } = chatTemplates;

/** A decoder of these gets that kind of tokenizer and template; any other ChatML with SmolLM2's system turn. */
function tokenizerOf(family: string) {
  if (family === 'llama_rope3')
    return { style: 'llama3', chat_template: headed, bos_token: '<|begin_of_text|>', eos_token: '<|eot_id|>' };
  // Phi-3's tokens swallow the line break after them.
  if (family === 'phi3')
    return {
      style: 'sentencepiece_bpe',
      chat_template: headed.replaceAll(']\\n', ']<|end|>\\n'),
      bos_token: '<s>',
      eos_token: '</s>',
    };
  if (family === 'gemma3')
    return { style: 'sentencepiece_bpe', chat_template: headed, bos_token: '<s>', eos_token: '</s>' };
  return { style: 'qwen', chat_template: chatMl, eos_token: '<|im_end|>' };
}

/** Makes a SentencePiece tokenizer like Gemma's, which adds no leading space and lists line breaks as added tokens. */
function likeGemma(tokenizer: Readonly<Record<string, unknown>>) {
  const vocab = record(record(tokenizer['model'])['vocab']);
  const flags = { special: false, normalized: false, single_word: false, lstrip: false, rstrip: false };
  const breaks = ['\n', '\n\n'].map((content) => ({ id: vocab[content], content, ...flags }));
  const normalizer = { type: 'Replace', pattern: { String: ' ' }, content: '▁' };
  return { ...tokenizer, normalizer, added_tokens: [tokenizer['added_tokens'], breaks].flat() };
}

async function baseModel(family: string, template?: string | null): Promise<string> {
  const folder = temporaryFolder();
  const golden = openCheckpoint(fixture('models', family));
  golden.close();
  const tensors = floatTensors(readSafetensorsFile(fixture('models', family, 'model.safetensors')));
  let config = readFileSync(fixture('models', family, 'config.json'), 'utf8');
  if (isEncoder(golden.config)) {
    const letters = 'abcdefghijklmnopqrstuvwxyz0123456789'.split('');
    const words = [
      '[PAD]',
      '[UNK]',
      '[CLS]',
      '[SEP]',
      '[MASK]',
      '.',
      ...letters,
      ...letters.map((letter) => `##${letter}`),
    ];
    writeFileSync(join(folder, 'vocab.txt'), words.join('\n'));
  } else {
    const vocabulary = 1280;
    for (const [name, { shape }] of tensors) {
      if (!/embed_tokens|wte|lm_head/.test(name)) continue;
      const [wider, random] = [shape.with(0, vocabulary), createRandom(1, name)];
      tensors.set(name, {
        shape: wider,
        values: new Float32Array(elementCount(wider)).map(() => 0.15 * random.normal()),
      });
    }
    const { style, ...chat } = tokenizerOf(family);
    const tiny = json(fixture('tokenizers', `tiny_${style}_style.tokenizer.json`));
    const tokenizer = family === 'gemma3' ? likeGemma(tiny) : tiny;
    const flags = { special: true, normalized: false, single_word: false, lstrip: false, rstrip: true };
    const ofPhi = ['<|end|>', '<|endoftext|>'].map((content, place) => ({ id: 1256 + place, content, ...flags }));
    const added = [tokenizer['added_tokens'], family === 'phi3' ? ofPhi : []].flat();
    writeFileSync(join(folder, 'tokenizer.json'), JSON.stringify({ ...tokenizer, added_tokens: added }));
    writeFileSync(
      join(folder, 'tokenizer_config.json'),
      JSON.stringify({
        ...chat,
        ...(template !== undefined && { chat_template: template }),
        tokenizer_class: 'PreTrainedTokenizerFast',
      }),
    );
    config = config.replace(/"vocab_size": \d+/, `"vocab_size": ${vocabulary}`);
  }
  writeFileSync(join(folder, 'config.json'), config);
  await writeSafetensorsFile(join(folder, 'model.safetensors'), tensors, { format: 'pt' });
  return folder;
}

export type Training = {
  readonly adapter?: AdapterConfig;
  /** `published`: as transformers reads the family. Left out: it writes. */
  readonly pooling?: ClassificationHead['pooling'] | 'published';
  readonly sparse?: SparseRows;
  readonly words?: WordHead;
  readonly decision?: Decision;
  readonly sidecar?: Partial<AdapterSidecar>;
  /** Else the family's miniature. */
  readonly base?: string;
  /** Replaces the chat template of the family's miniature. */
  readonly template?: string | null;
};

export const severalLabels: Training = {
  pooling: 'pooler',
  sidecar: {
    task: 'multi-label',
    problem_type: 'multi_label_classification',
    window: 32,
    maxTokens: 65_536,
    whole: true,
  },
  decision: {
    schema: 1,
    rows: 50,
    scale: 1,
    finding: null,
    labels: [
      { scale: 2, shift: -1, threshold: 0.01 },
      { scale: 0.5, shift: 2, threshold: 0.99 },
    ],
  },
};

/** The folder of the adapter, which names its base. Call it inside a test. */
export async function trainedModel(family: string, training: Training = {}): Promise<string> {
  const { adapter = lora, pooling: asked, sparse = null, words = null, decision = null } = training;
  const base = training.base ?? (await baseModel(family, training.template));
  const checkpoint = openCheckpoint(base);
  const { config } = checkpoint;
  const pooling = asked === 'published' ? publishedPooling(config) : (asked ?? null);
  const module = isEncoder(config) ? 'classifier' : 'score';
  const head: HeadConfig =
    pooling === null
      ? { kind: 'languageModel' }
      : {
          kind: 'classification',
          pooling,
          classes: pooling === 'tokens' ? 5 : 2,
          module,
          dropout: 0,
          ...(training.sidecar?.tagger && { readsNeighbours: true }),
        };
  const definition = new ModelDefinition(config, adapter, head, sparse, words);
  const random = createRandom(2, family);
  const values = initialParameters(definition, 1, checkpoint).map((value) => value + 0.05 * random.normal());
  const parameters = splitParameters(definition.layout, values);
  const folder = temporaryFolder();
  await saveAdapter(folder, {
    definition,
    parameters,
    prefixTable: parameters.get('prompt_encoder.embedding.weight')?.values ?? null,
    baseModel: base,
    decision,
    sidecar: {
      schema: 1,
      task: pooling === null ? 'generation' : pooling === 'tokens' ? 'spans' : 'classification',
      adapter: adapter.kind,
      pooling,
      labels: pooling === null ? [] : ['no', 'yes'],
      maxTokens: 48,
      baseModelSha256: checkpoint.sha256(),
      masking: null,
      ...(words && { words: true }),
      ...training.sidecar,
    },
  });
  checkpoint.close();
  return folder;
}

/** Into a new folder, which it gives. */
export async function exported(
  adapter: string | null,
  options: Partial<ExportOptions> & Pick<ExportOptions, 'format'>,
  controls?: WriteControls,
): Promise<string> {
  const out = options.out ?? join(temporaryFolder(), 'out');
  await exportModel({ adapter, model: null, storeRoot: out, ...options, out }, emptyRecords(), controls);
  return out;
}

export async function opened(asked: { readonly adapter?: string; readonly model?: string }) {
  return await openInferenceModel({
    adapter: null,
    model: null,
    weights: 'stored',
    storeRoot: temporaryFolder(),
    ...asked,
  });
}

/** Of an adapter or of a model alone, for one text: of the token after it, or of its labels. */
export async function engineLogits(
  asked: Parameters<typeof opened>[0],
  ids: readonly number[],
  kind: Parameters<typeof makeExecutor>[0] = 'reference',
): Promise<Float32Array> {
  const { checkpoint, definition, parameters } = await opened(asked);
  const shape = { batch: 1, tokens: ids.length };
  const inputs = {
    ids: Int32Array.from(ids),
    mask: new Int32Array(ids.length).fill(1),
    typeIds: new Int32Array(ids.length),
    positions: defaultPositions(shape, definition.virtualTokens),
    lastRows: Int32Array.of(ids.length - 1),
  };
  const executor = makeExecutor(kind, checkpoint);
  const program = definition.inspection(shape);
  const { outputs } = await runOnce(executor, program, inputs, flatParameters(definition.layout, parameters));
  await executor.dispose();
  checkpoint.close();
  const logits = outputs.get('logits') ?? new Float32Array();
  return definition.head.kind === 'languageModel' ? logits.slice(-checkpoint.config.vocabSize) : logits;
}
