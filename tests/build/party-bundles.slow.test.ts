// What each party's bundle may contain, and whether the server's bundle works on its own. `node build/bundle-sizes.ts` prints the sizes.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bundleContents, type BundleContents } from '../../build/bundle-contents.ts';
import { imageConfig, partyConfig, rootFolder } from '../../build/configs.ts';
import type { WorkerRequest } from '../../src-enclave/common/base/parallel/job.ts';
import type { SplitLinear } from '../../src-enclave/common/schemas/recipe.ts';
import { revisionFor } from '../../src-enclave/common/wire/linear-sums.ts';
import { readOfficeFolder, writeForOperator } from '../../src-enclave/federation/server/office-folder.ts';
import { wordBagOf } from '../../src-enclave/ml/model/heads/word-scopes.ts';
import { commandOf, readMachineFile } from '../../src-enclave/programs/server/image/guest/machine-file.ts';
import { startHospital } from '../../src-enclave/workflows/host/hospital-host.ts';
import { builtProgram } from '../support/built-programs.ts';
import {
  makeStudyOnDisk,
  simulatedPolicy,
  smallRecipe,
  type StudyChanges,
} from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { catalogues } from '../../src-enclave/common/i18n/server-catalogues.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';

const names = (...lines: readonly string[]): readonly string[] => lines.flatMap((line) => line.split(' '));

/** `paths` lists folders and files of src-enclave. */
type Permitted = { readonly paths: readonly string[]; readonly packages: readonly string[] };

const ofAll: Permitted = {
  paths: names(
    'common/ security/attestation/ security/channel/ security/confinement/ security/privacy/ security/secagg/ security/storage/',
    'security/consortium/ migrations/ ml/ federation/shared/ federation/participants/ federation/counts/ programs/support/',
  ),
  packages: names(
    'zod cborg @noble/ciphers @noble/hashes @noble/post-quantum',
    '@huggingface/jinja @huggingface/tokenizers protobufjs long pure-rand re2js',
  ),
};

const permitted = {
  server: {
    paths: names(
      'federation/coordinators/ federation/server/ programs/server/ data/rows/conversation.ts reports/format.ts reports/local-time.ts',
      'workflows/runs/split/ workflows/runs/run-model.ts workflows/runs/plan/memory-need.ts',
      'workflows/runs/compute/server-engine.ts workflows/runs/compute/model-computing.ts',
      'federation/local/split-trainer.ts federation/local/linear-course.ts federation/local/linear-task.ts',
      ...names(
        'server/serve-command server/evidence-flags read-flags invocation interrupts keep-awake report-error exit-codes own-process',
      ).map((name) => `programs/cli/${name}.ts`),
    ),
    packages: names(
      'ws prom-client bintrees tdigest @opentelemetry/api',
      'pino pino-std-serializers @pinojs/redact atomic-sleep on-exit-leak-free quick-format-unescaped safe-stable-stringify sonic-boom thread-stream',
    ),
  },
  hospital: {
    paths: names(
      'data/ federation/coordinators/ federation/flower/ federation/local/ workflows/host/ workflows/runs/ programs/hospital/',
      'reports/describe-privacy.ts reports/format.ts',
    ),
    packages: names(
      'jschardet iconv-lite safer-buffer csv-parse hyparquet numfmt saxen yauzl pend unpdf dingbat-to-unicode entities',
      'libphonenumber-js linkify-it uc.micro stdnum eld',
    ),
  },
  office: {
    paths: names(
      'data/readers/ data/registry/ data/rows/ federation/local/ federation/server/ reports/ workflows/host/ workflows/runs/ programs/hospital/ programs/office/',
    ),
    packages: names('jschardet iconv-lite safer-buffer docx'),
  },
} satisfies Record<string, Permitted>;

/** Returns the files and packages of a bundle that the party may not have. */
function notPermitted({ files, packages }: BundleContents, own: Permitted): readonly string[] {
  const paths = [...ofAll.paths, ...own.paths];
  expect(files.length).toBeGreaterThan(100);
  expect(packages).toContain('zod');
  return [
    ...files.filter((file) => !paths.some((path) => file.startsWith(`src-enclave/${path}`))),
    ...packages.filter((name) => ![...ofAll.packages, ...own.packages].includes(name)),
  ];
}

it.each(['hospital', 'office'] as const)('the %s process contains only permitted code', async (party) => {
  expect(notPermitted(await bundleContents(partyConfig(party)), permitted[party])).toEqual([]);
});

describe('the server’s bundle', () => {
  let folder = '';
  let contents: BundleContents;

  beforeAll(async () => {
    // As in the image, the bundle finds the assets and the native packages in a parent folder.
    mkdirSync(join(rootFolder, '.cache'), { recursive: true });
    folder = mkdtempSync(join(rootFolder, '.cache', 'server-bundle-'));
    contents = await bundleContents(imageConfig('server', folder), { isWritten: true });
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('contains only permitted code, within its size limits', () => {
    expect(notPermitted(contents, permitted.server)).toEqual([]);
    expect(contents.files.filter((file) => /\/i18n\/(de\/|en\/index)/.test(file))).toEqual([]);
    expect(contents.lines).toBeLessThanOrEqual(70_000);
    expect(contents.packages.length).toBeLessThanOrEqual(30);
  });

  it('has the text of every failure that it can throw', () => {
    const code = readdirSync(folder)
      .map((file) => readFileSync(join(folder, file), 'utf8'))
      .join('');
    const calls = code.matchAll(/(?<!function )\b(?:failureFor\("[\w-]+",|failureMessage\()([^{});]*)/g);
    const keys = [...calls].flatMap(([, chosen = '']) => [...chosen.matchAll(/"(\w+)"/g)].map(([, key]) => key ?? ''));
    const known = new Set(Object.keys(catalogues.en.failures).map((key) => key.replace(/_\w+$/, '')));
    expect(keys.length).toBeGreaterThan(50);
    expect(keys.filter((key) => !known.has(key))).toEqual([]);
  });

  it('contains the init process and exactly the workers that it can start', () => {
    const files = readdirSync(folder);
    const code = files.map((file) => readFileSync(join(folder, file), 'utf8')).join('');
    const started = [...code.matchAll(/ownModule\(import\.meta\.url, "[^"]+", "([^"]+)"\)/g)].map(([, name]) => name);
    const entries = files.filter((file) => !file.startsWith('chunk-')).map((file) => basename(file, '.js'));
    expect(new Set(entries)).toEqual(new Set(['init', 'cloister', ...started]));
  });

  it.each([
    [['join', 'ash.cloister-study'], /^error: This image can only run a server.*without --server/],
    [['serve', 'small.cloister-server', '--tls-key=key'], /^error: Unknown option '--tls-key'/],
    [['serve', 'missing.cloister-server'], /^error: .*missing\.cloister-server/],
  ])('refuses %j with the exit code that prevents a restart', (args, message) => {
    const { status, stderr } = spawnSync(process.execPath, [join(folder, 'cloister.js'), ...args], {
      encoding: 'utf8',
    });
    expect(stderr).toMatch(message);
    expect(status).toBe(2);
  });

  it('counts bags of words in its worker, and refuses text', async () => {
    const worker = new Worker(join(folder, 'row-worker.js'));
    onTestFinished(async () => void (await worker.terminate()));
    const ask = async (request: WorkerRequest): Promise<unknown> => {
      worker.postMessage(request, []);
      return (await once(worker, 'message'))[0];
    };
    const bag = wordBagOf('cough and fever');
    const context = { kinds: ['words'], hasScopes: false, keepsIdentifiers: false };
    expect(await ask({ call: 0, kind: 'open', name: 'bag-terms', context })).toEqual({ answer: null });
    expect(await ask({ call: 0, kind: 'chunk', inputs: [[[bag]]] })).toHaveProperty('answer.results');
    expect(await ask({ call: 0, kind: 'chunk', inputs: [[['cough and fever']]] })).toMatchObject({
      error: { message: 'this site cannot read text' },
    });
    expect(await ask({ call: 1, kind: 'open', name: 'terms', context })).toHaveProperty('error');
  });

  const linear: SplitLinear = { words: true, revision: revisionFor(smallRecipe.labels), epochs: 1, fitted: [] };
  const split = { cut: 1, format: 'fp32', noise: 0, linear } as const;

  it.each<[string, StudyChanges]>([
    ['a study in rounds', { rounds: 1 }],
    [
      'a split study with a linear stage',
      { rounds: 2, recipe: { split, hasSmallerBatches: undefined, headFirst: { words: true } } },
    ],
  ])('runs %s to completion, with the arguments of the init process', async (_name, changes) => {
    const hospitals = ['ash', 'birch'];
    const study = await makeStudyOnDisk(temporaryFolder(), { hospitals, ...changes });
    const file = expectDefined(
      await writeForOperator(readOfficeFolder(study.study), 'ws://127.0.0.1:1', simulatedPolicy),
      'server file',
    );
    const machine = { serve: basename(file), evidence: 'tpm', address: 'dhcp', metricsPort: 9100 };
    const ofInit = commandOf(readMachineFile(Buffer.from(JSON.stringify(machine))), join(study.folder, 'state'));
    // Later flags replace earlier ones.
    const onLoopback = ['--listen=127.0.0.1:0', '--metrics=127.0.0.1:0', '--evidence=simulated'];
    const server = spawn(process.execPath, [join(folder, 'cloister.js'), ...ofInit, ...onLoopback], {
      cwd: dirname(file),
      env: { ...process.env, CLOISTER_HOME: join(study.folder, 'server') },
    });
    onTestFinished(() => void server.kill('SIGKILL'));
    let log = '';
    server.stderr.on('data', (chunk) => (log += String(chunk)));
    const { value: line = '' } = await createInterface({ input: server.stdout })[Symbol.asyncIterator]().next();
    expect(line, log).toMatch(/Serving Small at 127\.0\.0\.1:\d+/);
    const address = /127\.0\.0\.1:\d+/.exec(line)?.[0];

    const joined = hospitals.map((name) =>
      startHospital({
        job: study.job(name, study.invite(name, `ws://${address}`)),
        modulePath: builtProgram('hospital'),
      }),
    );
    onTestFinished(() => joined.forEach((hospital) => hospital.kill()));
    await Promise.all(joined.map(({ ended }) => ended));
    expect(await (await fetch(`http://${address}/health`)).json(), log).toMatchObject({ status: 'finished' });
  });
});
