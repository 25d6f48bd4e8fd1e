// The Python loader of docs/output-formats.md (assets/export/load_adapter.py and classify.py) gives what Cloister gives.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { createExecutor } from '../../../src-enclave/ml/engine/choose-engine.ts';
import { flatParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { wordTensors } from '../../../src-enclave/ml/model/adapters/word-file.ts';
import { wordLogits, type WordHead } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { openAdapter } from '../../../src-enclave/workflows/runs/open-adapter.ts';
import { saveTrainedAdapter } from '../../../src-enclave/workflows/runs/folder/run-adapter.ts';
import { defineModel, initialParameters } from '../../../src-enclave/workflows/runs/run-model.ts';
import { resolveRunOptions, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { decide, fitDecision } from '../../../src-enclave/ml/tasks/single-label/decision.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { fittedWordHead, labelledText } from '../../support/word-models.ts';
import { longLetters } from '../../support/long-letters.ts';
import { loaderEnvironment as env, manualLoader, scriptsFolder } from '../../support/manual-python.ts';
import { training } from '../../support/model-cards.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { wordsByScope } from '../../../src-enclave/ml/model/heads/word-scopes.ts';
import { scopedSentences } from '../../support/scoped-sentences.ts';
import { rowsIn } from '../../../src-enclave/ml/training/batching/window-steps.ts';
import { classOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { cutIntoWindows } from '../../../src-enclave/ml/training/batching/cut-windows.ts';

const root = join(import.meta.dirname, '../../..');
const base = join(root, 'assets/models/minilm-med');
const withPeft = process.env['CLOISTER_PYTHON'];
const hasPython = spawnSync('python3', ['--version']).status === 0;

/** Imports classify.py with stand-ins for its packages, because its text functions need only the standard library. */
const textFunctions = `
import sys, types
for name in ("numpy", "safetensors", "safetensors.numpy", "tokenizers"):
    sys.modules[name] = types.SimpleNamespace(__version__="0.0")
from classify import cut, decide, scoped_words, word_logits`;

function python(program: string, imports: string, given: unknown, expression: string): unknown {
  const code = [imports, 'import json, sys', 'given = json.load(sys.stdin.buffer)', `print(json.dumps(${expression}))`];
  const input = JSON.stringify(given);
  return JSON.parse(execFileSync(program, ['-c', code.join('\n')], { input, encoding: 'utf8', env }));
}

const reading = { maxTokens: 65_536, whole: true, window: 128 } as const;
const letters = longLetters(40);
const [one = '', other = ''] = letters.map(({ letter }) => letter);
const awkward = `${one.replaceAll('. ', ',\n')}\n\nÜber 3.5 µg_x; 发热。 ${'pain, '.repeat(60)}`;
const cases = [['No fever.'], [one], [awkward], ['Did she fall?', one], [one, 'A fall?'], [one, other + other]];
const textsOf = ([first = '', second]: readonly string[]) => ({ first, second: second ?? null });
const labels = ['no', 'yes'];
const counted = letters.map(({ letter, fell }, row) => labelledText(letter + awkward, labels.indexOf(fell), row));

function opened() {
  const checkpoint = openCheckpoint(base);
  onTestFinished(() => checkpoint.close());
  return { checkpoint, tokenizer: checkpoint.tokenizer() };
}

it('matches the Python code of the Flower integration', () => {
  const flower = readFileSync(join(root, 'integrations/flower/cloister_flower/windows.py'), 'utf8');
  const scripts = readFileSync(join(scriptsFolder, 'classify.py'), 'utf8') + manualLoader;
  const definitions = flower.match(/^(?:BOUNDARIES|def) .*\n(?: .*\n)*/gm) ?? [];
  expect(definitions).toHaveLength(6);
  for (const definition of definitions) expect(scripts).toContain(`${definition}\n`);
});

it.runIf(hasPython)('cuts the same windows', () => {
  const { checkpoint, tokenizer } = opened();
  const words = cases.flat().flatMap((text) => text.split(/\s+|(?<=。)/));
  const ids = Object.fromEntries(words.map((word) => [word, tokenizer.encode(word, { addSpecialTokens: false }).ids]));
  const tokenize = 'lambda text: [id for word in text.replace("。", "。 ").split() for id in given["ids"][word]]';
  const found = python(
    'python3',
    textFunctions,
    { cases, ids },
    `[cut(texts, ${tokenize}, 128, len(texts) + 1) for texts in given["cases"]]`,
  );
  const limit = { maxTokens: 128, cut: 'longest-first' } as const;
  const windows = z.array(z.array(z.array(z.array(z.int())))).parse(found);
  expect(
    windows.map((all) => all.map(([first = [], second]) => tokenizer.join(first, second ?? null, limit).ids)),
  ).toEqual(
    cases.map((texts) =>
      cutIntoWindows(textsOf(texts), tokenizer, checkpoint.config, { ...reading, task: 'pair' }).windows.map(
        (own) => own.ids,
      ),
    ),
  );
});

it.runIf(hasPython)('finds the same scopes', () => {
  const texts = [...scopedSentences.flat(), ...cases.flat()];
  const expression =
    '[[[word for word, own in scoped_words(text) if own == scope] for scope in range(3)] for text in given]';
  expect(python('python3', textFunctions, texts, expression)).toEqual(texts.map(wordsByScope));
});

const decidedSchema = z.array(z.tuple([z.union([z.int(), z.string()]), z.array(z.number())]));

it.runIf(hasPython).each(['this release', 'many labels', 'pairs', '0.3.0', '0.2.0', '0.1.0'])(
  'computes the same word counts and decisions for %s',
  async (release) => {
    const fitted = await fittedWordHead(counted, release === 'many labels');
    const { isSalted: _salted, ...unsalted } = fitted;
    const { counting: _counting, ...unscoped } = unsalted;
    const overlap = Float32Array.of(0, 1, 0, -2, 0, 3, 0, 4);
    const variants = new Map<string, WordHead>([
      ['pairs', { ...fitted, overlap }],
      ['0.3.0', unsalted],
      ['0.2.0', unscoped],
      ['0.1.0', { ...unscoped, chars: null }],
    ]);
    const head = variants.get(release) ?? fitted;
    const own = cases.filter(({ length }) => length === 2 || !head.overlap);
    const logits = counted.map(({ source = [] }) => wordLogits(fitted, source));
    const decision = fitDecision(logits, counted.map(classOf), labels);
    const tensors = Object.fromEntries(
      [...wordTensors(head)].map(([name, { shape, values }]) => [
        name,
        shape.length === 1 ? [...values] : rowsIn(values, 2).map((row) => [...row]),
      ]),
    );
    const expression = '[decide(word_logits(given["tensors"], *texts), given["decision"]) for texts in given["cases"]]';
    const found = decidedSchema.parse(python('python3', textFunctions, { cases: own, tensors, decision }, expression));
    const expected = own.map((texts) => decide(wordLogits(head, texts), decision));
    expect(found).toEqual(
      expected.map(({ label, probabilities }) => [
        label,
        Array.from(probabilities, (share) => expect.closeTo(share, 5)),
      ]),
    );
  },
);

it.runIf(withPeft).each(['lora', 'prefix', 'head'] as const)(
  'gives the probabilities of %s with a word head in PEFT',
  async (adapter) => {
    const { checkpoint, tokenizer } = opened();
    const folder = temporaryFolder();
    const options = resolveRunOptions('train', trainSchema.parse({ adapter }), {
      cores: 1,
      storeRoot: folder,
      given: [],
    });
    const trained = defineModel(checkpoint, options, { task: 'pair', classes: 2 }).withWords(
      await fittedWordHead(counted),
    );
    const executor = createExecutor({ engine: 'onnx', arithmetic: 'float32' }, weightSource(checkpoint.weights), 1);
    onTestFinished(async () => await executor.dispose());
    const values = initialParameters(trained, 1, checkpoint).map((value, at) => value + 0.05 * Math.sin(at));
    const facts = { ...reading, task: 'pair', labels, modelSha256: checkpoint.sha256(), isSimulated: false } as const;
    await saveTrainedAdapter(
      folder,
      { definition: trained, session: new ModelSession(trained, executor), baseModel: base },
      { ...facts, lineage: [training()] },
      values,
    );
    const saved = await openAdapter({ adapter: folder, model: base, weights: 'stored', storeRoot: folder });
    onTestFinished(() => saved.checkpoint.close());
    const examples = cases.map((texts, row) => ({ ...textsOf(texts), row, label: 0, answer: null }));
    const { texts } = encodeExamples(examples, tokenizer, checkpoint.config, facts);
    const parameters = flatParameters(saved.definition.layout, saved.parameters);
    const { logits } = await new ModelSession(saved.definition, executor).predict(texts, texts.length, parameters);
    const expression =
      '[predict(*model, *texts) for model in [load(given["base"], given["folder"])] for texts in given["cases"]]';
    const found = decidedSchema.parse(
      python(withPeft ?? '', 'from load_adapter import load, predict', { base, folder, cases }, expression),
    );
    expect(found.map(([, [share]]) => share)).toEqual(
      cases.map((_, row) =>
        expect.closeTo(decide(logits.subarray(2 * row, 2 * row + 2), null).probabilities[0] ?? 0, 4),
      ),
    );
  },
);
