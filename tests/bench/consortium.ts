// `npm run bench:consortium`: what waiting studies cost a server, in memory and in the time of a running study. Two server processes take
// turns, one with 20 waiting studies and one without. The hospitals do not train, so the time is almost all the protocol's.
// `--runs N` sets the pairs (7), and `--adapter-bytes N` the adapters' size (that of the default classifier).

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { startServer } from '../support/federation/server-process.ts';
import { adapterOf, toyConsortium } from '../support/federation/toy-consortium.ts';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '7' }, 'adapter-bytes': { type: 'string', default: '300000' } },
});
const [waiting, rounds] = [20, 40];
const adapter = adapterOf(0, Number(values['adapter-bytes']) / 4);
const root = await mkdtemp(join(tmpdir(), 'cloister-consortium-'));
const stop = new AbortController();

async function open(name: string) {
  const consortium = await toyConsortium(join(root, name), stop.signal);
  const { first, state, server } = consortium;
  const { metricsPort } = await startServer({
    study: first.path,
    policyFile: join(first.path, 'policy.json'),
    state,
    port: Number(new URL(server).port),
    more: ['--metrics', '127.0.0.1:0'],
    installation: join(import.meta.dirname, '../..'),
    signal: stop.signal,
  });
  await consortium.found();
  return {
    ...consortium,
    megabytes: async (): Promise<number> => {
      await pause(5000);
      const metrics = await (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text();
      return Number(/^process_resident_memory_bytes (\d+)/m.exec(metrics)?.[1]) / 1e6;
    },
    timeStudy: async (): Promise<number> => {
      await consortium.submit({ rounds }, adapter);
      const offers = await Promise.all(consortium.members.map(async (one) => [one, await one.offer()] as const));
      const since = performance.now();
      await Promise.all(offers.map(async ([one, offer]) => await one.join(offer)));
      return (performance.now() - since) / 1000;
    },
  };
}

try {
  const [alone, crowded] = [await open('alone'), await open('crowded')];
  const before = await crowded.megabytes();
  for (let count = 0; count < waiting; count++) await crowded.submit({}, adapter);
  for (const one of crowded.members) await one.take(await one.fetch());
  const after = await crowded.megabytes();
  process.stdout.write(
    `memory   ${before.toFixed(0)} MB, and ${after.toFixed(0)} MB with ${waiting} waiting studies\n`,
  );
  const pairs = [];
  for (let run = 0; run < Number(values.runs); run++)
    pairs.push(
      run % 2 === 0
        ? { alone: await alone.timeStudy(), crowded: await crowded.timeStudy() }
        : { crowded: await crowded.timeStudy(), alone: await alone.timeStudy() },
    );
  const ratios = pairs.map((pair) => pair.crowded / pair.alone).toSorted((left, right) => left - right);
  process.stdout.write(`alone    ${median(pairs.map((pair) => pair.alone)).toFixed(2)} s for ${rounds} rounds\n`);
  process.stdout.write(`crowded  ${median(pairs.map((pair) => pair.crowded)).toFixed(2)} s\n`);
  process.stdout.write(`ratio    ${median(ratios).toFixed(2)} (${ratios.map((one) => one.toFixed(2)).join(', ')})\n`);
} finally {
  stop.abort();
  await rm(root, { recursive: true, force: true });
}
