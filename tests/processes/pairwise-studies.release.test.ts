// Pairs each transport with every setting that the table of combinations allows for it. Creating a study validates its terms as hospitals
// do. Studies with an unattested server or synchronous Flower train in this process. The others take several, so only the soak trains them.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { parse, parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { startAccelerators } from '../../src-enclave/workflows/host/accelerator-host.ts';
import { expectCombination } from '../../src-enclave/common/options/combinations/refusals.ts';
import { choicesOfCommand, expectCombinable } from '../../src-enclave/common/options/conflicts.ts';
import { federationDefaults } from '../../src-enclave/common/options/study-defaults.ts';
import { studySchema } from '../../src-enclave/common/options/run-options.ts';
import { fileChoicesOf } from '../../src-enclave/common/schemas/study/hospital-job.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';
import { cliHere } from '../support/cli-here.ts';
import {
  adapters,
  coveringArray,
  dataFlags,
  flagsOf,
  refusalBy,
  tasks,
  toggles,
  writeEveryTask,
} from '../support/combinations.ts';
import { serveRecordedStudy } from '../support/federation/recorded-study.ts';
import { flowerBundle, openFlowerRounds } from '../support/flower-rounds.ts';
import { HospitalAtWork } from '../support/hospital-at-work.ts';
import { refusingPort } from '../support/refusing-port.ts';
import { isSoak, soakSample } from '../support/soak.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';
import { wordsOf } from '../support/command-words.ts';
import { onlyStatedProtections } from '../support/stated-protections.ts';
import { createPadBook } from '../../src-enclave/security/channel/pad-book.ts';

cacheAssertions();

const hospitalsOf = (line: string): string[] =>
  /secure|unattested|steps.*epsilon|flower.*steps/.test(line) ? ['ash', 'birch', 'cedar'] : ['ash'];

/** Shielding is a flag of `join`. */
const studyFlags = (line: string): string =>
  onlyStatedProtections(wordsOf(line.replace('--shielded', ''))).join(' ') +
  ` --title Signs --office Office --purpose Test --licence MIT --hospitals ${hospitalsOf(line).join()}` +
  (line.includes('minilm-med') ? '' : ' --rounds 2 --epochs 1');

const isAllowed = (line: string): boolean =>
  !refusalBy(() => {
    const flags = flagsOf(studyFlags(line));
    const chosen = parse(studySchema, flags);
    const stated = choicesOfCommand(chosen, chosen.task, Object.keys(flags));
    expectCombinable({ ...stated, ...federationDefaults(stated) });
    expectCombination({
      command: 'join',
      spf: chosen.spf,
      method: chosen.cut ? 'split' : null,
      shielded: line.includes('--shielded'),
    });
  });

const [steps, rounds, split] = ['--together steps', '--together rounds', '--cut 1'];
const linesOf = (transport: string, modes: readonly string[]): string[] =>
  coveringArray([[transport], modes, tasks, adapters, ...toggles], isAllowed, 1);

const inProcesses = [
  ...linesOf('--simulated --channel pad', [rounds, steps, split]),
  ...linesOf('--simulated --flower app.fab', [rounds, split]),
];
/** The test stands in for the Python app of synchronous training on Flower, and for the registered datasets of an unattested study. */
const inThisProcess = [
  ...linesOf('--simulated --flower app.fab', [steps]),
  ...linesOf('--unattested', [steps, rounds, split]),
  `--unattested --channel pad ${tasks[0]}`,
];

async function create(line: string, server: string) {
  const here = new HospitalAtWork(0, 0);
  const { folder } = here;
  await writeEveryTask(folder);
  writeFileSync(join(folder, 'app.fab'), flowerBundle);
  const run = async (command: string): Promise<unknown> => {
    const { exitCode, lines } = await cliHere(wordsOf(command), folder, join(folder, 'office'));
    expect(exitCode, lines.at(-1)).toBe(0);
    return JSON.parse(lines.at(-1) ?? '');
  };
  const made = await run(`study study ${studyFlags(line)} --server ${server}`);
  return { here, run, ...readStudyFiles(join(folder, 'study')), ...z.object({ termsHash: z.string() }).parse(made) };
}

it.each([...inProcesses, ...inThisProcess])('creates %s', async (line) => {
  const { terms } = await create(
    line,
    `${line.includes('--flower') ? 'http' : 'ws'}://127.0.0.1:${await refusingPort()}`,
  );
  const used = {
    '--channel pad': terms.channel === 'pad',
    '--flower': terms.flower,
    '--unattested': terms.unattested,
    '--cut': terms.recipe.split,
    '--epsilon': terms.recipe.privacy,
    '--frozen-layers': terms.recipe.frozenLayers || undefined,
  };
  for (const [flag, value] of Object.entries(used)) expect(Boolean(value), flag).toBe(line.includes(flag));
});

it.each([
  [`${tasks[0]} --cut 1`, 'error', '--shielded cannot be combined with a split study'],
  [`${tasks[0]} --spf 0.25`, 'error', '--shielded cannot be combined with --spf in a study'],
  [`${tasks.at(-1)}`, 'warning', '--shielded is ignored'],
])('tells a hospital that it cannot shield %s', async (line, kind, message) => {
  const { here, termsHash } = await create(`--simulated ${line}`, `ws://127.0.0.1:${await refusingPort()}`);
  // These terms do not allow --show-own, which ends the command after a mere warning too.
  const command = `join study/send/ash.cloister-study --approve ${termsHash} ${dataFlags(line)} --shielded --show-own`;
  const { lines } = await cliHere(wordsOf(command), here.folder, join(here.folder, 'ash'));
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ kind, message: expect.stringContaining(message) });
});

async function createPadBooks({ here, terms }: Awaited<ReturnType<typeof create>>): Promise<void> {
  mkdirSync(join(here.folder, 'pads'));
  for (const name of terms.hospitals)
    await createPadBook({ a: join(here.folder, 'pads', name), b: join(here.folder, `book-${name}`) }, 30e6, new Date());
}

it.each(inThisProcess)('trains %s', async (line) => {
  const isFlower = line.includes('--flower');
  // Each sum on Flower waits for the nodes to poll. These flags leave few steps and no linear stage, which the head still covers.
  const shorter = isFlower && !/head|epsilon/.test(line) ? '--learning-rate 0.001 --batch 64' : '';
  const study = await create(`${line} ${shorter}`, `${isFlower ? 'http' : 'ws'}://127.0.0.1:${await refusingPort()}`);
  const [{ folder }, { terms }] = [study.here, study];
  if (terms.channel === 'pad') await createPadBooks(study);
  const accelerators = line.includes('--shielded') ? await startAccelerators(1, 1) : null;
  // The terms and the flags name the model and the rows by relative paths.
  const before = process.cwd();
  process.chdir(folder);
  onTestFinished(async () => {
    process.chdir(before);
    await accelerators?.stop();
  });
  const { task, labels } = terms.recipe;
  const given = {
    ...flagsOf(dataFlags(line)),
    task,
    model: terms.model.name,
    ...(labels.length > 0 && { labels: labels.join() }),
  };
  const data = {
    ...fileChoicesOf(parseTrainOptions(given, { cores: 1, storeRoot: folder })),
    task,
    rows: null,
    seed: 1,
  };
  const served = await serveRecordedStudy(folder, (name) => ({
    data,
    ...(accelerators && name === 'ash'
      ? { accelerators: accelerators.addresses, weights: 'int8' }
      : { engine: 'onnx' }),
    ...(terms.channel === 'pad' && { padFolder: join(folder, `book-${name}`) }),
  }));
  const results = (await Promise.all(terms.hospitals.map(served.join))).map(([, { events }]) =>
    events.findLast((event) => event.kind === 'published'),
  );
  const adapterHash = results[0]?.adapterHash;
  expect(results).toMatchObject(terms.hospitals.map(() => ({ round: terms.recipe.federation.rounds, adapterHash })));
  expect(adapterHash).not.toBe(terms.initialAdapter);
});

it.runIf(isSoak).each(soakSample(inProcesses))('trains %s', async (line) => {
  const flower = line.includes('--flower') ? await openFlowerRounds() : null;
  const study = await create(line, flower?.address ?? `ws://127.0.0.1:${await refusingPort()}`);
  const { here, terms, termsHash, initialAdapter } = study;
  let port = 0;
  if (flower) flower.run(termsHash, initialAdapter, terms.recipe.federation.rounds);
  else {
    await createPadBooks(study);
    const server = here.start(
      wordsOf('serve study/send/signs.cloister-server --state server --pads pads --listen 127.0.0.1:0'),
      'operator',
    );
    await server.prints(({ kind }) => kind === 'listening');
    port = Number(server.lines.find(({ kind }) => kind === 'listening')?.['port']);
  }
  const hospitals = terms.hospitals.map((name, at) => {
    const link = flower ? '' : `--server ws://127.0.0.1:${port} --pad book-${name}`;
    const executor = at === 0 && line.includes('--shielded') ? '--shielded' : '--engine onnx';
    return here.start(
      wordsOf(`join study/send/${name}.cloister-study --approve ${termsHash} ${dataFlags(line)} ${link} ${executor}`),
      name,
    );
  });
  await Promise.all(
    hospitals.map(async ({ ended, lines }) => {
      const { exitCode, last } = await ended;
      expect(exitCode, last.message).toBe(0);
      expect(lines).toContainEqual(
        expect.objectContaining({ kind: 'published', round: terms.recipe.federation.rounds }),
      );
    }),
  );
});
