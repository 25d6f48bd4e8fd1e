// Builds the JSON report of `--check`, with which IT departments verify an installation after a rollout. It runs the checks of `cloister
// doctor`, using a separate enclave in a temporary folder where one is needed. The real data folder is inspected but left as it was, so a
// running Cloister is not disturbed.

import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { productVersion } from '../../src-enclave/common/base/assets.ts';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import {
  codeOf,
  failed,
  fine,
  makeCheck,
  notChecked,
  type Check,
} from '../../src-enclave/workflows/host/checkup/check.ts';
import { checkUp } from '../../src-enclave/workflows/host/checkup/check-up.ts';
import { EnclaveHost } from '../../src-enclave/workflows/host/enclave-host.ts';
import { scrubbedEnvironment } from '../../src-enclave/workflows/host/scrubbed-environment.ts';
import type { CheckLine } from '../../src-enclave/common/ipc/app-records.ts';
import { createListen, RemoteFailure } from '../../src-enclave/common/ipc/contract.ts';
import { enclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import { simulationChoiceSchema } from '../../src-enclave/common/ipc/run-calls.ts';
import type { RunSummary } from '../../src-enclave/common/schemas/results/run-record.ts';
import type { Shell } from './shell.ts';
import { releaseSource, type ReleaseSource, UpdateFailure } from './updates/release-source.ts';
import { type Updater } from './updates/updater.ts';
import { discardFolder } from '../../src-enclave/common/base/discard-folder.ts';

type ReportOptions = {
  readonly shell: Pick<Shell, 'fork' | 'enclaveModule' | 'probeModule' | 'proxyOf' | 'fetch' | 'updater'>;
  readonly dataRoot: string;
  /** A study server whose network route is checked. If null, no study server is contacted. */
  readonly server: URL | null;
  /** The URL or folder to check for updates, or null to skip that check. */
  readonly updateSource: string | null;
  /** If true, the check also trains the built-in model on the sample dataset. */
  readonly hasSimulation: boolean;
  /** Receives the enclave's error output. This enclave sees no data other than the sample. */
  readonly onOutput: (line: string) => void;
};

type InstallationReport = {
  readonly kind: 'result';
  readonly command: 'check';
  readonly version: string;
  /** True if no check failed. */
  readonly passed: boolean;
  readonly checks: readonly Check[];
};

const responseTimeoutMs = 10_000;
const updatesTexts = {
  id: 'updates',
  title: 'Updates',
  why: 'Updates fix defects. Cloister installs only updates that are signed with its release key.',
} as const;
const simulationTexts = {
  id: 'simulation',
  title: 'Test simulation',
  why: 'A short simulation tests everything that training needs: the model, the sample data, the engine and the disk.',
} as const;

const shortSimulation = simulationChoiceSchema.parse({ hospitals: 2, rounds: 1, local: false, maxTokens: 16 });

export async function reportOnInstallation(options: ReportOptions): Promise<InstallationReport> {
  const { shell, dataRoot, server, updateSource, hasSimulation } = options;
  const workFolder = await mkdtemp(join(tmpdir(), 'cloister-check-'));
  const enclave = new EnclaveHost({
    fork: shell.fork,
    modulePath: shell.enclaveModule,
    dataRoot: workFolder,
    environment: scrubbedEnvironment(process.env),
    helloTimeoutMs: 60_000,
    silenceMs: 60_000,
    endTimeoutMs: 8000,
    clock: systemClock,
    onOutput: options.onOutput,
  });
  try {
    const lines = enclave.start().then(async () => await enclave.client.process.checkup());
    // This prevents an unhandled rejection. Each check that awaits `lines` still gets the error.
    lines.catch(() => {});
    const checks: Check[] = [
      ...(await checkUp({
        server,
        folder: dataRoot,
        proxyOf: shell.proxyOf,
        engine: async () => {
          const { verdict, args } = await lineOf('engine', lines);
          return { name: String(args['engine']), agrees: verdict === 'proved' };
        },
        gpu: {
          storeRoot: dataFolders(dataRoot).models,
          fork: shell.fork,
          ...(shell.probeModule !== undefined && { modulePath: shell.probeModule }),
        },
        installation: {
          roots: async () => Number((await provedLineOf('roots', lines)).args['keys']),
          document: async () => String((await provedLineOf('evidence', lines)).args['day']),
          hasKeystore: async () => (await enclave.client.vault.status()).isKeystoreAvailable,
        },
        confinement: async () => await enclave.client.process.confinement(),
        timeoutMs: responseTimeoutMs,
        now: systemClock.now,
      })),
    ];
    if (updateSource !== null && shell.updater !== null) {
      const { updater } = shell;
      const source = releaseSource(updateSource, shell.fetch);
      checks.push(await makeCheck(updatesTexts, () => lookForUpdates(updater, source)));
    }
    if (hasSimulation) checks.push(await makeCheck(simulationTexts, () => simulate(enclave)));
    const passed = checks.every(({ state }) => state !== 'failed');
    return { kind: 'result', command: 'check', version: productVersion(), passed, checks };
  } finally {
    await enclave.end();
    discardFolder(workFolder);
  }
}

async function lineOf(id: CheckLine['id'], lines: Promise<readonly CheckLine[]>): Promise<CheckLine> {
  const line = (await lines).find((each) => each.id === id);
  if (line === undefined) throw new TypeError(`the enclave returned no result for the check ${id}`);
  return line;
}

async function provedLineOf(id: CheckLine['id'], lines: Promise<readonly CheckLine[]>): Promise<CheckLine> {
  const line = await lineOf(id, lines);
  if (line.verdict !== 'proved') throw new RangeError(`the check ${id} did not pass`);
  return line;
}

const problemWords: Readonly<Record<UpdateFailure['problem'], string>> = {
  unreachable: 'The update source cannot be reached.',
  'nothing-there': 'The update source has no release for this system.',
  'not-signed':
    'The release at the update source is not signed with this installation’s release key, and would be refused.',
  damaged: 'The release at the update source is damaged, and would be refused.',
};

async function lookForUpdates(updater: Updater, source: ReleaseSource) {
  const obstacle = updater.obstacle();
  if (obstacle !== null) return notChecked(`This installation does not update itself (${obstacle}).`);
  try {
    const version = await updater.check(source);
    return fine(
      version === null ? 'No update is available.' : `Version ${version} is available and its signature is valid.`,
    );
  } catch (error) {
    const fix = 'Check the update source against docs/deploy.md, and copy the release files to it again.';
    return failed(error instanceof UpdateFailure ? problemWords[error.problem] : codeOf(error), fix);
  }
}

async function simulate(enclave: EnclaveHost) {
  const fix = 'Send this report to the team that supports Cloister at your hospital.';
  const ended = new Promise<RunSummary>((resolve, reject) => {
    createListen(enclaveContract, enclave.bridge, () => {})('runs.changed', (summary) => {
      if (summary.state === 'finished' || summary.state === 'failed') resolve(summary);
    });
    enclave.onExit(({ reason }) => reject(new RemoteFailure('enclave-stopped', reason)));
  });
  // The promise may reject before it is awaited.
  ended.catch(() => {});
  try {
    await enclave.client.runs.start(shortSimulation);
    const { state, hospitals, roundsDone, seconds, federated, failure } = await ended;
    if (state === 'failed' || federated === null)
      return failed(`The simulation failed (${failure?.code ?? 'unknown'}).`, fix);
    // No accuracy is reported, because this quick simulation truncates the texts so much that it would be alarmingly low.
    return fine(
      `${hospitals} virtual hospitals trained for ${roundsDone} round in ${Math.round(seconds ?? 0)} s, and the adapter was evaluated on ${federated.examples} test rows.`,
    );
  } catch (error) {
    return failed(`The simulation could not be completed (${codeOf(error)}).`, fix);
  }
}
