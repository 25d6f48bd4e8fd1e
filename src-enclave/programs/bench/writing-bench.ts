// Compares our time per generated token with llama.cpp's, in alternating runs. Both generate 128 tokens after an almost empty prompt, which
// is llama-bench's test `tg128` (tools/llama-bench/README.md in its repository). Our time also includes choosing each token.

import { execFile } from 'node:child_process';
import { cpus } from 'node:os';
import { promisify } from 'node:util';
import { z } from 'zod';
import { Failure } from '../../common/base/failure.ts';
import { createExecutor } from '../../ml/engine/choose-engine.ts';
import { sharedFloats } from '../../ml/engine/parameter-layout.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { isEncoder } from '../../ml/model/config.ts';
import { ModelDefinition } from '../../ml/model/model-definition.ts';
import { weightSource } from '../../ml/model/weights/weight-source.ts';
import { chooseArithmetic } from '../../workflows/runs/compute/model-computing.ts';
import { untrained } from '../../workflows/runs/open-adapter.ts';
import { generationBatchSize } from '../../ml/training/generation/drafts.ts';
import { TextGenerator } from '../../ml/training/generation/generation.ts';
import { greedy } from '../../ml/training/generation/sampling.ts';
import { median } from './bench-report.ts';

type GenerationBenchOptions = {
  readonly storeRoot: string;
  readonly llamaBench: string;
  readonly runs: number;
  readonly threads: number;
};

/** The result of the generation benchmark. Times are medians, in seconds per token. */
export type GenerationBenchReport = {
  readonly machine: { readonly processor: string; readonly threads: number };
  readonly model: { readonly name: string; readonly weights: string };
  readonly arithmetic: string;
  readonly runs: number;
  readonly tokens: number;
  readonly seconds: number;
  readonly peerSeconds: number | null;
  /** The median ratio of our time to llama.cpp's, run by run. Null if llama.cpp was not measured. */
  readonly ratio: number | null;
  /** The time to generate `answers` responses in one batch, divided by the number of tokens in all of them. It is measured once. */
  readonly together: { readonly answers: number; readonly seconds: number };
};

const peerAnswer = z.tuple([z.looseObject({ avg_ts: z.number().positive() })]);

/** Returns llama-bench's seconds per token, or null if the program is not found. @throws Failure engine-failed. */
async function peerSeconds(
  path: string,
  tokens: number,
  { llamaBench, threads }: GenerationBenchOptions,
): Promise<number | null> {
  const flags = { m: path, p: 0, n: tokens, r: 1, t: threads, ngl: 0, o: 'json' };
  try {
    const given = Object.entries(flags).flatMap(([flag, value]) => [`-${flag}`, String(value)]);
    const { stdout } = await promisify(execFile)(llamaBench, given);
    return 1 / peerAnswer.parse(JSON.parse(stdout))[0].avg_ts;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw new Failure(
      'engine-failed',
      `${llamaBench} could not measure this model. Run it directly to see the error.`,
      {
        cause: error,
      },
    );
  }
}

/**
 * Runs the generation benchmark. If llama.cpp cannot be measured, `say` receives the reason.
 * @throws Failure model-unsupported, engine-failed.
 */
export async function runGenerationBench(
  checkpoint: Checkpoint,
  options: GenerationBenchOptions,
  say: (text: string) => void,
): Promise<GenerationBenchReport> {
  const { config, kind, path, name, weightFormat } = checkpoint;
  const { runs, threads, llamaBench } = options;
  if (isEncoder(config))
    throw new Failure(
      'model-unsupported',
      `${name} is an encoder and cannot generate text. Choose a generative model.`,
    );
  const tokens = Math.min(128, config.maxPositions - 2);
  const definition = new ModelDefinition(config, untrained, { kind: 'languageModel' });
  const arithmetic = await chooseArithmetic(checkpoint, options, ['int16']);
  const executor = createExecutor({ engine: 'onnx', arithmetic }, weightSource(checkpoint.weights), threads);
  const [generator, parameters] = [new TextGenerator(definition, executor), sharedFloats(definition.layout.length)];
  /** Returns the seconds per token. Timing starts after the first token, which results from processing the prompt. */
  const ownSeconds = async (answers: number, skipped = 0): Promise<number> => {
    const prompts = Array.from({ length: answers }, (_, answer) => [answer]);
    const how = { maxNewTokens: tokens + 1, stopIds: new Set<number>(), sampling: greedy, seed: 0 };
    const times: number[] = [];
    for await (const _ of generator.generate(prompts, parameters, how)) times.push(performance.now());
    return (performance.now() - (times[skipped] ?? Number.NaN)) / 1000 / (times.length - 1 - skipped) / answers;
  };
  try {
    // The first run compiles the programs, so its time is discarded.
    await ownSeconds(1);
    const [own, theirs]: [number[], number[]] = [[], []];
    for (let run = 0; run < runs; run++) {
      own.push(await ownSeconds(1));
      const other = kind === 'gguf' ? await peerSeconds(path, tokens, options) : null;
      if (other !== null) theirs.push(other);
    }
    const isAlone = theirs.length === 0;
    if (kind !== 'gguf')
      say(
        'llama.cpp is not measured, because it reads only GGUF files. Create one with cloister export --format gguf.',
      );
    else if (isAlone)
      say(`${llamaBench} was not found, so only Cloister is measured. Give its path with --llama-bench.`);
    return {
      machine: { processor: cpus()[0]?.model ?? 'unknown', threads },
      model: { name, weights: weightFormat },
      arithmetic,
      runs,
      tokens,
      seconds: median(own),
      peerSeconds: isAlone ? null : median(theirs),
      ratio: isAlone ? null : median(theirs.map((their, run) => (own[run] ?? Number.NaN) / their)),
      together: { answers: generationBatchSize, seconds: await ownSeconds(generationBatchSize, 4) },
    };
  } finally {
    await executor.dispose();
  }
}
