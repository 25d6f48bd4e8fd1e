// What does not leave, what a format cannot hold, and that nothing is ever half there.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { WordHead } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { exportAdapter } from '../../../src-enclave/workflows/export/export-adapter.ts';
import { readDecision } from '../../../src-enclave/ml/model/adapters/decision-file.ts';
import { fitDecision } from '../../../src-enclave/ml/tasks/single-label/decision.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { exportModel } from '../../../src-enclave/workflows/export/export-model.ts';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { sha256OfFile } from '../../../src-enclave/common/base/digest.ts';
import { fileOf } from '../../../src-enclave/workflows/export/export-parts.ts';
import { placeTensors, tensorFile } from '../../../src-enclave/workflows/export/tensor-bytes.ts';
import { writeFiles } from '../../../src-enclave/workflows/export/write-files.ts';
import type { ExportFormat } from '../../../src-enclave/common/schemas/results/export-formats.ts';
import { cliHere } from '../../support/cli-here.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { exported, lora, trainedModel, type Training } from './trained-models.ts';

const failing = (code: string, message: RegExp): unknown =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });
const prefix = { kind: 'prefix', virtualTokens: 3, projectionSize: null } as const;
const words = {
  terms: Float32Array.of(7),
  idf: Float32Array.of(1),
  weight: Float32Array.of(1, 2),
  bias: Float32Array.of(0, 1),
  chars: null,
};

it.each<[ExportFormat, RegExp, string, Training]>([
  ['gguf-lora', /DoRA.*as gguf instead/, 'qwen2', { adapter: { ...lora, usesDora: true } }],
  ['gguf-lora', /biases.*as gguf instead/, 'qwen2', { adapter: { ...lora, trainsBiases: true } }],
  ['gguf-lora', /embeddings.*as gguf instead/, 'qwen2', { adapter: { ...lora, targets: ['embed_tokens'] } }],
  ['gguf-lora', /SPF.*as gguf instead/, 'qwen2', { sparse: new Map([['model.layers.1.self_attn.q_proj', [0]]]) }],
  ['gguf-lora', /o_proj.*as gguf instead/, 'glm4', {}],
  ['gguf', /prefix.*with PEFT/, 'qwen2', { adapter: prefix }],
  ['gguf', /classifier.*as safetensors instead/, 'qwen2', { pooling: 'last' }],
  ['gguf', /encoder.*as onnx instead/, 'bert', { pooling: 'mean' }],
  ['onnx', /decoder.*as gguf instead/, 'qwen2', {}],
  ['onnx', /prompt.*with PEFT/, 'bert', { pooling: 'mean', adapter: { kind: 'prompt', virtualTokens: 3 } }],
  ['safetensors', /prefix.*as onnx instead/, 'bert', { pooling: 'pooler', adapter: prefix }],
  ['safetensors', /no equivalent in transformers.*as onnx instead/, 'bert', { pooling: 'mean' }],
  ['safetensors', /word features.*as onnx instead/, 'bert', { pooling: 'pooler', words }],
])('%s refuses %s', async (format, message, family, training) => {
  await expect(exported(await trainedModel(family, training), { format })).rejects.toEqual(
    failing('option-invalid', message),
  );
});

it('refuses to export a model that the server keeps, or the model of a test run', async () => {
  const study = temporaryFolder();
  writeFileSync(join(study, 'study.json'), '{}');
  await expect(exported(study, { format: 'gguf' })).rejects.toThrow(/the server keeps the model/);
  const trial = await trainedModel('qwen2');
  writeFileSync(join(trial, 'app-run.json'), JSON.stringify({ choice: { trial: { fileName: 'letters.csv' } } }));
  await expect(exported(trial, { format: 'gguf' })).rejects.toEqual(
    failing('not-permitted', /test run, and must stay/),
  );
});

it('the model card states the required preprocessing and the privacy risks', async () => {
  const sidecar = { window: 32, masking: { style: 'words' }, simulated: true } as const;
  const adapter = await trainedModel('bert', { pooling: 'mean', words, sidecar });
  const card = readFileSync(join(await exported(adapter, { format: 'onnx' }), 'README.md'), 'utf8');
  for (const said of [
    'SIMULATED',
    'longer than 32 tokens',
    'word features',
    'redact texts before',
    'it is unknown what it was trained on and whether differential privacy was used',
    'can reveal patients’ sentences',
  ])
    expect(card).toContain(said);
});

describe.each([false, true])('writing an export (the folder has other files: %s)', (isShared) => {
  const placeIn = (parent: string) => ({ folder: isShared ? parent : join(parent, 'out'), isShared });

  it.each([
    ['ENOSPC', /out of space while exporting the model, so nothing was saved/],
    ['EFBIG', /too large for this file system/],
  ])('%s halfway through leaves no files behind', async (code, message) => {
    const parent = temporaryFolder();
    function* pieces(): Generator<Uint8Array> {
      yield new Uint8Array(10);
      throw Object.assign(new Error('full'), { code });
    }
    const files = [fileOf('first', 'whole'), { name: 'second', sizeBytes: 20, pieces }];
    await expect(writeFiles(placeIn(parent), files, {})).rejects.toEqual(failing('disk-full', message));
    expect(readdirSync(parent)).toEqual([]);
  });

  it.each([
    ['too little room', { freeBytes: async () => 1000 }, /needs 5 B, but the disk has only 1.0 kB free/],
    ['an interrupt', { signal: AbortSignal.abort() }, /Stopped/],
    ['a log that cannot be written', { beforeShown: async () => await Promise.reject(new Error('no log')) }, /no log/],
  ])('%s leaves no files behind', async (_, controls, message) => {
    const parent = temporaryFolder();
    await expect(writeFiles(placeIn(parent), [fileOf('first', 'whole')], controls)).rejects.toThrow(message);
    expect(readdirSync(parent)).toEqual([]);
  });

  it('never overwrites an existing file', async () => {
    const place = placeIn(temporaryFolder());
    mkdirSync(place.folder, { recursive: true });
    await writeFiles(place, [fileOf('first', 'old')], {});
    await expect(writeFiles(place, [fileOf('first', 'new')], {})).rejects.toEqual(
      failing('run-exists', /already exists/),
    );
    expect(readFileSync(join(place.folder, 'first'), 'utf8')).toBe('old');
  });
});

it.each([
  [Number.NaN, 'f32', /NaN or infinite/],
  [70_000, 'f16', /Export the model in f32/],
] as const)('%d is not written as %s', (value, precision, message) => {
  const tensors = placeTensors([{ name: 'w', shape: [2], precision, read: () => Float32Array.of(1, value) }], 1);
  expect(() => [...tensorFile('file', new Uint8Array(), tensors, 1).pieces()]).toThrow(message);
});

it('the command writes a named GGUF file with its companions, and its digest in the audit log', async () => {
  const [folder, home, adapter] = [temporaryFolder(), temporaryFolder(), await trainedModel('qwen2')];
  const refused = await cliHere(['export', adapter, '--format', 'pickle', '--out', 'notes'], folder, home);
  expect([refused.exitCode, refused.lines.at(-1)]).toEqual([
    2,
    expect.stringContaining('--format must be one of gguf,'),
  ]);
  expect(existsSync(dataFolders(home).ledger)).toBe(false);
  expect((await cliHere(['export', adapter, '--format', 'gguf', '--out', 'notes.gguf'], folder, home)).exitCode).toBe(
    0,
  );
  expect(readdirSync(folder).toSorted()).toEqual(['notes.Modelfile', 'notes.README.md', 'notes.gguf']);
  expect(readFileSync(join(folder, 'notes.Modelfile'), 'utf8')).toMatch(/^FROM "\.\/notes\.gguf"\nTEMPLATE /);
  const log = (await cliHere(['audit', 'show'], folder, home)).lines.join();
  expect(log).toContain('adapter.exported');
  expect(log).toContain(await sha256OfFile(join(folder, 'notes.gguf')));
});

it('warns when an adapter with the word features of an earlier release is exported', async () => {
  const warningsOf = async (head: WordHead): Promise<string> => {
    const [adapter, out] = [
      await trainedModel('bert', { pooling: 'mean', words: head }),
      join(temporaryFolder(), 'out'),
    ];
    return (
      await exportModel({ adapter, model: null, storeRoot: out, format: 'onnx', out }, emptyRecords())
    ).warnings.join('\n');
  };
  expect(await warningsOf(words)).toContain('word_head.safetensors was made by an earlier release');
  expect(await warningsOf({ ...words, chars: words })).toContain('can list the words of their letters');
  expect(await warningsOf({ ...words, chars: words, counting: 'scoped' })).not.toContain('Train the model again');
});

it('exports the thresholds for sensitivities, but not the counts that show single held-out rows', async () => {
  const logits = Array.from({ length: 40 }, (_, row) => [0, row / 10 - 2]);
  const truth = logits.map((_, row) => Number(row > 30 || row === 12));
  const decision = expectDefined(fitDecision(logits, truth, ['no', 'yes']) ?? undefined, 'decision');
  const adapter = await trainedModel('bert', { pooling: 'pooler', decision });
  const peft = join(temporaryFolder(), 'out');
  const card = { title: 'Findings', baseModel: 'bert', tags: [], introduction: [], sections: [] };
  await exportAdapter({ adapter, out: peft, card }, emptyRecords());
  for (const folder of [peft, await exported(adapter, { format: 'safetensors' })])
    expect(readDecision(folder)).toEqual({ ...decision, finding: { ...decision.finding, steps: undefined } });
  expect(readDecision(adapter)?.finding?.steps).toHaveLength(100);
});
