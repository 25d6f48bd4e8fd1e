// Exports in the programs that they are for, beside the engine. CLOISTER_LLAMA_SERVER names llama.cpp's server, CLOISTER_PYTHON a
// Python with transformers and onnxruntime; .ci/export gets both. What is not named is skipped.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { completionStart } from '../../../src-enclave/ml/model/objectives/next-token.ts';
import { encodeAnswer, encodeConversation } from '../../../src-enclave/ml/tasks/generation/encode.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { chatTemplates } from '../../support/chat-templates.ts';
import { fittedWordHead, labelledText } from '../../support/word-models.ts';
import { largestDifference } from '../../support/golden-models.ts';
import { longLetters } from '../../support/long-letters.ts';
import { engineLogits, exported, lora, opened, severalLabels, trainedModel, type Training } from './trained-models.ts';

const { CLOISTER_LLAMA_SERVER: llamaServer, CLOISTER_PYTHON: python } = process.env;
const question = "She didn't take 1250 mg of Metformin.\nWhy?";
const tell = (line: string): boolean => process.stdout.write(`${line}\n`);

/** Its base model, and the ids of the question as it was trained to read one. */
async function promptOf(adapter: string) {
  const { checkpoint, sidecar } = await opened({ adapter });
  const tokenizer = checkpoint.tokenizer();
  const reading = { ...sidecar, maxTokens: 256, whole: true } as const;
  const encode = sidecar?.task === 'chat' ? encodeConversation : encodeAnswer;
  const text = encode({ first: question, answer: 'So.' }, tokenizer, checkpoint.config, reading);
  checkpoint.close();
  return { base: checkpoint.path, tokenizer, ids: text.ids.slice(0, completionStart(text)) };
}

const withSystem: Training = { sidecar: { system: 'Say "no" {% if %}\n\\ größer' } };

/** On loopback, in float32, until the test ends. */
async function serve(...words: readonly string[]) {
  const free = createServer().listen(0, '127.0.0.1');
  await once(free, 'listening');
  const { port } = z.object({ port: z.int() }).parse(free.address());
  await once(free.close(), 'close');
  const exact = [
    '--flash-attn',
    'off',
    '-ctk',
    'f32',
    '-ctv',
    'f32',
    '--threads',
    '1',
    '--parallel',
    '1',
    '--ctx-size',
    '256',
  ];
  const server = spawn(llamaServer ?? '', [
    '--host',
    '127.0.0.1',
    '--port',
    `${port}`,
    '--offline',
    '--jinja',
    ...exact,
    ...words,
  ]);
  onTestFinished(() => void server.kill('SIGKILL'));
  let printed = '';
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (piece) => (printed += String(piece)));
  const isUp = async () =>
    server.exitCode !== null || server.signalCode !== null || (await fetch(`http://127.0.0.1:${port}/health`)).ok;
  await expect.poll(isUp, { timeout: 120_000 }).toBe(true);
  expect(server.exitCode ?? server.signalCode, printed.slice(-1500)).toBeNull();
  return async (path: string, body: object): Promise<unknown> =>
    await (await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', body: JSON.stringify(body) })).json();
}

const likeliestSchema = z.object({
  completion_probabilities: z.tuple([
    z.object({ top_logprobs: z.array(z.object({ id: z.int(), logprob: z.number() })).length(20) }),
  ]),
});
const chatSchema = z.object({
  choices: z.tuple([z.object({ message: z.object({ content: z.string() }) })]),
  usage: z.object({ prompt_tokens: z.int() }),
});

describe.runIf(llamaServer)('llama.cpp', () => {
  // It looks GELU up in a table of half precision.
  const tolerances: Readonly<Record<string, number>> = { gemma3: 3e-3, gpt2: 3e-3 };
  const cases: [string, Training][] = [
    ['llama_rope3', { adapter: { ...lora, isRankStabilized: true, rankPattern: { v_proj: 2 } } }],
    ['qwen2', withSystem],
    ['qwen3', { template: chatTemplates.emptyBlock, sidecar: { task: 'chat' } }],
    [
      'qwen3',
      { template: chatTemplates.removesReasoning, sidecar: { task: 'chat', thinking: true, system: 'Think.' } },
    ],
    ['qwen2', { template: chatTemplates.dated, sidecar: { task: 'chat' } }],
    ['glm4', { adapter: { ...lora, targets: ['q_proj', 'v_proj', 'gate_up_proj'] } }],
    ...['qwen3', 'gemma3', 'phi3', 'glm', 'granite', 'smollm3', 'gpt2'].map((family): [string, Training] => [
      family,
      {},
    ]),
  ];

  it.each(cases)(
    'gives the log-probabilities of %s, merged and as a LoRA, and responds to the training prompt',
    async (family, training) => {
      const adapter = await trainedModel(family, training);
      const { base, ids, tokenizer } = await promptOf(adapter);
      const logits = await engineLogits({ adapter }, ids, 'onnx');
      const logTotal = Math.log(logits.reduce((sum, logit) => sum + Math.exp(logit), 0));
      const file = async (own: string | null) =>
        join(await exported(own, { format: 'gguf', precision: 'f32', model: base }), 'model.gguf');
      const alone = await exported(adapter, { format: 'gguf-lora' });
      const plain = ['--model', await file(null), '--chat-template-file', join(alone, 'chat_template.jinja')];
      const ways = {
        merged: ['--model', await file(adapter)],
        lora: [...plain, '--lora', join(alone, 'adapter.gguf')],
      };
      for (const [way, words] of Object.entries(ways)) {
        const ask = await serve(...words);
        const distance = async (more: object): Promise<number> => {
          const answer = await ask('/completion', {
            prompt: ids,
            n_predict: 1,
            n_probs: 20,
            temperature: 0,
            cache_prompt: false,
            ...more,
          });
          const [{ top_logprobs: found }] = likeliestSchema.parse(answer).completion_probabilities;
          return Math.max(...found.map(({ id, logprob }) => Math.abs(logprob - ((logits[id] ?? 0) - logTotal))));
        };
        // A random model's bytes need not be text: both answers are held to letters.
        const grammar = 'root ::= [a-z]+';
        const found = await distance({ grammar });
        tell(`${family}, ${way}: ${found.toExponential(1)}`);
        expect(found).toBeLessThan(tolerances[family] ?? 1e-3);
        const without = way === 'lora' ? await distance({ grammar, lora: [{ id: 0, scale: 0 }] }) : Infinity;
        expect(without).toBeGreaterThan(0.05);
        const messages = [{ role: 'user', content: question }];
        const { prompt } = z.object({ prompt: z.string() }).parse(await ask('/apply-template', { messages }));
        expect(await ask('/tokenize', { content: prompt, add_special: true })).toEqual({ tokens: ids });
        const { usage, choices } = chatSchema.parse(
          await ask('/v1/chat/completions', { messages, max_tokens: 2, temperature: 0, grammar }),
        );
        expect([usage.prompt_tokens, choices[0].message.content]).toEqual([ids.length, expect.stringMatching(/[a-z]/)]);
        expect(await ask('/detokenize', { tokens: ids.slice(-12) })).toHaveProperty(
          'content',
          expect.stringContaining(tokenizer.decode(ids.slice(-3), { keepSpecial: true })),
        );
      }
    },
  );
});

function inPython(lines: string, given: unknown): unknown {
  const code = `import json, sys\ngiven = json.load(sys.stdin)\n${lines}\nprint(json.dumps(found))`;
  const env = { ...process.env, HF_HUB_OFFLINE: '1', OMP_NUM_THREADS: '1' };
  return JSON.parse(
    execFileSync(python ?? '', ['-B', '-c', code], {
      input: JSON.stringify(given),
      encoding: 'utf8',
      env,
      stdio: 'pipe',
    }),
  );
}

/** What classify.py and Cloister say of these texts or pairs. */
async function inBoth(adapter: string, cases: readonly (readonly string[])[]) {
  const folder = await exported(adapter, { format: 'onnx' });
  const script =
    'sys.path.insert(0, given["folder"])\nimport classify\nask = classify.Classifier()\nfound = [*ask.many(given["cases"][:-1]), ask(*given["cases"][-1])]';
  const computing = { engine: 'auto', arithmetic: 'float32', threads: 1 } as const;
  const model = await openPredictor({ adapter, model: null, weights: 'stored', storeRoot: folder, ...computing });
  onTestFinished(model.dispose);
  const predicted = await predictTexts(
    model,
    cases.map(([text = '', pair = null]) => ({ text, pair })),
  );
  return { found: inPython(script, { folder, cases }), predicted, model };
}

describe.runIf(python)('Python', () => {
  it('transformers loads every family whole, and gives its logits and its prompt', async () => {
    const writers = ['llama_rope3', 'qwen2', 'qwen3', 'gemma3', 'phi3', 'glm', 'glm4', 'granite', 'smollm3', 'gpt2'];
    const classifiers = ['bert', 'roberta', 'distilbert', 'mpnet', 'deberta', 'modernbert', 'llama_tied', 'gemma3'];
    const taggers = ['bert', 'distilbert', 'deberta'];
    const cases = [];
    for (const [place, family] of [...writers, ...classifiers, ...taggers].entries()) {
      const writes = place < writers.length;
      const pooling = place < writers.length + classifiers.length ? 'published' : 'tokens';
      const table = { adapter: { ...lora, targets: [family === 'gpt2' ? 'wte' : 'embed_tokens'] } };
      const adapter = await trainedModel(
        family,
        !writes ? { pooling } : /gpt2|qwen2/.test(family) ? table : withSystem,
      );
      const ids = writes ? (await promptOf(adapter)).ids : [5, 19, 33, 70];
      cases.push({
        family,
        writes,
        ids,
        question,
        adapter,
        folder: await exported(adapter, { format: 'safetensors' }),
      });
    }
    const script = `
import torch, transformers
found = []
for case in given:
    kind = getattr(transformers, transformers.AutoConfig.from_pretrained(case["folder"]).architectures[0])
    model, loading = kind.from_pretrained(case["folder"], output_loading_info=True)
    assert not loading["missing_keys"] and not loading["unexpected_keys"], (case["family"], loading)
    if case["writes"]:
        tokenizer = transformers.AutoTokenizer.from_pretrained(case["folder"])
        asked = tokenizer.apply_chat_template([{"role": "user", "content": case["question"]}], add_generation_prompt=True, return_dict=True)
        assert asked["input_ids"] == case["ids"], case["family"]
    logits = model(torch.tensor([case["ids"]])).logits[0]
    found.append((logits[-1] if case["writes"] else logits).flatten().tolist())`;
    const found = z.array(z.array(z.number())).parse(inPython(script, cases));
    for (const [place, { family, adapter, ids }] of cases.entries()) {
      const distance = largestDifference(Float32Array.from(found[place] ?? []), await engineLogits({ adapter }, ids));
      tell(`${family}, transformers: ${distance.toExponential(1)}`);
      expect(distance, family).toBeLessThan(1e-4);
    }
  });

  const letters = longLetters(40);
  const [one = '', other = ''] = letters.map(({ letter }) => letter);
  const builtIn = join(import.meta.dirname, '../../../assets/models/minilm-med');
  const inWindows = { maxTokens: 65_536, whole: true, window: 128 } as const;

  it.each<[string, Training, string[][]]>([
    [
      'letters in windows',
      { base: builtIn, sidecar: inWindows },
      [['No fever.'], [one], ['Problems:\r\n- gout\nstress\n\nShe has had breast\ncancer.\n'.repeat(4)]],
    ],
    [
      'statements',
      { base: builtIn, sidecar: { ...inWindows, statements: 'separate' } },
      [['--'], [one], [`Fall [ ] Yes [x] No\nRisks:\n- ${'pain, '.repeat(90)}`]],
    ],
    [
      'joined statements',
      { base: builtIn, sidecar: { ...inWindows, statements: 'joined-if-short' } },
      [['--'], ['No fever\nFall [ ] Yes [x] No'], [one]],
    ],
    [
      'pairs in windows',
      { base: builtIn, sidecar: { ...inWindows, task: 'pair' } },
      [
        ['A fall?', one],
        [one, other],
      ],
    ],
    ['texts that are cut, with vocab.txt alone', {}, [['No fever.'], [one]]],
  ])('classify.py on ONNX Runtime predicts %s as Cloister does', async (name, training, cases) => {
    const counted = letters.map(({ letter, fell }, row) => labelledText(letter, Number(fell === 'yes'), row));
    const finding = { label: 1, shift: 0.4, threshold: 0.1, fitted: 0.1, cases: 9, points: [] };
    const decision = { schema: 1, rows: 50, scale: 0.7, finding } as const;
    const adapter = await trainedModel('bert', {
      ...training,
      pooling: 'mean',
      words: await fittedWordHead(counted),
      decision,
    });
    const { found, predicted, model } = await inBoth(adapter, cases);
    const labelled = z
      .array(z.object({ label: z.int(), probabilities: z.tuple([z.number(), z.number()]) }))
      .parse(predicted);
    expect(found, name).toEqual(
      labelled.map(({ label, probabilities: [no, yes] }) => ({
        label: model.labels[label],
        probabilities: { no: expect.closeTo(no, 4), yes: expect.closeTo(yes, 4) },
      })),
    );
  });

  it('classify.py gives the same prediction for composed and decomposed accents', async () => {
    const texts = ['größer', 'kleiner'].map((word) => `Die Läsion ist ${word}.`);
    const words = await fittedWordHead(letters.map((_, row) => labelledText(texts[row % 2] ?? '', row % 2, row)));
    const adapter = await trainedModel('bert', { pooling: 'mean', words });
    const { found } = await inBoth(
      adapter,
      ['NFC', 'NFD'].map((form) => [texts[0]?.normalize(form) ?? '']),
    );
    const [composed, decomposed] = z
      .array(z.object({ probabilities: z.object({ yes: z.number() }) }))
      .length(2)
      .parse(found);
    expect(decomposed).toEqual(composed);
  });

  it('classify.py applies each label’s own threshold in a multi-label task', async () => {
    const { found, predicted } = await inBoth(await trainedModel('bert', severalLabels), [[one]]);
    const [no = 0, yes = 0] = predicted.flatMap((own) => (own.kind === 'labels' ? own.probabilities : []));
    expect(predicted).toMatchObject([{ labels: [0] }]);
    expect(found).toEqual([
      { labels: ['no'], probabilities: { no: expect.closeTo(no, 4), yes: expect.closeTo(yes, 4) } },
    ]);
  });

  it.each([undefined, 'window'] as const)(
    'classify.py finds the spans that Cloister finds with the tagger %s',
    async (tagger) => {
      const adapter = await trainedModel('bert', { pooling: 'tokens', sidecar: { ...inWindows, window: 48, tagger } });
      const { found, predicted } = await inBoth(adapter, [['Größe 3.5 µg_x; 发热。 No fever.'], [one]]);
      const all = predicted.map((own) => (own.kind === 'spans' ? own.spans : []));
      expect(all.flat().length).toBeGreaterThan(20);
      const near = ({ start, end, label, probability }: (typeof all)[number][number]) => ({
        start,
        end,
        label,
        probability: expect.closeTo(probability, 4),
      });
      expect(found).toEqual(all.map((spans) => ({ spans: spans.map(near) })));
    },
  );
});
