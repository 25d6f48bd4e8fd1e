// Times a whole LoRA study on the sample letters (letter-study.ts) and the same steps on Flower with PyTorch and PEFT (flower_peer.py), in
// turn, and prints the ratio. The peer gets the study's windows already tokenised. PYTHON needs flwr, torch, transformers and peft.
// Usage: node tests/bench/whole-study.ts PYTHON [--runs 3] [--threads 1] [--every 1]

import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { openNamedModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { encodeExamples } from '../../src-enclave/ml/tasks/index.ts';
import { windowsOf } from '../../src-enclave/ml/training/batching/windows.ts';
import { freePort } from '../support/free-port.ts';
import { dealLetters, Parties, runLetterStudy, startTimes, testHardware, type Letter } from './letter-study.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '3' },
    threads: { type: 'string', default: '1' },
    every: { type: 'string', default: '1' },
  },
});
const python = resolve(expectDefined(positionals[0], 'the path of Python'));
const threads = Number(values.threads);
const letters = dealLetters(4, Number(values.every));
const say = (text: string): void => void process.stdout.write(`${text}\n`);

async function runPeer({ terms, steps, tokens }: Awaited<ReturnType<typeof runLetterStudy>>, store: string) {
  await using parties = new Parties();
  // The clinical encoder has the same shape and tokenizer, so the peer is spared merging it.
  const checkpoint = await openNamedModel(store, 'minilm-med');
  const encode = (set: readonly Letter[]) => {
    const rows = set.map(({ letter, thrombosis }, row) => ({
      row,
      first: letter,
      second: null,
      label: Number(thrombosis === 'yes'),
      answer: null,
    }));
    const { texts } = encodeExamples(rows, checkpoint.tokenizer(), checkpoint.config, terms.recipe);
    return texts.map((text, row) => ({ label: rows[row]?.label, windows: windowsOf(text).map(({ ids }) => [...ids]) }));
  };
  const hospitals = letters.map(({ train, val, test }) => ({
    train: encode(train),
    val: encode(val),
    test: encode(test),
  }));
  checkpoint.close();
  const address = `127.0.0.1:${await freePort()}`;
  const job = { address, model: checkpoint.path, recipe: terms.recipe, threads, steps, tokens, hospitals };
  writeFileSync(join(parties.folder, 'job.json'), JSON.stringify(job));
  const start = (role: string) =>
    parties.start(python, [join(import.meta.dirname, 'flower_peer.py'), 'job.json', role]).ended;

  const times = startTimes();
  const [printed] = await Promise.all([start('server'), ...letters.map((_, place) => start(`${place}`))]);
  const result = z
    .object({ steps: z.int(), tokens: z.int(), linearSeconds: z.number(), testLoss: z.number() })
    .parse(printed.at(-1));
  if (result.steps !== sumOf(steps)) throw new Error(`the peer took ${result.steps} steps instead of ${sumOf(steps)}`);
  return { ...times(), ...result };
}

const describe = ({ seconds, cpuSeconds }: ReturnType<ReturnType<typeof startTimes>>): string =>
  `${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} s of CPU time)`;

await using selfTests = new Parties();
const { store, sentence } = await testHardware(selfTests);
say(sentence);
const ratios: number[] = [];
for (let run = 0; run < Number(values.runs); run++) {
  const ours = await runLetterStudy(letters, store, threads);
  say(
    `Cloister  ${describe(ours)}, ${sumOf(ours.steps)} steps on ${ours.tokens} tokens, adapter ${ours.adapterHash.slice(0, 8)}`,
  );
  const peer = await runPeer(ours, store);
  say(
    `Flower    ${describe(peer)}, ${peer.steps} steps on ${peer.tokens} tokens, test loss ${peer.testLoss.toFixed(3)}; fitting the head took ${peer.linearSeconds.toFixed(1)} s`,
  );
  ratios.push(ours.seconds / peer.seconds);
}
say(`Ratio     ${median(ratios).toFixed(2)} (the median of ${ratios.map((ratio) => ratio.toFixed(2)).join(', ')})`);
