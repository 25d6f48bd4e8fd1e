// A simulation on real processes: the same to the bit as one in this process, and as one to which everything happens.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { faultNames } from '../../src-enclave/common/options/fault-options.ts';
import { simulateSchema, resolveRunOptions } from '../../src-enclave/common/options/run-options.ts';
import { simulateHere } from '../support/simulate-here.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, runCli } from '../support/cli-process.ts';
import { adapterDigest, recordedEvents } from '../support/cli-runs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { isSoak } from '../support/soak.ts';

/** A sum of two parts would hide neither. */
const hospitalsFor = (aggregate: string): number => (aggregate === 'secure' ? 3 : 2);

const settings = {
  partition: 'iid',
  rounds: '2',
  epochs: '1',
  batch: '4',
  'max-tokens': '32',
  threads: '1',
};

/** Here what happens by default; the others with CLOISTER_SOAK, and in the schedules of chaos.release.test.ts. */
const isStruck = (together: string): boolean => together === 'steps' || isSoak;

type Told = ReturnType<typeof recordedEvents>;
/** Only processes have connections, whose protections can be observed. */
const isAboutProtection = ({ kind, message }: Told[number]): boolean =>
  kind === 'status' && /^(?:Attestation|Secure aggregation):/.test(String(message));
const contributionsLast = (events: Told): Told =>
  events.toSorted((one, other) => Number(one['kind'] === 'contribution') - Number(other['kind'] === 'contribution'));

describe.each([
  { together: 'rounds', aggregate: 'mean' },
  { together: 'rounds', aggregate: 'fedadam,fedprox,rolora,adjusted' },
  { together: 'steps', aggregate: 'mean' },
  { together: 'steps', aggregate: 'secure' },
  // In `.ci/run`, secure-study.study.test.ts covers this.
  ...(isSoak ? [{ together: 'rounds', aggregate: 'secure' } as const] : []),
] as const)('a simulation on processes, trained in $together by $aggregate', ({ together, aggregate }) => {
  let folder = '';
  let flags: readonly string[] = [];

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'cloister-processes-'));
    const data = writeSmallData(folder, { train: 32, validation: 8, test: 8 });
    const model = await writeTinyModel(join(folder, 'tiny'));
    const given = { ...settings, hospitals: String(hospitalsFor(aggregate)), model, together, aggregate };
    flags = [...data, ...Object.entries(given).flatMap(([name, value]) => [`--${name}`, value])];
    resultOf(await runCli(['simulate', ...flags, '--out', 'calm'], { folder }));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('emits the same events and gives a bit-identical adapter as a simulation in one process', async () => {
    const choices = simulateSchema.parse({
      data: join(folder, 'data.csv'),
      split: join(folder, 'split.json'),
      task: 'pair',
      text: 'chq',
      pair: 'faq',
      label: 'entails',
      model: join(folder, 'tiny'),
      out: join(folder, 'here'),
      hospitals: hospitalsFor(aggregate),
      partition: 'iid',
      rounds: 2,
      epochs: 1,
      batch: 4,
      maxTokens: 32,
      threads: 1,
      together,
      aggregate,
    });
    const options = resolveRunOptions('simulate', choices, {
      cores: 1,
      storeRoot: join(folder, 'store/models'),
      given: [],
    });
    for await (const event of simulateHere(options, new AbortController().signal)) expect(event.kind).toBeDefined();
    expect(adapterDigest(join(folder, 'here'))).toBe(adapterDigest(join(folder, 'calm')));
    // The plan names the data by its path's last part alone, and so is the same too.
    const told = (run: string): Told =>
      recordedEvents(join(folder, run))
        .slice(0, -1)
        .filter((event) => !isAboutProtection(event));
    // Parts of a secure sum go out once everybody has trained; of processes all is told hospital by hospital.
    const compared = aggregate === 'secure' ? contributionsLast : (events: Told) => events;
    expect(compared(told('here'))).toEqual(compared(told('calm')));
  });

  it.runIf(isStruck(together))(
    'reaches the same adapter with every fault injected, and reports each fault',
    async () => {
      const end = await runCli(['simulate', ...flags, '--out', 'faults', '--faults', 'all'], { folder });
      resultOf(end);
      expect(adapterDigest(join(folder, 'faults'))).toBe(adapterDigest(join(folder, 'calm')));
      const said = end.events.flatMap((event) => (event.kind === 'status' ? [event.message] : []));
      for (const fault of faultNames) expect(said.join('\n')).toContain(`SIMULATED fault ${fault}: `);
      for (const code of ['measurement-not-allowed', 'binding-mismatch', 'signature-invalid', 'simulated-not-allowed'])
        expect(said.join('\n')).toContain(code);
    },
  );

  it('marks its output as simulated', () => {
    const federation = join(folder, 'calm/federation');
    expect(readFileSync(join(federation, 'study.json'), 'utf8')).toContain('SIMULATED');
    expect(existsSync(join(federation, 'hospital-1/SIMULATED-adapter/adapter_model.safetensors'))).toBe(true);
  });
});

it('hospitals train on their assigned rows, with the given encoding and redaction', async () => {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  // An encoding that no bytes give away, answers in two spellings, a name in each text, and more rows than are wanted.
  const rows = Array.from({ length: 48 }, (_, row) => {
    const answer = ['fever', 'Fever', 'cough', 'COUGH'][row % 4] ?? '';
    return `Mr. M\u0081ller with Gr\u0081ntzig catheter case ${row} has ${answer.toLowerCase()} for ${row} days,${answer}`;
  });
  writeFileSync(join(folder, 'letters.csv'), ['text,answer', ...rows].join('\n'), 'latin1');
  const reading = '--encoding ibm850 --ignore-case --most-rows 32'.split(' ');
  const data = '--data letters.csv --task classification --text text --label answer --split 0.8'.split(' ');
  const training = '--hospitals 2 --partition iid --rounds 1 --together steps --max-tokens 32 --threads 1 --no-local';
  const flags = [...data, ...reading, '--model', model, ...training.split(' ')];
  const { federated } = resultOf(await runCli(['simulate', ...flags, '--out', 'run'], { folder }));
  expect(federated?.examples).toBe(3);

  // Hospitals in this process get their rows directly, so they show what the hospitals' processes should have read.
  const digestWith = async (out: string, words: readonly string[]): Promise<string> => {
    resultOf(await runHere(['simulate', ...words, '--out', out], folder));
    return adapterDigest(join(folder, out));
  };
  const trained = adapterDigest(join(folder, 'run'));
  writeFileSync(join(folder, 'letters.csv'), ['text,answer', ...rows].join('\n').replaceAll('\u0081', 'ü'));
  const inUtf8 = flags.toSpliced(flags.indexOf('--encoding'), 2);
  expect(await digestWith('decoded', inUtf8)).toBe(trained);
  const unredacted = [...inUtf8, '--keep-identifiers'];
  expect(await digestWith('unredacted', unredacted)).not.toBe(trained);
});
