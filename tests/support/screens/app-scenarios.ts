// The screens and states of the app, each with the made-up state of the double behind it: what the pictures show and the
// accessibility checks walk through. Numbers are invented and fixed; the folding of events is the product's own.

import type { Job } from '../../../src-main/contract/index.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import type { RunRecord, RunState } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { consortiumScenarios } from './consortium-scenarios.ts';
import { dataScenarios } from './data-scenarios.ts';
import { formScenarios } from './form-scenarios.ts';
import { labelsScenarios } from './labels-scenarios.ts';
import { padBooks } from './pad-samples.ts';
import { paperScenarios } from './paper-scenarios.ts';
import { scenarioRun } from './scenario-run.ts';
import { labelFormScenarios } from './label-form-scenarios.ts';
import { settingsScenarios } from './settings-scenarios.ts';
import { officeScenarios } from './office-scenarios.ts';
import { studyScenarios } from './study-scenarios.ts';
import { tryScenarios } from '../tried-models.ts';
import { studyView } from './study-views.ts';

export type { Scenario } from './app-double.ts';

const atRound =
  (round: number, hospital: string, step: number) =>
  (event: RunEvent): boolean =>
    event.kind === 'step' && event.round === round && event.hospital === hospital && event.step % 16 === step;

const ids = ['2026-11-27-0928-3f2a', '2026-11-26-1610-b07c', '2026-11-25-0902-91d4'] as const;

function withRuns(...runs: readonly RunRecord[]): AppState {
  const state = emptyState();
  state.runs = [...runs];
  return state;
}

const finished = (id: string = ids[0], agoMs = 0): RunRecord => scenarioRun({ id, state: 'finished', agoMs });
const weaker = (): RunRecord =>
  scenarioRun({ id: ids[1], state: 'finished', together: 0.741, alone: 0.748, agoMs: 86_400_000 });
const live = (state: RunState, until = atRound(3, 'hospital-3', 7)): RunRecord =>
  scenarioRun({ id: ids[0], state, until });

/** One that splits the model, while its hospitals send. */
function sending(): RunRecord {
  const run = live('running', ({ kind }) => kind === 'evaluation');
  const { now, summary } = run;
  if (now === null) throw new TypeError('nobody is at it');
  const hospitalNows = now.hospitals.map((one, index) => ({
    ...one,
    state: index === 0 ? ('sent' as const) : index === 1 ? ('sending' as const) : one.state,
  }));
  return {
    ...run,
    summary: { ...summary, method: 'split' },
    now: { ...now, states: { doneBytes: 14_700_000, totalBytes: 39_300_000 }, hospitals: hospitalNows },
  };
}

/** A run with the study protocol, whose hospitals have accepted or refused the server. */
function linked(attestation: 'accepted' | 'refused'): RunRecord {
  const run = live('running');
  const isRefused = attestation === 'refused';
  const hospitals = (run.plan?.federation?.hospitals ?? []).map(({ id }) => ({
    id,
    hasApproved: true,
    attestation,
    refusal: isRefused ? 'signature-invalid' : null,
    bytesUp: 18_400_000,
    bytesDown: 12_100_000,
    pad: { leftBytes: 29_600_000, totalBytes: 48_000_000 },
  }));
  const tampering = isRefused ? 'altered-evidence' : null;
  return { ...run, links: { hospitals, disclosures: 24, updates: 'secure-sum', isServing: true, tampering } };
}

const runPlace = `#/runs/${ids[0]}`;
const livePlace = `${runPlace}/live`;

function endedJob(change: Partial<Job>): Job {
  return {
    id: 'job-1',
    kind: 'add-file',
    title: 'my-encoder',
    state: 'done',
    file: null,
    doneBytes: 0,
    totalBytes: null,
    startedAtMs: pictureNowMs - 9000,
    model: null,
    failure: null,
    ...change,
  };
}

const unreadable = { code: 'no-permission', detail: 'The audit log cannot be read.' };

const withoutActivity = () => ({ ...emptyState(), activity: [] });

export const scenarios: readonly Scenario[] = [
  { name: 'welcome', place: '#/home', state: emptyState },
  { name: 'home-idle', place: '#/home', state: () => withRuns(finished(ids[0], 3_600_000)) },
  {
    name: 'live-preparing',
    place: livePlace,
    state: () => withRuns(live('preparing', (event) => event.kind === 'started')),
  },
  { name: 'live-running', place: livePlace, state: () => withRuns(linked('accepted')) },
  { name: 'live-tampered', place: livePlace, state: () => withRuns(linked('refused')) },
  { name: 'live-finished', place: livePlace, state: () => withRuns(finished()) },
  { name: 'home-running', place: '#/home', state: () => withRuns(linked('accepted')) },
  { name: 'trust-demo', place: '#/trust/server', state: () => withRuns(linked('accepted')) },
  { name: 'live-sending', place: livePlace, state: () => withRuns(sending()) },
  { name: 'live-pausing', place: livePlace, state: () => withRuns(live('pausing')) },
  {
    name: 'live-paused',
    place: livePlace,
    state: () =>
      withRuns(live('paused', (event) => event.kind === 'evaluation' && event.round === 2 && event.hospital === null)),
  },
  { name: 'live-stopped', place: livePlace, state: () => withRuns(live('stopped')) },
  {
    name: 'live-failed',
    place: livePlace,
    state: () =>
      withRuns(
        scenarioRun({
          id: ids[0],
          state: 'failed',
          until: atRound(3, 'hospital-3', 7),
          failure: { code: 'disk-full', detail: 'The disk is full while writing the run folder.' },
        }),
      ),
  },
  {
    name: 'live-restarting',
    place: livePlace,
    state: () => ({
      ...withRuns(live('interrupted')),
      enclave: {
        ...emptyState().enclave,
        state: 'restarting',
        processId: null,
        restarts: 1,
        sinceMs: pictureNowMs - 2000,
        lastExit: { reason: 'killed', atMs: pictureNowMs - 2000 },
      },
    }),
  },
  {
    name: 'runs-list',
    place: '#/home',
    state: () => withRuns(finished(ids[0], 90_000_000), finished(ids[2], 180_000_000)),
  },
  {
    name: 'runs-error',
    place: '#/home',
    state: () => ({
      ...emptyState(),
      failures: { 'runs.list': { code: 'enclave-stopped', detail: 'The isolated process has ended.' } },
    }),
  },
  { name: 'runs-loading', place: '#/home', state: () => ({ ...emptyState(), hanging: ['runs.list'] }) },
  { name: 'run-running', place: runPlace, state: () => withRuns(live('running')) },
  { name: 'run-finished', place: runPlace, state: () => withRuns(finished()) },
  { name: 'run-worse', place: `#/runs/${ids[1]}`, state: () => withRuns(weaker()) },
  { name: 'run-interrupted', place: runPlace, state: () => withRuns(live('interrupted')) },
  { name: 'run-unknown', place: '#/runs/2020-01-01-0000-0000', state: emptyState },
  { name: 'new-simulation', place: '#/new-simulation', state: emptyState },
  {
    name: 'models-jobs',
    place: '#/settings',
    state: () => ({
      ...withRuns(finished()),
      jobs: [
        {
          id: 'job-1',
          kind: 'add-hub',
          title: 'example-org/clinical-encoder',
          state: 'downloading',
          file: 'model.safetensors',
          doneBytes: 214_000_000,
          totalBytes: 438_000_000,
          startedAtMs: pictureNowMs - 63_000,
          model: null,
          failure: null,
        },
        {
          id: 'job-2',
          kind: 'add-file',
          title: 'broken.gguf',
          state: 'failed',
          file: null,
          doneBytes: 0,
          totalBytes: null,
          startedAtMs: pictureNowMs - 9000,
          model: null,
          failure: { code: 'model-corrupt', detail: 'broken.gguf ends before its tensors do. Get the file again.' },
        },
      ],
    }),
  },
  {
    name: 'models-error',
    place: '#/settings',
    state: () => ({
      ...emptyState(),
      failures: { 'models.list': { code: 'enclave-stopped', detail: 'The isolated process has ended.' } },
    }),
  },
  {
    name: 'models-ended',
    place: '#/settings',
    state: () => ({
      ...emptyState(),
      jobs: [
        endedJob({ id: 'job-1', state: 'done', title: 'my-encoder', model: 'my-encoder' }),
        endedJob({ id: 'job-2', state: 'cancelled', kind: 'add-hub', title: 'example-org/clinical-encoder' }),
        endedJob({
          id: 'job-3',
          state: 'failed',
          kind: 'add-hub',
          title: 'example-org/gated-encoder',
          failure: { code: 'hub-forbidden', detail: 'huggingface.co gives this model out only with a token.' },
        }),
      ],
    }),
  },
  { name: 'add-model', place: '#/add-model', state: emptyState },
  ...tryScenarios(ids[0], emptyState, () => withRuns(finished())),
  ...dataScenarios,
  ...labelsScenarios,
  ...labelFormScenarios,
  ...formScenarios,
  { name: 'studies', place: '#/studies', state: emptyState },
  { name: 'trust-server', place: '#/trust/server', state: () => withRuns(finished()) },
  { name: 'trust-computer', place: '#/trust/computer', state: emptyState },
  {
    name: 'trust-left',
    place: '#/trust/left',
    state: () => {
      const state = emptyState();
      state.egress = {
        sinceLaunch: state.egress.sinceLaunch.map((row) =>
          row.kind === 'hub' ? { kind: 'hub', connections: 6, bytesOut: 4120, bytesIn: 438_112_004 } : row,
        ),
        lastAtMs: pictureNowMs - 61_000,
        destinations: ['huggingface.co'],
        earlier: { bytesOut: 0, activations: 0 },
      };
      return state;
    },
  },
  ...studyScenarios,
  ...officeScenarios,
  ...consortiumScenarios,
  { name: 'trust-pad', place: '#/trust/pad', state: emptyState },
  {
    name: 'trust-pad-books',
    place: '#/trust/pad',
    state: () => {
      const state = emptyState();
      const pads = [...padBooks()];
      const study = studyView();
      const agreement = study.agreement && { ...study.agreement, padBook: pads[0]?.id ?? null };
      const warnings = [{ code: 'pad-skipped', atMs: pictureNowMs - 3_600_000 }];
      const using = { ...study, agreement, progress: { ...study.progress, warnings } };
      return { ...state, info: { ...state.info, shell: 'electron' }, pads, studies: [using] };
    },
  },
  {
    name: 'trust-checkup',
    place: '#/trust/checkup',
    state: () => ({
      ...emptyState(),
      checkup: [
        { id: 'engine', verdict: 'proved', args: { engine: 'onnxruntime-node 1.30.0' } },
        { id: 'processor', verdict: 'proved', args: { cores: 2, model: 'Example CPU 2.4 GHz', avx2: 'yes' } },
        { id: 'memory', verdict: 'proved', args: { freeBytes: 21e9, totalBytes: 24e9 } },
        { id: 'disk', verdict: 'caution', args: { freeBytes: 0.9e9 } },
        { id: 'keystore', verdict: 'caution', args: {} },
        { id: 'isolation', verdict: 'caution', cause: 'network-only', args: {} },
        {
          id: 'proxy',
          verdict: 'proved',
          cause: 'system-used',
          args: { host: 'study.example.org', proxy: 'http://proxy.ash.example:3128' },
        },
        {
          id: 'server',
          verdict: 'proved',
          cause: 'serving',
          args: { host: 'study.example.org:7443', version: '0.1.0' },
        },
        {
          id: 'tls',
          verdict: 'caution',
          cause: 'private',
          args: { host: 'study.example.org:7443', signer: 'Ash Hospital Border' },
        },
        {
          id: 'clock',
          verdict: 'proved',
          cause: 'behind',
          args: { host: 'study.example.org:7443', offMs: 4000, limitMs: 60_000 },
        },
      ],
    }),
  },
  {
    name: 'activity',
    place: '#/activity',
    press: 'App activity',
    state: () => ({
      ...emptyState(),
      activity: [
        { atMs: pictureNowMs - 600_000, kind: 'app-started', object: '0.1.0', outcome: 'done', code: '' },
        { atMs: pictureNowMs - 500_000, kind: 'run-started', object: ids[0], outcome: 'done', code: '' },
        { atMs: pictureNowMs - 420_000, kind: 'run-finished', object: ids[0], outcome: 'done', code: '' },
        {
          atMs: pictureNowMs - 300_000,
          kind: 'model-refused',
          object: 'broken.gguf',
          outcome: 'failed',
          code: 'model-corrupt',
        },
        { atMs: pictureNowMs - 200_000, kind: 'adapter-exported', object: ids[0], outcome: 'done', code: '' },
      ],
    }),
  },
  {
    name: 'activity-error',
    place: '#/activity',
    state: () => ({ ...emptyState(), failures: { 'audit.entries': unreadable, 'audit.verify': unreadable } }),
  },
  { name: 'activity-empty', place: '#/activity', press: 'App activity', state: withoutActivity },
  ...settingsScenarios,
  ...paperScenarios,
  { name: 'help-guide', place: '#/help/guide', state: emptyState },
  { name: 'help-errors', place: '#/help/errors/CL-MOD-103', state: emptyState },
  { name: 'help-code-unknown', place: '#/help/errors/CL-XYZ-999', state: emptyState },
  { name: 'help-threats', place: '#/help/threats', state: emptyState },
  { name: 'help-limits', place: '#/help/limits', state: emptyState },
  { name: 'help-about', place: '#/help/about', state: emptyState },
];
