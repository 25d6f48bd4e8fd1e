// Measures how the CPU time and the memory of `train` and `join` grow with the number of letters, with the default recipe. The encoder is
// random and very small, so that everything else dominates. The study has two more hospitals with 200 letters each. It needs Linux.
// Usage: node tests/bench/many-letters.ts [--letters 10000,100000] [--tokens 500] [--width 16] [--commands train,join]

import { appendFileSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { tokenizerFromJson } from '../../src-enclave/ml/model/tokenizer/load.ts';
import { freePort } from '../support/free-port.ts';
import { writeRandomModel } from '../support/random-model.ts';
import { dealLetters, Parties } from './letter-study.ts';

const { values } = parseArgs({
  options: {
    letters: { type: 'string', default: '10000,100000' },
    tokens: { type: 'string', default: '500' },
    width: { type: 'string', default: '16' },
    commands: { type: 'string', default: 'train,join' },
  },
});
const config = {
  model_type: 'bert',
  vocab_size: 16_384,
  hidden_size: Number(values.width),
  intermediate_size: 16,
  num_hidden_layers: 1,
  num_attention_heads: 1,
  max_position_embeddings: 512,
  type_vocab_size: 2,
};
const vocabulary: unknown = JSON.parse(readFileSync(assetPath('models', 'minilm-med', 'tokenizer.json'), 'utf8'));
const tokenizer = tokenizerFromJson(vocabulary, 'tokenizer.json', config.vocab_size);
const sentences = [
  ...new Set(dealLetters(1, 1).flatMap(({ train }) => train.flatMap(({ letter }) => letter.split(/(?<=\.)\s+/)))),
].map((text) => ({ text, tokens: tokenizer.encode(text, { addSpecialTokens: false }).ids.length }));

/** Recombines the sample's sentences. A tenth of the labels contradict their letter, so that the recipe never skips fine-tuning. */
function writeLetters(path: string, count: number, stream: string): string {
  const random = createRandom(1, stream);
  for (let row = 0; row < count; row++) {
    const isCase = random.uniform() < 0.3;
    let text = isCase ? 'The biopsy confirms sarcoidosis.' : 'The biopsy was unremarkable.';
    for (let tokens = 0; tokens < Number(values.tokens);) {
      const sentence = expectDefined(sentences[random.integer(sentences.length)], 'sentence');
      [text, tokens] = [`${text} ${sentence.text}`, tokens + sentence.tokens];
    }
    appendFileSync(path, `${JSON.stringify({ text, label: isCase === random.uniform() < 0.9 ? 'yes' : 'no' })}\n`);
  }
  return `--keep-identifiers --data ${path} --text text --label label --threads 1 --arithmetic int16`;
}

/** Follows a command until it ends. Its memory is the sum of the peaks of the processes that run at the same time. */
async function usageOf({ processId, ended }: ReturnType<Parties['start']>) {
  const seconds = new Map<string, number>();
  let bytes = 0;
  const visit = (id: string): number => {
    try {
      const fields = readFileSync(`/proc/${id}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
      seconds.set(id, (Number(fields[11]) + Number(fields[12])) / 100);
      const own = 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1] ?? 0);
      const children = globSync(`/proc/${id}/task/*/children`).flatMap(
        (file) => readFileSync(file, 'utf8').match(/\d+/g) ?? [],
      );
      return own + sumOf(children.map(visit));
    } catch {
      // The process or one of its threads has just ended.
      return 0;
    }
  };
  using _timer = setInterval(() => (bytes = Math.max(bytes, visit(String(processId)))), 500);
  const step = z.object({ kind: z.literal('step'), round: z.int().nullable(), steps: z.int() });
  const steps = (await ended).flatMap((event) => step.safeParse(event).data ?? []);
  const byRound = new Map(steps.map((one) => [one.round, one.steps]));
  return { seconds: sumOf([...seconds.values()]), bytes, steps: sumOf([...byRound.values()]) };
}

async function measure(command: string, letters: number) {
  await using parties = new Parties();
  const { folder } = parties;
  const program = join(import.meta.dirname, '../../bin/cloister.js');
  const cloister = (party: string, words: string) =>
    parties.start(process.execPath, [program, ...words.split(' '), '--json'], { CLOISTER_HOME: join(folder, party) });
  const dataOf = (name: string): string =>
    writeLetters(join(folder, `${name}.jsonl`), name === 'large' ? letters : 200, name);
  await writeRandomModel(join(folder, 'small'), config, vocabulary);
  const names = ['large', 'ash', 'birch'];
  for (const party of command === 'train' ? ['large'] : ['office', ...names])
    await cloister(party, 'model add ./small').ended;
  if (command === 'train')
    return await usageOf(cloister('large', `train --task classification --model small ${dataOf('large')} --out run`));
  const design = `study pilot --title Letters --office Office --purpose Benchmark --model small --licence MIT --task classification --labels no,yes --hospitals ${names.join()} --together steps --secure-aggregation --server ws://127.0.0.1:${await freePort()} --simulated`;
  const { termsHash } = z.object({ termsHash: z.string() }).parse((await cloister('office', design).ended).at(-1));
  await cloister('operator', 'serve pilot/send/letters.cloister-server').first;
  const joins = names.map((name) =>
    cloister(name, `join pilot/send/${name}.cloister-study --approve ${termsHash} ${dataOf(name)}`),
  );
  const [usage] = await Promise.all([usageOf(expectDefined(joins[0], 'hospital')), ...joins.map(({ ended }) => ended)]);
  return usage;
}

process.stdout.write('| command | letters | steps | CPU time | growth | peak memory |\n|-|-:|-:|-:|-:|-:|\n');
for (const command of values.commands.split(',')) {
  let first: number | undefined;
  for (const letters of values.letters.split(',').map(Number)) {
    const { seconds, bytes, steps } = await measure(command, letters);
    first ??= seconds;
    const figures = [`${seconds.toFixed(0)} s`, `${(seconds / first).toFixed(1)}×`, `${(bytes / 1e6).toFixed(0)} MB`];
    process.stdout.write(`| ${[command, letters, steps, ...figures].join(' | ')} |\n`);
  }
}
