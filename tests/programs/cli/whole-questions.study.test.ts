// Letters whose last words decide what is to be written: from train to evaluate and generate, nothing of them is lost in silence.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { termsSchema } from '../../../src-enclave/common/schemas/study/study.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const positions = 384;
const qwen2 = {
  model_type: 'qwen2',
  vocab_size: 1280,
  hidden_size: 32,
  num_hidden_layers: 2,
  num_attention_heads: 4,
  num_key_value_heads: 2,
  intermediate_size: 64,
  tie_word_embeddings: true,
  max_position_embeddings: positions,
};
const findings = [
  ['fever fever fever fever fever fever', 'Rest.'],
  ['a broken leg, a broken leg, a broken leg', 'Surgery.'],
] as const;
const letter = (sentences: number, finding: string): string =>
  `${'The patient was seen. '.repeat(sentences)}${finding}`;

let folder = '';
const data = (file: string) => `--data ${file} --task generation --text letter --answer summary --threads 1`.split(' ');
const briefly = '--model tiny --epochs 1 --split 60/20/20'.split(' ');
function planOf(run: string) {
  const plan = planSchema.parse(JSON.parse(readFileSync(join(folder, run, 'plan.json'), 'utf8')));
  return { ...plan.recipe, ...plan.data };
}

function writeLetters(file: string, sentences: number): void {
  const rows = Array.from({ length: 8 }, (_, row) =>
    findings.map(([finding, summary]) => ({ letter: `Case ${row}. ${letter(sentences, finding)}`, summary })),
  );
  writeFileSync(
    join(folder, file),
    rows
      .flat()
      .map((row) => JSON.stringify(row))
      .join('\n'),
  );
}

async function generate(question: string, flags: string) {
  const words = ['generate', question, ...flags.split(' '), '--threads', '1'];
  const { lines, exitCode, stderr } = await cliHere(words, folder, join(folder, 'store'));
  return { exitCode, stderr, said: z.record(z.string(), z.unknown()).parse(JSON.parse(lines.at(-1) ?? '')) };
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-questions-'));
  await writeRandomModel(join(folder, 'tiny'), qwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  writeLetters('letters.jsonl', 16);
  const training = '--model tiny --targets all --epochs 40 --learning-rate 0.01 --dropout 0 --out run'.split(' ');
  resultOf(await runHere(['train', ...data('letters.jsonl'), ...training], folder));
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('learns from the end of long letters if no token limit was chosen', async () => {
  expect(planOf('run')).toMatchObject({ maxTokens: positions, whole: true, truncated: 0 });
  const end = await runHere(['evaluate', ...data('letters.jsonl'), '--adapter', 'run', '--part', 'all'], folder);
  expect(resultOf(end).test).toMatchObject({ answers: 16, exactMatch: 1 });
});

it('reads the whole prompt, however small --max-new-tokens is', async () => {
  for (const [finding, answer] of findings) {
    const { said, stderr } = await generate(`Case 1. ${letter(16, finding)}`, '--adapter run --max-new-tokens 8');
    // The response names a treatment that the letter does not, which is the only thing to warn of.
    expect([said['answer'], stderr.replace(/^warning: The input does not support.*\n/, '')]).toEqual([answer, '']);
  }
});

it('reports responses that reach the limit, in generate and in predict', async () => {
  const { said, stderr } = await generate('Fever?', '--model tiny --max-new-tokens 4');
  expect(said['warnings']).toEqual([expect.stringContaining('cut off at the token limit')]);
  expect(stderr).toContain('--max-new-tokens');
  const words = 'predict --model tiny --data letters.jsonl --text letter --max-new-tokens 4 --threads 1 --out cut.csv';
  const { lines } = await cliHere(words.split(' '), folder, join(folder, 'store'));
  expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ rows: 16, cutOff: 16 });
  expect(readFileSync(join(folder, 'cut.csv'), 'utf8').match(/cut off at the token limit/g)).toHaveLength(16);
});

it('keeps the end of a truncated prompt, so the response can still be learned', async () => {
  const training = '--model tiny --targets all --epochs 40 --learning-rate 0.01 --dropout 0 --max-tokens 64 --out ends';
  resultOf(await runHere(['train', ...data('letters.jsonl'), ...training.split(' ')], folder));
  expect(planOf('ends')).toMatchObject({ truncation: 'middle', truncated: 16 });
  const end = await runHere(['evaluate', ...data('letters.jsonl'), '--adapter', 'ends', '--part', 'all'], folder);
  expect(resultOf(end).test).toMatchObject({ exactMatch: 1 });
});

it('refuses a prompt that exceeds the model’s context', async () => {
  const { exitCode, said } = await generate(letter(100, 'fever'), '--adapter run');
  expect(exitCode).not.toBe(0);
  expect(JSON.stringify(said)).toMatch(/The prompt has [\d,]+ tokens, but this model accepts at most 288/);
});

it('truncates nothing that fits --max-tokens, even if the prompt takes more than half', async () => {
  await runHere(['train', ...data('letters.jsonl'), ...briefly, '--max-tokens', '224', '--out', 'fits'], folder);
  expect(planOf('fits')).toMatchObject({ maxTokens: 224, truncated: 0 });
});

it.each([
  ['steps', 'simulate --hospitals 2 --no-local --together steps --rounds 1'],
  ['split', 'simulate --hospitals 2 --no-local --method split --rounds 1'],
  ['noise', 'train --epsilon 8'],
])('reads whole prompts with %s too, at a token limit that does not depend on the rows', async (out, words) => {
  resultOf(await runHere([...words.split(' '), ...data('letters.jsonl'), ...briefly, '--out', out], folder));
  expect(planOf(out)).toMatchObject({ maxTokens: positions, whole: true, truncated: 0 });
});

it('records the token limit in the terms of a study', async () => {
  const about =
    '--title T --office O --purpose P --hospitals ash,birch --server ws://127.0.0.1:7443 --simulated --results none';
  const words = `study pilot ${about} --task generation --model tiny --licence MIT`.split(' ');
  expect((await cliHere(words, folder, join(folder, 'store'))).exitCode).toBe(0);
  const terms = termsSchema.parse(JSON.parse(readFileSync(join(folder, 'pilot', 'study.json'), 'utf8')));
  expect(terms.recipe).toMatchObject({ maxTokens: positions, whole: true, truncation: 'middle' });
});

it('refuses to train if nearly all rows would be truncated, unless --max-tokens is given', async () => {
  writeLetters('long.jsonl', 100);
  const words = ['train', ...data('long.jsonl'), ...briefly, '--out', 'long'];
  expect(refusalOf(await runHere(words, folder), 'data-invalid')).toContain('longer than 384 tokens');
  const { events } = await runHere([...words, '--max-tokens', '384'], folder);
  expect(JSON.stringify(events)).toContain('choose a model with a longer context');
  expect(planOf('long')).toMatchObject({ truncated: 16 });
});

it('runs an adapter of an earlier release as it was trained, with half of its tokens for the prompt', async () => {
  cpSync(join(folder, 'run', 'adapter'), join(folder, 'old'), { recursive: true });
  const card = join(folder, 'old', 'cloister.json');
  const now = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(card, 'utf8')));
  writeFileSync(card, JSON.stringify({ ...now, whole: undefined, truncation: undefined, maxTokens: 128 }));
  const end = await runHere(['evaluate', ...data('letters.jsonl'), '--adapter', 'old', '--part', 'all'], folder);
  expect(end.events).toContainEqual(expect.objectContaining({ kind: 'warning', code: 'text-truncated' }));
  expect(resultOf(end).test?.exactMatch).toBeLessThanOrEqual(0.5);
});

it('warns if a classifier reads only the beginning of a text', async () => {
  await writeTinyModel(join(folder, 'encoder'));
  const columns = '--data letters.jsonl --task classification --text letter --label summary'.split(' ');
  const training = '--model encoder --epochs 1 --max-tokens 16 --threads 1 --out labels'.split(' ');
  resultOf(await runHere(['train', ...columns, ...training], folder));
  const { said, stderr } = await generate(letter(16, 'fever'), '--adapter labels');
  expect(stderr).toContain('truncated to its first 16 tokens');
  expect(said['warnings']).toHaveLength(1);
  expect((await generate('Fever.', '--adapter labels')).stderr).toBe('');
});
