// A generative model that classifies by being asked a question (`--question`), in every training mode and after export.

import { rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { cutIntoWindows } from '../../src-enclave/ml/training/batching/cut-windows.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { goldenJson } from '../support/golden.ts';
import { openSite } from '../support/provenance-site.ts';
import { writeRandomModel } from '../support/random-model.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { tinyQwen2 } from '../support/tiny-chats.ts';
import { wardNotes } from '../support/ward-notes.ts';
import { runEventSchema } from '../../src-enclave/common/schemas/results/run-events.ts';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';
import { wordsOf } from '../support/command-words.ts';

const question = 'Left?';
const columns = '--text note --label ward --person patient --split 50/20/30 --threads 1';
const data = `--task classification --data notes.csv ${columns}`;
const asked = `${data} --model ./decoder --question ${question}`;

async function place() {
  const site = await openSite();
  const config = { ...tinyQwen2, num_hidden_layers: 3, layer_types: Array.from({ length: 3 }, () => 'full_attention') };
  await writeRandomModel(site.at('decoder'), config, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  writeFileSync(site.at('notes.csv'), wardNotes('ash', 60));
  return {
    ...site,
    run: (line: string) => site.succeeds(...wordsOf(line)),
    refusal: async (line: string) => (await site.cloister(...wordsOf(line))).text,
    json: (file: string): unknown => JSON.parse(site.read(file)),
  };
}

it('ends every window with the question, also if the text is truncated', async () => {
  const checkpoint = openCheckpoint((await place()).at('decoder'));
  onTestFinished(() => checkpoint.close());
  const tokenizer = checkpoint.tokenizer();
  const read = (first: string, limits: { maxTokens: number; window?: number }) =>
    cutIntoWindows({ first, second: null }, tokenizer, checkpoint.config, {
      task: 'classification',
      question,
      ...limits,
    }).windows.map(({ ids }) =>
      expectDefined(
        /^<\|im_start\|>user\n(.+)\n\nLeft\?<\|im_end\|>\n<\|im_start\|>assistant\n$/.exec(
          tokenizer.decode(ids, { keepSpecial: true }),
        )?.[1],
        'text',
      ),
    );
  const long = 'The left knee hurts. '.repeat(30).trim();
  expect(read('Pain.', { maxTokens: 64 })).toEqual(['Pain.']);
  expect(read(long, { maxTokens: 40 })).toEqual([expect.stringMatching(/^The left knee.{0,80}$/)]);
  const windows = read(long, { maxTokens: 9999, window: 128 });
  expect(windows.length).toBeGreaterThan(2);
  expect(windows.join('')).toBe(long);
});

const commands = [
  'train',
  'train --epsilon 8',
  'train --shielded --adapter prefix --epochs 1 --learning-rate 0.01',
  'simulate --hospitals 2 --rounds 1 --no-local --method split --spf 0.5',
];

async function expectSameWhenLoaded(command: string): Promise<void> {
  const { run, json } = await place();
  const { last } = await run(`${command} ${asked} --no-words --out run`);
  const adapter = command.includes('prefix') ? 'prefix' : command.includes('spf') ? 'lora' : 'head';
  const sidecar = json('run/adapter/cloister.json');
  expect(sidecar).toMatchObject({ schema: 3, question, layers: 2, adapter });
  // The released Python loaders stop without these.
  for (const name of ['maxTokens', 'window']) expect(sidecar).not.toHaveProperty(name);
  const loaded = await run(`evaluate --adapter run ${data}${command.includes('shielded') ? ' --weights int8' : ''}`);
  expect(lossIn(loaded.last)).toBeCloseTo(lossIn(last), 2);
}

it.each(commands.slice(0, 2))('%s saves a model that scores the same when it is loaded', expectSameWhenLoaded);
it.each(commands.slice(2))(
  '%s saves a model that scores the same when it is loaded',
  { tags: ['release'] },
  expectSameWhenLoaded,
);

function lossIn(result: unknown): number {
  const event = runEventSchema.parse(result);
  return expectDefined(event.kind === 'result' ? (event.test ?? event.federated) : null, 'metrics').loss;
}

it('exports a model whose tokenizer asks the question, and passes it on to later runs and studies', async () => {
  const { run, at, json, study } = await place();
  await run(`train ${asked} --learning-rate 0.01 --epochs 1 --out run`);
  await run(`train ${data} --from run --epochs 1 --out later`);
  expect(json('later/adapter/cloister.json')).toMatchObject({ question, adapter: 'lora' });
  for (const flag of ['like', 'validate']) {
    await study(flag, `--${flag}`, 'run');
    expect(JSON.stringify(termRows(termsSchema.parse(json(`${flag}/study.json`))))).toContain(question);
  }

  // A published classifier has no calibration.
  rmSync(at('run/adapter/decision.json'), { force: true });
  await run('export run --format safetensors --precision f32 --out merged');
  expect(json('merged/config.json')).toMatchObject({ num_hidden_layers: 2, layer_types: { length: 2 } });
  const [own, exported] = [await run(`evaluate --adapter run ${data}`), await run(`evaluate --model ./merged ${data}`)];
  expect(lossIn(exported.last)).toBeCloseTo(lossIn(own.last), 4);
});

async function expectSecureStudy(privacy: string): Promise<void> {
  const { at } = await place();
  const own = wordsOf(`--data ${at('notes.csv')} ${columns}`);
  const terms = `--task classification --labels north,south --model ${at('decoder')} --question ${question} --licence MIT`;
  const folder = temporaryFolder();
  const { view, saved } = await runStudyHere({
    folder,
    study: wordsOf(`${terms} --secure-aggregation --together steps --results pooled --rounds 1 ${privacy}`),
    hospitals: { ash: own, birch: own, cedar: own },
  });
  expect(view.counts?.[0]?.pooled?.model).toMatchObject(privacy === '' ? { accuracy: 1 } : {});
  const { dpSgd } = readStudyFiles(resolve(folder, 'study')).terms.recipe;
  expect(Math.hypot(...(dpSgd?.sharedDirection ?? []))).toBeCloseTo(privacy === '' ? 0 : 1, 2);
  expect(readSidecar(resolve(folder, saved.at(-1) ?? ''))).toMatchObject({ question, adapter: 'head' });
}

it.each(['--epsilon 8'])('trains in a study with secure aggregation %s', expectSecureStudy);
it.each([''])('trains in a study with secure aggregation %s', { tags: ['release'] }, expectSecureStudy);

it('refuses an encoder, a generative task, and a question that leaves no room', async () => {
  const { refusal } = await place();
  expect(await refusal(`train ${data} --question ${question} --out a`)).toContain('needs a generative model');
  expect(await refusal(`train ${asked} --max-tokens 16 --out b`)).toContain('leaves too few for the text');
  expect(await refusal(`train ${asked}${'?'.repeat(400)} --out c`)).toContain('1 to 400 characters');
  const generation = `train --task generation --data notes.csv --text note --answer ward --model ./decoder --question ${question} --out d`;
  expect(await refusal(generation)).toContain('labels whole texts');
});
