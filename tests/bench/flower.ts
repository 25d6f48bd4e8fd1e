// Many nodes at one SuperLink: `node tests/bench/flower.ts STUDY --server http://127.0.0.1:8000 --superlink PID`. STUDY is what
// `cloister study --flower --simulated` made; its app must be running there. The nodes are real in everything but training: keys, messages,
// objects, the journal of what was taken.

import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { termsHash } from '../../src-enclave/security/channel/invitation.ts';
import type { Train } from '../../src-enclave/federation/participants/participant.ts';
import { takingPart } from '../support/federation/taking-part.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { FleetClient, type Post } from '../../src-enclave/federation/flower/fleet-client.ts';
import { FlowerNode } from '../../src-enclave/federation/flower/flower-node.ts';
import { FlowerTransport } from '../../src-enclave/federation/flower/flower-transport.ts';
import { TakenMessageFile } from '../../src-enclave/federation/flower/pending-message.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { server: { type: 'string' }, superlink: { type: 'string' } },
});
const server = expectDefined(values.server, '--server');
const { terms, initialAdapter } = readStudyFiles(expectDefined(positionals[0], 'the folder of the study'));
const app = expectDefined(terms.flower, 'a study on Flower').app;
const say = (text: string): void => void process.stdout.write(`${text}\n`);

function poster(): Post {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  return async (path, headers, body) =>
    await new Promise((resolve, reject) => {
      const call = request(`${server}${path}`, { method: 'POST', agent, headers }, (answer) => {
        const parts: Buffer[] = [];
        answer.on('data', (part: Buffer) => parts.push(part));
        answer.on('end', () => resolve({ status: answer.statusCode ?? 0, body: new Uint8Array(Buffer.concat(parts)) }));
        answer.on('error', reject);
      });
      call.on('error', reject);
      call.end(body);
    });
}

/** As different as adapters of different hospitals are. */
const trainer = (index: number): Train<never> =>
  async function* (_round, _rounds, adapter) {
    yield* [];
    const moved = [...adapter].map(([name, { shape, values: old }]) => {
      const changed = old.map((value, place) => value + 1e-3 * Math.sin(place + index));
      return [name, { shape, values: changed }] as const;
    });
    return { adapter: new Map(moved), examples: 100 + index, loss: 0.5 };
  };

const folder = mkdtempSync(join(tmpdir(), 'cloister-nodes-'));
const published = new Map<number, number>();
const start = performance.now();

async function takePart(index: number): Promise<string> {
  const node = new FlowerNode({
    fleet: new FleetClient(poster(), generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey),
    taken: new TakenMessageFile(join(folder, `${index}.json`)),
    app,
    maxBytes: terms.adapterBytes + 4 * 1024 * 1024,
    onRefused: (reason) => say(`Node ${index}: ${reason}`),
    nowMs: Date.now,
  });
  const hash = termsHash(terms);
  const study = {
    termsHash: hash,
    rounds: terms.rounds,
    quorum: terms.minimumHospitals,
    initialAdapter: terms.initialAdapter,
  };
  const transport = new FlowerTransport(node, study);
  const signal = new AbortController().signal;
  await node.activate(signal);
  const expectedShapes = shapesOf(initialAdapter);
  const part = takingPart({ id: `node-${index}`, termsHash: hash, expectedShapes, train: trainer(index) })(
    transport,
    signal,
  );
  for (let last = ''; ;) {
    const next = await part.next();
    if (next.done === true) {
      await node.close();
      return last;
    }
    if (next.value.kind !== 'round-completed') continue;
    transport.reportEvaluation({ examples: 10, loss: 0.5, accuracy: 0.5 });
    last = next.value.adapterHash;
    published.set(next.value.round, performance.now() - start);
  }
}

const ends = await Promise.all(terms.hospitals.map(async (_, index) => await takePart(index)));
const times = [...published.values()].map((ms) => (ms / 1000).toFixed(1));
say(
  `${ends.length} nodes, ${(terms.adapterBytes / 1e6).toFixed(2)} MB an adapter: rounds ended after ${times.join(', ')} s`,
);
say(`All ended with the same adapter: ${new Set(ends).size === 1 ? 'yes' : 'no'}`);
say(`Memory of the nodes together: ${(process.resourceUsage().maxRSS / 1e3).toFixed(0)} MB`);
if (values.superlink !== undefined) {
  const peak = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${values.superlink}/status`, 'utf8'))?.[1];
  say(`Memory of the SuperLink at its peak: ${(Number(peak) / 1e3).toFixed(0)} MB`);
}
rmSync(folder, { recursive: true });
process.exit(0);
