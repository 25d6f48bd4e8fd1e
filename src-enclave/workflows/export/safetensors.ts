// Exports a merged model as a folder that transformers and vLLM can load directly. It supports generative models, and classifiers for which
// transformers has a class.

import { roundUp } from '../../common/base/round-up.ts';
import { publishedPooling } from '../../ml/model/adapters/stored-head.ts';
import { wordFileName, wordTensors } from '../../ml/model/adapters/word-file.ts';
import { isEncoder, type ModelConfig } from '../../ml/model/config.ts';
import { gemma3TextFields } from '../../ml/model/families/gemma3.ts';
import { needsEntityScript } from '../../ml/model/heads/window-head.ts';
import { isTokenHead } from '../../ml/model/model-definition.ts';
import { isStoredTransposed, transposeMatrix } from '../../ml/model/weights/renamed-store.ts';
import { askedFields } from './asked-files.ts';
import { baseJson, licenceFiles, tokenizerJson } from './base-files.ts';
import { classifierFiles, isMultiLabel, labelsOf, stepsOutsideNetwork } from './classifier-files.ts';
import {
  cannotHold,
  codeBlock,
  fileOf,
  jsonFile,
  type Exported,
  type ExportFile,
  type ExportJob,
  type Trained,
} from './export-parts.ts';
import { mergedWeights, type LazyTensor } from './merged-weights.ts';
import { placeTensors, tensorFile, type StoredTensor } from './tensor-bytes.ts';
import { trainedTemplate } from './trained-template.ts';
import { entityScripts, entityUsage } from './scripts.ts';

const dtypes: Readonly<Record<string, string>> = { f32: 'float32', f16: 'float16', bf16: 'bfloat16' };

/** The prefix of a family's class names in transformers, if it is not simply the capitalised model type. */
const classNames: Readonly<Record<string, string>> = {
  'deberta-v2': 'DebertaV2',
  distilbert: 'DistilBert',
  gemma3: 'Gemma3Text',
  gemma3_text: 'Gemma3Text',
  gpt2: 'GPT2',
  modernbert: 'ModernBert',
  mpnet: 'MPNet',
  smollm3: 'SmolLM3',
  'xlm-roberta': 'XLMRoberta',
};

function classOf({ modelType }: ModelConfig, task: string): string {
  const name = `${classNames[modelType] ?? modelType.replace(/^./, (first) => first.toUpperCase())}For${task}`;
  return { GPT2ForCausalLM: 'GPT2LMHeadModel', Gemma3TextForCausalLM: 'Gemma3ForCausalLM' }[name] ?? name;
}

function safetensorsFile(file: string, tensors: readonly StoredTensor[]): ExportFile {
  const placed = placeTensors(tensors, 1);
  const entries = placed.map(({ name, shape, precision, offset, byteLength }) => [
    name,
    { dtype: precision.toUpperCase(), shape, data_offsets: [offset, offset + byteLength] },
  ]);
  const json = JSON.stringify({ __metadata__: { format: 'pt' }, ...Object.fromEntries(entries) });
  const header = Buffer.alloc(8 + roundUp(json.length, 8), ' ');
  header.writeBigUInt64LE(BigInt(header.length - 8));
  header.write(json, 8);
  return tensorFile(file, header, placed, 1);
}

type Kind = Omit<Exported, 'files'> & {
  readonly tensors: readonly LazyTensor[];
  readonly fields: Readonly<Record<string, unknown>>;
  readonly files: readonly ExportFile[];
  readonly template?: string;
};

function generativeModel({ trained, precision }: Pick<ExportJob, 'trained' | 'precision'>): Kind {
  const { config } = trained.definition;
  const { jinja, endIds } = trainedTemplate(trained);
  const tensors = mergedWeights(trained);
  const isTied = !tensors.some(({ name }) => name === 'lm_head.weight');
  return {
    tensors,
    fields: { architectures: [classOf(config, 'CausalLM')], tie_word_embeddings: isTied },
    template: jinja,
    files: [
      fileOf('chat_template.jinja', jinja),
      // vLLM ignores `do_sample` and reads `temperature` (ModelConfig.get_diff_sampling_param).
      jsonFile('generation_config.json', { eos_token_id: endIds, do_sample: false, temperature: JSON.rawJSON('0.0') }),
    ],
    loading: [
      'The folder includes the chat template that the model was trained with. To use it with transformers, run this in the folder:',
      ...codeBlock(
        'python',
        'from transformers import pipeline',
        'pipeline("text-generation", ".")([{"role": "user", "content": "…"}], max_new_tokens=256, do_sample=False)',
      ),
      'To serve the model locally with vLLM:',
      ...codeBlock('sh', 'vllm serve . --host 127.0.0.1'),
    ],
    // See vLLM's _FLOAT16_NOT_SUPPORTED_MODELS.
    cautions:
      precision === 'f16' && /^(?:gemma[23]|glm4)/.test(config.modelType)
        ? ['vLLM does not run this model family in f16. To use vLLM, export with the precision bf16 or f32.']
        : [],
  };
}

export function wordFiles({ definition: { words } }: Trained): readonly ExportFile[] {
  if (words === null) return [];
  const tensors = [...wordTensors(words)].map(
    ([name, { shape, values }]) => ({ name, shape, read: () => values, precision: 'f32' }) as const,
  );
  return [safetensorsFile(wordFileName, tensors)];
}

function classifier(trained: Trained): Kind {
  const { definition, parameters } = trained;
  const { config, head } = definition;
  const instead = isEncoder(config) ? 'onnx' : null;
  // A decoder has no other format, so its word head is exported beside the network.
  if (definition.words !== null && instead !== null)
    throw cannotHold('safetensors', 'a classification head with word features', instead);
  const isByToken = isTokenHead(head);
  // ModernBERT's token classifier in transformers has an extra layer before the head, so it cannot hold ours. Granite has no classifier.
  if (
    head.kind !== 'classification' ||
    config.modelType === 'granite' ||
    (isByToken ? config.architecture !== 'encoder' : head.pooling !== publishedPooling(config))
  )
    throw cannotHold('safetensors', 'a classification head that has no equivalent in transformers', instead);
  const own = [...parameters]
    .filter(([name]) => definition.headParameterNames.has(name))
    .map(([name, { shape, values }]) => ({ name: name.replace('base_model.model.', ''), shape, read: () => values }));
  const isUsed = ({ name }: LazyTensor): boolean =>
    name.startsWith(config.weightPrefix) && (head.pooling === 'pooler' || !name.includes('.pooler.'));
  const labels = isByToken
    ? ['O', ...labelsOf(trained).flatMap((label) => [`B-${label}`, `I-${label}`])]
    : labelsOf(trained);
  const outside = stepsOutsideNetwork(trained);
  const standard: Kind = {
    tensors: [...mergedWeights(trained).filter(isUsed), ...own],
    fields: {
      architectures: [classOf(config, isByToken ? 'TokenClassification' : 'SequenceClassification')],
      id2label: Object.fromEntries(labels.entries()),
      label2id: Object.fromEntries(labels.map((label, id) => [label, id])),
      problem_type: `${isMultiLabel(trained) ? 'multi' : 'single'}_label_classification`,
    },
    files: [...classifierFiles(trained), ...wordFiles(trained)],
    loading: [
      'To use the model with transformers, run this in the folder:',
      ...codeBlock(
        'python',
        'from transformers import pipeline',
        `pipeline("${isByToken ? 'token' : 'text'}-classification", ".")("…")`,
      ),
    ],
    cautions:
      outside.length === 0
        ? []
        : [
            'transformers returns the logits of a single window. To reproduce Cloister’s predictions, add these ' +
              `steps: ${outside.join('; ')}. See docs/output-formats.md for the Python code${instead === null ? '' : ', or export as onnx, which includes it'}.`,
          ],
  };
  if (!head.readsNeighbours) return standard;
  return {
    ...standard,
    fields: { ...standard.fields, problem_type: needsEntityScript },
    files: [...standard.files, ...entityScripts()],
    loading: entityUsage('safetensors'),
    cautions: [
      `By itself, transformers refuses this folder. Only \`entities.py\` applies the window head (\`classifier.window\`) and these steps: ${outside.join('; ')}.`,
    ],
  };
}

/** Makes a tokenizer compose accents first, as Cloister does when it reads texts (data/readers/shown-text.ts). */
function withNfc(tokenizer: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const normalizers = [{ type: 'NFC' }, tokenizer['normalizer'] ?? []].flat();
  return { ...tokenizer, normalizer: { type: 'Sequence', normalizers } };
}

/** Exports the merged model as safetensors. @throws Failure option-invalid if the format cannot hold the model. */
export function mergedSafetensors({ trained, precision }: ExportJob): Exported {
  const { checkpoint, definition } = trained;
  const { config } = definition;
  const isWriter = definition.head.kind === 'languageModel';
  if (checkpoint.kind === 'gguf')
    throw cannotHold(
      'safetensors',
      'a base model that was added as a GGUF file, without its transformers files',
      isWriter ? 'gguf' : null,
    );
  const { tensors, fields, files, template, ...said } = isWriter
    ? generativeModel({ trained, precision })
    : classifier(trained);
  const asStored = ({ name, shape, read, pieces }: LazyTensor): StoredTensor => {
    const [rows = 0, columns = 0] = shape;
    return isStoredTransposed(config, name)
      ? { name, precision, shape: [columns, rows], read: () => transposeMatrix(read(), rows, columns, false) }
      : { name, precision, shape, read, pieces };
  };
  const published = baseJson(checkpoint, 'config.json');
  const text = config.modelType === 'gemma3' ? gemma3TextFields(published, 'config.json') : published;
  // Remove the fields that describe the publisher's custom code and weight storage, because the export contains neither.
  const gone = { auto_map: undefined, quantization: undefined, num_labels: undefined, _name_or_path: undefined };
  const dtype = { dtype: dtypes[precision], torch_dtype: dtypes[precision] };
  const asked = askedFields(trained, text);
  const tokenizer = { ...tokenizerJson(checkpoint), ...asked.tokenizer };
  const tokenizerConfig = {
    ...baseJson(checkpoint, 'tokenizer_config.json'),
    auto_map: undefined,
    ...(template && { chat_template: template }),
    ...asked.tokenizerConfig,
  };
  return {
    ...said,
    files: [
      safetensorsFile('model.safetensors', tensors.map(asStored)),
      jsonFile('config.json', { ...text, ...gone, ...dtype, ...fields, ...asked.config }),
      fileOf('tokenizer.json', JSON.stringify(trained.sidecar === null ? tokenizer : withNfc(tokenizer))),
      jsonFile('tokenizer_config.json', tokenizerConfig),
      ...files,
      ...licenceFiles(checkpoint),
    ],
  };
}
