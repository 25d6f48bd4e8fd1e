// What a split study costs: sealing and sending hidden states beside the bare channel, the server's memory when it trains on more
// states than it could hold, and where sending states once is cheaper than sending adapters every round.
// Usage: node tests/bench/split.ts [--examples 20000] [--tokens 128] [--steps 40]

import { createHmac, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { AttestedConnection } from '../../src-enclave/security/channel/attested-connection.ts';
import { PartialTransfers, Slots, TransferTransport } from '../../src-enclave/security/channel/transfers.ts';
import { memoryTransport } from '../../src-enclave/security/channel/transport.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { encodeTensorFrame } from '../../src-enclave/common/wire/tensor-frame.ts';
import { HiddenStates } from '../../src-enclave/federation/server/hidden-states.ts';
import { defineModel, initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';
import { splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { sealRecords } from '../../src-enclave/security/storage/sealed-records.ts';
import { cutLimits } from '../../src-enclave/ml/training/activations/cut-parts.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { linearSchedule } from '../../src-enclave/ml/training/optimizer/schedule.ts';
import { bytesPerToken, encodeStates } from '../../src-enclave/ml/training/activations/state-bytes.ts';
import { Trainer } from '../../src-enclave/ml/training/trainer.ts';
import { connected } from '../security/channel/parties.ts';

const { values } = parseArgs({
  options: {
    examples: { type: 'string', default: '20000' },
    tokens: { type: 'string', default: '128' },
    steps: { type: 'string', default: '40' },
  },
});
const [examples, tokens, steps] = [Number(values.examples), Number(values.tokens), Number(values.steps)];
const folder = mkdtempSync(join(tmpdir(), 'cloister-split-bench-'));
const print = (line: string): boolean => process.stdout.write(`${line}\n`);
const peak = (): string => `${(process.resourceUsage().maxRSS / 1000).toFixed(0)} MB`;

const checkpoint = openCheckpoint(assetPath('models', 'minilm-med'));
const width = checkpoint.config.hiddenSize;
const choices = { adapter: 'lora', rank: 8, alpha: 16, dropout: 0, targets: ['o'], rslora: false } as const;
const definition = defineModel(
  checkpoint,
  { ...choices, virtualTokens: 1, projection: false },
  {
    task: 'classification',
    classes: 2,
    sparse: { ratio: 0.5, ranking: 'joint' },
    split: { cut: 3 },
  },
);

// Parts as a hospital makes them; their values do not matter here.
const key = randomBytes(32);
const random = createRandom(1, 'states');
const states = encodeStates(
  Float32Array.from({ length: tokens * width }, () => random.normal()),
  width,
  'fp16',
);
const perPart = Math.ceil((1 << 22) / states.length);
const cache = new HiddenStates(folder, cutLimits(definition, { maxTokens: tokens }));
const names: string[] = [];
let since = performance.now();
for (let sent = 0; sent < examples; sent += perPart) {
  const count = Math.min(perPart, examples - sent);
  const texts = Array.from({ length: count }, (_, index) => ({ tokens, label: index % 2, answer: [] }));
  const part = sealRecords(
    key,
    { width, format: 'fp16', texts },
    texts.map(() => states),
  );
  const name = createHmac('sha256', key).update('part').update(part).digest('hex');
  names.push(name);
  if (sent === 0) await cache.missing('bench', { key, parts: [name] });
  await cache.keep('bench', { key, parts: [name] }, part);
}
const totalBytes = examples * states.length;
let seconds = (performance.now() - since) / 1000;
print(
  `${examples} examples of ${tokens} tokens: ${(totalBytes / 1e9).toFixed(2)} GB, sealed and kept in ${seconds.toFixed(1)} s`,
);

// One part over the attested channel, with its transfers, beside the channel alone.
const part = sealRecords(
  key,
  null,
  Array.from({ length: 8 * perPart }, () => states),
);
const [sessions, pipes] = [await connected(), memoryTransport()];
const plain = { pad: null, reattest: null, makeEvidence: null };
const { signal } = new AbortController();
const opened = async (side: 'client' | 'server') =>
  new TransferTransport(await AttestedConnection.open(pipes[side], sessions[side], plain, signal), {
    key,
    partials: new PartialTransfers(),
    incoming: new Slots(1),
    outgoing: new Slots(1),
    stallMs: 60_000,
  });
const [sender, receiver] = await Promise.all([opened('client'), opened('server')]);
since = performance.now();
const arriving = receiver.receive();
await sender.send(part);
await arriving;
seconds = (performance.now() - since) / 1000;
print(
  `sent over the attested channel: ${(part.length / 1e6 / seconds).toFixed(0)} MB/s (bare channel: npm run bench:channel)`,
);
sender.close();

const before = peak();
const { texts, states: cut } = await cache.examples(new Map([['bench', { key, parts: names }]]), 3);
const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 2 });
const initial = initialParameters(definition, 1, checkpoint);
const trainer = new Trainer(
  new ModelSession(definition, executor, cut),
  texts,
  {
    seed: 1,
    stream: 0,
    epochs: 1,
    firstEpoch: 0,
    batchSize: 16,
    microBatchSize: 16,
    learningRate: 1e-3,
    headLearningRate: 1e-3,
    weightDecay: 0,
    maxGradientNorm: 1,
    schedule: linearSchedule(examples, 0),
  },
  { initial },
);
since = performance.now();
for await (const { step } of trainer.run()) if (step === steps) break;
seconds = (performance.now() - since) / 1000;
print(
  `${steps} steps of 16: ${(seconds / steps).toFixed(3)} s a step; memory at the peak ${peak()} (${before} before)`,
);

const adapterBytes = encodeTensorFrame(null, splitParameters(definition.layout, initial)).length;
const perExample = tokens * bytesPerToken('fp16', width);
print(
  `an example costs ${(perExample / 1000).toFixed(0)} kB once, an adapter ${(adapterBytes / 1000).toFixed(0)} kB up and as much down each round: ` +
    `ten rounds of adapters weigh as much as ${Math.round((20 * adapterBytes) / perExample)} examples`,
);
await executor.dispose();
checkpoint.close();
rmSync(folder, { recursive: true, force: true });
