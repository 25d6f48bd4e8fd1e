// Assembles the services behind the app's contract: settings, the activity log, the egress meter, the enclave and the call handlers. They
// are the same in Electron and in the browser shell. `dispose` closes everything that is opened here.

import { homedir } from 'node:os';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { openFileBroker } from '../../src-enclave/workflows/host/file-broker.ts';
import { createDispatch, listenToAll, type Dispatch, type Emit } from '../../src-enclave/common/ipc/contract.ts';
import { enclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import { causeOf, type RunSummary } from '../../src-enclave/common/schemas/results/run-record.ts';
import type { StudyRecord } from '../../src-enclave/common/schemas/study/study-record.ts';
import { productVersion } from '../../src-enclave/common/base/assets.ts';
import {
  appContract,
  type AppContract,
  type ChosenFile,
  type MenuAction,
  type ProxyLogin,
  type Settings,
} from '../contract/index.ts';
import { openLog } from '../log/log.ts';
import { AcceleratorProcesses } from './accelerators.ts';
import { ActivityLog } from './activity-log.ts';
import { rateLimitReports } from './bounded-reports.ts';
import { deliverSaved } from './deliver-saved.ts';
import { describeFailure } from './described-failures.ts';
import { EgressMeter } from './egress-meter.ts';
import { EnclaveSupervisor } from './enclave-supervisor.ts';
import { gpuProbe } from './gpu-probe.ts';
import { createHandlers } from './handlers.ts';
import { ModelJobs } from './model-jobs.ts';
import { Predictions } from './predictions.ts';
import { proxyWithLogin } from './proxy-login.ts';
import { RunActivity } from './run-activity.ts';
import { SettingsStore } from './settings-store.ts';
import type { Shell } from './shell.ts';
import { OfferChecks } from './studies/offer-checks.ts';
import { OfficeRuns } from './studies/office-runs.ts';
import { StudyRuns } from './studies/study-runs.ts';
import { Tickets } from './tickets.ts';
import { AppUpdates } from './updates/app-updates.ts';

export type AppServices = {
  /** Handles a contract call, validating both its input and its result. */
  readonly dispatch: Dispatch;
  /** Subscribes to all of the contract's notifications. Returns a function that unsubscribes. */
  readonly listen: (listener: (name: string, payload: unknown) => void) => () => void;
  /**
   * Returns an opaque handle (a ticket) that the renderer uses instead of the path of a chosen or uploaded file or folder. If `isOwned` is
   * true, the app may move the file and deletes it after use.
   */
  readonly issueTicket: (path: string, isOwned: boolean) => Promise<ChosenFile>;
  readonly settings: () => Settings;
  readonly proxyLogin: () => Promise<ProxyLogin | null>;
  readonly onSettings: (listener: (settings: Settings) => void) => () => void;
  readonly hasActiveRun: () => boolean;
  /** Asks the renderer to confirm, because the user is closing the window or quitting during a run. */
  readonly requestClose: (reason: 'close' | 'quit') => void;
  readonly emitMenu: (action: MenuAction) => void;
  /** Journals the running work, stops the enclave within a time limit and flushes pending writes. */
  readonly dispose: () => Promise<void>;
};

type AppServicesOptions = { readonly shell: Shell; readonly dataRoot: string };

/** The maximum number of log lines per minute for each kind of child-process output or rejected message. */
const maxReportsPerMinute = 60;

/**
 * Opens the data folder and starts the enclave without waiting for it. Calls wait until the enclave is ready.
 * @throws Failure no-permission, disk-full if the data folder cannot be used.
 */
export async function openAppServices({ shell: given, dataRoot }: AppServicesOptions): Promise<AppServices> {
  const startedAtMs = Date.now();
  const folders = dataFolders(dataRoot);
  const log = await openLog(folders.app);
  const listeners = new Set<(name: string, payload: unknown) => void>();
  const emit: Emit<AppContract> = (name, payload) => {
    for (const listener of listeners) listener(name, payload);
  };
  const settings = await SettingsStore.open(folders.app, given.secrets);
  const shell: Shell = { ...given, proxyOf: proxyWithLogin(given, () => settings.proxyLogin()) };
  settings.listen((answer) => emit('settings.changed', answer));
  const activity = await ActivityLog.open({
    folder: folders.app,
    onAppended: (entry) => emit('app.activityAppended', entry),
  });
  const egress = new EgressMeter((counts) => emit('app.egressChanged', counts));
  const runs = new RunActivity();
  const bounded = (event: string, valueName: string): ((value: string) => void) =>
    rateLimitReports((value: string) => log.warn(event, { [valueName]: value }), {
      clock: systemClock,
      windowMs: 60_000,
      maxInWindow: maxReportsPerMinute,
      onLeftOut: (count) => log.warn(`${event}-left-out`, { count }),
    });
  const reportRefused = bounded('enclave-message-refused', 'name');
  const describe = (error: unknown, call: string) => {
    const described = describeFailure(error, [dataRoot, homedir()]);
    log.warn('call-failed', { call, code: described.code });
    if (described.code === 'internal') log.bug(call, error);
    return described;
  };

  const door = await openFileBroker(dataRoot);
  const supervisor = new EnclaveSupervisor({
    shell,
    dataRoot,
    door,
    onOutput: bounded('enclave-output', 'line'),
    onRefused: () => reportRefused('message'),
    onStatus: (status) => {
      log.info('enclave-state', { state: status.state, restarts: status.restarts });
      emit('enclave.changed', status);
    },
    onEnded: ({ reason, code }) => {
      log.info('enclave-ended', { reason, code });
      runs.enclaveEnded();
      void accelerators.stopAll();
      if (reason !== 'asked') activity.add('enclave-stopped', reason, 'failed');
    },
  });
  const accelerators = new AcceleratorProcesses(shell, supervisor.client.shielding);
  const jobs = new ModelJobs({
    enclave: supervisor.client,
    downloads: folders.downloads,
    fetch: egress.counted(shell.fetch, 'hub'),
    onJob: (job) => emit('models.job', job),
    onHubAnswered: (repo) => activity.add('hub-connected', repo),
    describe: (error) => describe(error, 'models.job'),
    onEnded: (job) => {
      if (job.state === 'failed') activity.add('model-refused', job.title, 'failed', job.failure?.code ?? '');
      if (job.state !== 'done') return;
      activity.add('model-added', job.model ?? job.title);
      // If the list cannot be fetched now, the renderer gets it the next time it asks.
      void supervisor.client.models.list().then(
        (models) => emit('models.changed', models),
        () => {},
      );
    },
  });

  const tickets = new Tickets();
  const predictions = new Predictions({
    models: supervisor.client.models,
    tickets,
    deliver: (folder, saved, onDeleted) => deliverSaved(shell, folder, saved, onDeleted),
    describe: (error) => describe(error, 'models.predict'),
    onChanged: (state) => emit('models.predictionChanged', state),
  });

  const withItsModel = async (study: StudyRecord): Promise<StudyRecord> => {
    await door?.admitModel(study.terms.model.name);
    return study;
  };
  const notifyInBackground: Shell['notify'] = (what) => {
    if (settings.settings.notifications && shell.isFocused?.() !== true) shell.notify(what);
  };
  const studies = new StudyRuns({
    shell,
    dataRoot,
    enclave: {
      ...supervisor.client.studies,
      open: async (file) => await withItsModel(await supervisor.client.studies.open(file)),
      list: async () => {
        const found = await supervisor.client.studies.list();
        return { ...found, studies: await Promise.all(found.studies.map(withItsModel)) };
      },
    },
    onChanged: (view) => emit('studies.changed', view),
    onRemoved: (id) => emit('studies.removed', { id }),
    onActivity: (kind, object, outcome, code) => activity.add(kind, object, outcome, code),
    onNeedsAttention: notifyInBackground,
    onConnect: (host) => egress.connected('handshake', host),
    sentBefore: async () => {
      const earlier = await supervisor.client.audit.egress();
      egress.setEarlier(earlier);
      return earlier;
    },
    countEgress: async (counted) => await supervisor.client.audit.countEgress(counted),
    // The relay cannot classify incoming traffic, which is a single encrypted stream, so it is counted as `adapters`.
    onTraffic: (host, use, up, down) => egress.sealed(use ?? 'adapters', host, up, down),
    onOutput: bounded('study-output', 'line'),
    describe: (error) => describe(error, 'studies.run'),
  });

  const offers = new OfferChecks({
    shell,
    enclave: supervisor.client,
    onSaved: async (ids) => await studies.addOffered(ids),
    onOffered: (id) => {
      emit('consortia.offered', { id });
      notifyInBackground('study-offered');
    },
    onChanged: () => emit('consortia.changed', {}),
    onConnect: (host) => egress.connected('handshake', host),
    onTraffic: (host, use, up, down) => egress.sealed(use ?? 'handshake', host, up, down),
    onOutput: bounded('offers-output', 'line'),
    describe: (error) => describe(error, 'consortia.check'),
  });
  settings.listen((answer) => offers.setHourly(answer.settings.checksForStudies));

  const offices = new OfficeRuns({
    shell,
    dataRoot,
    onChanged: (record) => emit('office.changed', record),
    onRemoved: (id) => emit('office.removed', { id }),
    onConnect: (host) => egress.connected('handshake', host),
    onTraffic: (host, use, up, down) => egress.sealed(use ?? 'adapters', host, up, down),
    onOutput: bounded('office-output', 'line'),
    describe: (error) => describe(error, 'office.run'),
  });

  const onRunChanged = (summary: RunSummary): void => {
    emit('runs.changed', summary);
    const kind = runs.changed(summary);
    if (kind === null) return;
    const isFailed = kind === 'run-failed';
    const cause = isFailed && summary.failure !== null ? causeOf(summary.failure) : '';
    activity.add(kind, summary.id, isFailed ? 'failed' : 'done', cause);
    if (kind === 'run-finished') notifyInBackground('run-finished');
    if (isFailed) notifyInBackground('run-needs-attention');
  };
  listenToAll(
    enclaveContract,
    supervisor.bridge,
    {
      'runs.changed': onRunChanged,
      'runs.progress': (patch) => emit('runs.progress', patch),
      'runs.removed': ({ id }) => {
        runs.removed(id);
        emit('runs.removed', { id });
      },
      'shielding.wanted': (request) => void accelerators.start(request),
      'shielding.unwanted': ({ request }) => void accelerators.stop(request),
      'vault.changed': (state) => {
        emit('vault.changed', state);
        if (state.state !== 'open') return;
        studies.vaultOpened();
        offers.checkIfHourly();
      },
      'datasets.changed': (change) => emit('datasets.changed', change),
      'imports.changed': (view) => emit('imports.changed', view),
      'labelling.progress': (progress) => emit('labelling.progress', progress),
      'imports.removed': (id) => emit('imports.removed', id),
      'models.writing': (written) => emit('models.writing', written),
      'models.job': (job) => jobs.onEnclaveJob(job),
      'models.predicting': (progress) => predictions.onProgress(progress),
    },
    reportRefused,
  );

  const hasActiveRun = (): boolean => runs.hasActiveRun || studies.hasActiveStudy || offices.isServing;
  const updates =
    shell.updater === null
      ? null
      : new AppUpdates({
          updater: shell.updater,
          place: () => settings.settings.updateSource,
          fetch: egress.counted(shell.fetch, 'updates'),
          hasActiveRun,
          onChanged: (state) => emit('updates.changed', state),
          onActivity: (kind, object, outcome) => activity.add(kind, object, outcome),
          now: systemClock.now,
        });
  settings.listen(() => updates?.placeChanged());

  const handlers = createHandlers({
    dataRoot,
    shell,
    supervisor,
    settings,
    activity,
    egress,
    tickets,
    jobs,
    predictions,
    studies,
    offers,
    offices,
    updates,
    isEnclaveBusy: () =>
      runs.hasActiveRun || studies.hasActiveStudy || predictions.state?.state === 'working' || jobs.isWorking,
    probeGpu: gpuProbe(shell, folders.models),
    emit,
    startedAtMs,
  });
  const dispatch = createDispatch(appContract, handlers, describe);
  activity.add('app-started', productVersion());
  void supervisor.start();
  offers.setHourly(settings.settings.checksForStudies);

  return {
    dispatch,
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    issueTicket: (path, isOwned) => tickets.issue(path, isOwned),
    settings: () => settings.settings,
    proxyLogin: () => settings.proxyLogin(),
    onSettings: (listener) => settings.listen((answer) => listener(answer.settings)),
    hasActiveRun,
    requestClose: (reason) => emit('window.closeRequested', { reason }),
    emitMenu: (action) => emit('window.menu', { action }),
    dispose: async () => {
      jobs.stop();
      updates?.dispose();
      await Promise.all([studies.dispose(), offers.dispose(), offices.dispose()]);
      await supervisor.end();
      await accelerators.stopAll();
      await jobs.settled();
      await tickets.dispose();
      egress.dispose();
      await activity.flush();
      await log.close();
    },
  };
}
