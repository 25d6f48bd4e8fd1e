// Implements each call of the app's contract. Most calls are forwarded to the enclave, and the main process adds the dialogs, activity
// entries and traffic counts.

import { rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { asFailure } from '../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';
import { freeName } from '../../src-enclave/workflows/host/save-place.ts';
import type { Client, Emit, Handlers } from '../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import { sampleSimulation } from '../../src-enclave/common/ipc/run-calls.ts';
import type { ActivityEntry, AppContract, CheckLine, ChosenFile, Saved } from '../contract/index.ts';
import type { ActivityLog } from './activity-log.ts';
import { neededServers } from './studies/needed-servers.ts';
import { appInfo, checkupOfMain, isolationOf, versionLine } from './about.ts';
import { auditedChanges, auditedToken } from './audited-settings.ts';
import { deliverSaved } from './deliver-saved.ts';
import type { EgressMeter } from './egress-meter.ts';
import type { EnclaveSupervisor } from './enclave-supervisor.ts';
import type { ModelJobs } from './model-jobs.ts';
import { paperHandlers } from './papers.ts';
import type { Predictions } from './predictions.ts';
import { copySample } from './sample-file.ts';
import type { SettingsStore } from './settings-store.ts';
import type { Shell } from './shell.ts';
import type { AppUpdates } from './updates/app-updates.ts';
import { openWithPads } from './studies/delivered-study.ts';
import type { OfferChecks } from './studies/offer-checks.ts';
import type { OfficeRuns } from './studies/office-runs.ts';
import type { StudyRuns } from './studies/study-runs.ts';
import type { Tickets } from './tickets.ts';
import { fileToSend, saveFromOffice } from './studies/office-files.ts';

export type Parts = {
  readonly dataRoot: string;
  readonly shell: Shell;
  readonly supervisor: EnclaveSupervisor;
  readonly settings: SettingsStore;
  readonly activity: ActivityLog;
  readonly egress: EgressMeter;
  readonly tickets: Tickets;
  readonly jobs: ModelJobs;
  readonly predictions: Predictions;
  readonly studies: StudyRuns;
  readonly offers: OfferChecks;
  readonly offices: OfficeRuns;
  /** Null if the shell cannot update the app. */
  readonly updates: AppUpdates | null;
  /** True while a run, a study, a prediction or the addition of a model is under way. */
  readonly isEnclaveBusy: () => boolean;
  readonly probeGpu: () => Promise<void>;
  readonly emit: Emit<AppContract>;
  readonly startedAtMs: number;
};

export function createHandlers(parts: Parts): Handlers<AppContract> {
  const { shell, supervisor, settings, activity, egress, tickets, jobs, predictions, studies, offices, emit } = parts;
  const enclave: Client<EnclaveContract> = supervisor.client;

  /** Awaits `work`, records its outcome in the activity log and returns its result. */
  const recorded = async <T>(kind: ActivityEntry['kind'], object: string, work: Promise<T>): Promise<T> => {
    try {
      const value = await work;
      activity.add(kind, object, value === null ? 'cancelled' : 'done');
      return value;
    } catch (error) {
      activity.add(kind, object, 'failed', codeOf(error));
      throw error;
    }
  };
  /** Writes setting changes to the audit log. It is called before they are applied, so a change that cannot be logged is refused. */
  const logged = async (changes: ReturnType<typeof auditedChanges>): Promise<void> => {
    for (const change of changes) await enclave.audit.settingChanged(change);
  };
  const inSaveFolder = async (save: (folder: string) => Promise<Saved>): Promise<Saved | null> => {
    const folder = await shell.chooseSaveFolder();
    return folder === null ? null : deliverSaved(shell, folder, await save(folder));
  };
  /** Returns an opaque handle (a ticket) for the path that the user picks, or null if the user cancels. */
  const picked = async (choice: Promise<string | null>): Promise<ChosenFile | null> => {
    const path = await choice;
    return path === null ? null : await tickets.issue(path, false);
  };
  /** Reads the file behind a single-use file handle (`ticket`), which becomes invalid. An uploaded copy is deleted afterwards. */
  const readOnce = async <T>(ticket: string, read: (path: string) => Promise<T>): Promise<T> => {
    const { path, isOwned } = tickets.redeem(ticket);
    try {
      return await read(path);
    } finally {
      if (isOwned) await rm(path, { force: true }).catch(() => {});
    }
  };
  const openDelivered = async (path: string) =>
    await openWithPads(path, studies, (book) =>
      recorded('pad-added', basename(book), enclave.pads.add({ path: book })),
    );
  const startRun: typeof enclave.runs.start = async (choice) => {
    await parts.probeGpu();
    return await enclave.runs.start(choice);
  };
  /** Saves a generated page as HTML or PDF in a folder that the user chooses. */
  const savePage = async (
    name: string,
    format: 'html' | 'pdf',
    page: () => Promise<{ html: string }>,
  ): Promise<Saved | null> => {
    const { printToPdf } = shell;
    if (format === 'pdf' && printToPdf === null) throw failureFor('option-invalid', 'pdfNeedsDesktop');
    const { html } = await page();
    return await inSaveFolder(async (folder) => {
      const fileName = freeName(folder, name, `.${format}`);
      try {
        if (format === 'pdf') await printToPdf?.(html, join(folder, fileName));
        else await writeFile(join(folder, fileName), html, { flag: 'wx' });
      } catch (error) {
        throw asFailure(error, 'saving the page', 'export it again');
      }
      return { folderName: basename(folder), fileName, checkedAccuracy: null };
    });
  };
  /** Returns the servers that the check-up contacts, and counts those connections. */
  const serversToCheck = async (): Promise<readonly string[]> => {
    const servers = neededServers(await studies.list(), await offices.list());
    for (const server of servers) egress.connected('handshake', new URL(server).host);
    return servers;
  };

  return {
    app: {
      info: () => appInfo(shell, parts.startedAtMs),
      checkup: async () => {
        const [ofEnclave, ofMain] = await Promise.all([
          checkupOfEnclave(enclave),
          checkupOfMain(shell, serversToCheck),
        ]);
        return [...ofEnclave, ...ofMain, ...versionLine(parts.updates?.updates ?? null)];
      },
      isolation: async () => {
        const found = await enclave.process.confinement().catch(() => null);
        const joined = await studies.list().catch(() => []);
        const hasStudies = joined.some(({ state }) => state !== 'invited' && state !== 'left');
        return isolationOf(shell, supervisor.status.processId, hasStudies, found);
      },
      activity: () => [...activity.entries],
      egress: () => egress.egress,
      releaseFile: ({ ticket }) => tickets.release(ticket),
    },
    window: {
      setTitle: ({ title, isSimulated }) => shell.window?.setTitle(title, isSimulated),
      minimise: () => shell.window?.minimise(),
      toggleMaximised: () => shell.window?.toggleMaximised(),
      close: () => shell.window?.close(),
      quit: () => shell.window?.quit(),
      answerClose: async ({ answer, isRemembered }) => {
        if (isRemembered && answer !== 'cancel') await settings.change({ onCloseDuringRun: answer });
        shell.window?.answerClose(answer, isRemembered);
      },
    },
    settings: {
      get: () => settings.answer,
      change: async (change) => {
        await logged(auditedChanges(settings.settings, change));
        if (change.startsAtLogin !== undefined) await shell.setStartAtLogin?.(change.startsAtLogin);
        for (const name of await settings.change(change)) activity.add('settings-changed', name);
      },
      setHubToken: async ({ token }) => {
        await logged(auditedToken(settings.answer.hasHubToken, token !== null));
        await settings.setHubToken(token);
        activity.add('settings-changed', 'hubToken');
      },
      setProxyLogin: async ({ login }) => {
        await logged(auditedChanges(settings.settings, { proxyWithLogin: login?.proxy ?? '' }));
        await settings.setProxyLogin(login);
        activity.add('settings-changed', 'proxyWithLogin');
      },
    },
    updates: {
      get: () => parts.updates?.updates ?? null,
      check: () => parts.updates?.check(),
      download: () => parts.updates?.download(),
      install: () => parts.updates?.install(),
    },
    enclave: { status: () => supervisor.status, restart: () => supervisor.restart() },
    comparisons: {
      ...enclave.comparisons,
      exportReport: ({ id, format, language }) =>
        recorded(
          'report-exported',
          id,
          savePage('SIMULATED-comparison', format, () => enclave.comparisons.report({ id, language })),
        ),
      plan: async (source) => {
        await parts.probeGpu();
        return await enclave.comparisons.plan(source);
      },
    },
    runs: {
      ...enclave.runs,
      start: startRun,
      startSample: () => startRun(sampleSimulation),
      remove: (input) => recorded('run-removed', input.id, enclave.runs.remove(input)),
      exportAdapter: ({ id, ...choice }) =>
        recorded(
          'adapter-exported',
          id,
          inSaveFolder((folder) => enclave.runs.exportAdapter({ id, folder, ...choice })),
        ),
      exportReport: ({ id, format, language }) =>
        recorded(
          'report-exported',
          id,
          savePage(`SIMULATED-report-${id}`, format, () => enclave.runs.report({ id, language })),
        ),
      exportPage: ({ format, ...asked }) =>
        recorded(
          'report-exported',
          asked.id,
          savePage(`SIMULATED-page-${asked.id}`, format, () => enclave.runs.page(asked)),
        ),
    },
    shielding: enclave.shielding,
    models: {
      ...enclave.models,
      moveThreshold: async (asked) => {
        const moved = await enclave.models.moveThreshold(asked);
        if (asked.from === 'study') await studies.rereadResult(asked.id);
        const { id, from } = asked;
        const outdated = (await enclave.datasets.list()).find(
          ({ modelInUse, pendingThreshold }) =>
            pendingThreshold !== undefined && modelInUse?.id === id && modelInUse.from === from,
        );
        if (outdated) predictions.start({ id, from, dataset: outdated.card.dataset });
        return moved;
      },
      choose: ({ kind }) => picked(shell.chooseModel(kind)),
      add: ({ ticket, name }) => ({ jobId: jobs.addFile(tickets.redeem(ticket), name) }),
      addFromHub: async ({ repo, revision, file, name }) => {
        const jobId = jobs.addFromHub({
          repo,
          revision,
          file,
          name,
          mirror: settings.settings.hubMirror,
          token: await settings.hubToken(),
        });
        return { jobId };
      },
      jobs: () => [...jobs.jobs],
      cancelJob: ({ jobId }) => jobs.cancel(jobId),
      dismissJob: ({ jobId }) => jobs.dismiss(jobId),
      remove: async (input) => {
        await recorded('model-removed', input.name, enclave.models.remove(input));
        emit('models.changed', await enclave.models.list());
      },
      fileColumns: ({ ticket, ...asked }) => enclave.models.fileColumns({ ...asked, path: tickets.peek(ticket).path }),
      predict: async (asked) => {
        const folder = await shell.chooseSaveFolder();
        if (folder !== null) predictions.start({ ...asked, folder });
        return folder !== null;
      },
      predictRest: (asked) => predictions.start(asked),
      predictOn: (answers) => predictions.proceed(answers),
      prediction: () => predictions.state,
    },
    studies: {
      list: () => studies.list(),
      damaged: () => studies.damaged(),
      cost: enclave.studies.cost,
      choose: ({ what }) => picked(what === 'invitation' ? shell.chooseInvitation() : shell.chooseTable()),
      open: ({ ticket }) =>
        readOnce(ticket, tickets.peek(ticket).isOwned ? (path) => studies.open(path) : openDelivered),
      columns: ({ ticket }) => enclave.studies.columns({ path: tickets.peek(ticket).path }),
      labels: ({ ticket, ...asked }) => enclave.studies.labels({ ...asked, path: tickets.peek(ticket).path }),
      agree: async ({ data, ...rest }) => {
        if (data === null || 'dataset' in data) return await studies.agree({ ...rest, data });
        const { ticket, columns } = data;
        return await tickets.use(
          ticket,
          async ({ path, isOwned }) => await studies.agree({ ...rest, data: { path, isOwned, columns } }),
        );
      },
      setAccelerator: ({ id, accelerator }) => studies.setAccelerator(id, accelerator),
      setHours: ({ id, hours }) => studies.setHours(id, hours),
      pause: ({ id }) => studies.pause(id),
      resume: ({ id }) => studies.resume(id),
      goOnWithout: async ({ id }) => {
        await enclave.studies.goOnWithout({ id });
        await studies.resume(id);
      },
      approveSoftware: async (asked) => {
        await enclave.studies.approveSoftware(asked);
        await studies.resume(asked.id);
      },
      confirmMembers: async (asked) => {
        await enclave.studies.confirmMembers(asked);
        studies.restart(asked.id);
      },
      confirmLabels: async ({ id }) => {
        await enclave.studies.confirmLabels({ id });
        await studies.resume(id);
      },
      leave: ({ id }) => studies.leave(id),
      remove: ({ id }) => studies.remove(id),
      checkServer: ({ id }) => studies.checkServer(id),
      closeGate: async () => {
        await Promise.all([studies.closeGate(), parts.offers.closeGate(), offices.closeGate()]);
      },
      ask: ({ id, ...asks }) => studies.ask(id, asks, (answer) => emit('studies.answering', { id, answer })),
      compare: ({ id }) => studies.compare(id),
      stopAsking: ({ id }) => studies.stopFollowUp(id),
      exportAdapter: ({ id, ...choice }) =>
        recorded(
          'adapter-exported',
          id,
          inSaveFolder((folder) => enclave.studies.exportAdapter({ id, folder, ...choice })),
        ),
      exportPage: ({ format, ...asked }) =>
        recorded(
          'report-exported',
          asked.id,
          savePage(`page-${asked.id}`, format, () => enclave.studies.page(asked)),
        ),
      saveEvidence: ({ id }) =>
        recorded(
          'evidence-saved',
          id,
          inSaveFolder((folder) => enclave.studies.saveEvidence({ id, folder })),
        ),
    },
    consortia: {
      get: () => parts.offers.get(),
      check: () => parts.offers.check(),
      forgetMember: async (asked) => {
        await enclave.consortia.forgetMember(asked);
        emit('consortia.changed', {});
      },
      replaceIdentity: ({ consortium }) => parts.offers.replaceIdentity(consortium),
    },
    office: {
      ...offices.padCalls,
      ...offices.passphraseCalls,
      makePads: (input) => recorded('pad-created', input.hospitals.join(', '), offices.padCalls.makePads(input)),
      list: () => offices.list(),
      choose: () => picked(shell.chooseStudyFolder()),
      open: async ({ ticket }) => {
        const { path, isOwned } = tickets.redeem(ticket);
        if (isOwned) await refuseStudyCopy(path);
        return await offices.open(path);
      },
      draft: (form) => offices.draft(form),
      make: (form) => offices.make(form),
      offer: ({ id }) => offices.offer(id),
      continue: ({ id }) => offices.continue(id),
      serve: ({ id, isOn }) => offices.serve(id, isOn),
      save: ({ id, what }) =>
        inSaveFolder(async (target) => await saveFromOffice(await offices.folderOf(id), what, target)),
      takePart: async ({ id, hospital }) =>
        await studies.open(await fileToSend(await offices.folderOf(id), `${hospital}.cloister-study`)),
      order: ({ id, wish }) => offices.order(id, wish),
      renewPolicy: ({ id, ticket }) => readOnce(ticket, (path) => offices.renewPolicy(id, path)),
      invite: ({ id, hospital, validates }) => offices.invite(id, hospital, validates),
      tryAgain: ({ id }) => offices.tryAgain(id),
      remove: ({ id }) => offices.remove(id),
      listRemoved: () => offices.listRemoved(),
      restore: ({ id }) => offices.restore(id),
    },
    data: enclave.data,
    vault: {
      ...enclave.vault,
      backUp: async ({ passphrase }) => {
        const folder = await shell.chooseSaveFolder();
        if (folder === null) return null;
        const { saved, contents } = await enclave.vault.backUp({ folder, passphrase });
        const delivered = deliverSaved(shell, folder, saved);
        // A confined enclave has verified the backup only in its own folder, from which it may have been copied to another disk.
        await enclave.vault.verifyBackup({ path: join(folder, delivered.fileName) });
        return { saved: delivered, contents };
      },
      changePassphrase: async (input) => {
        // A study or a prediction would go on writing with the old key.
        if (parts.isEnclaveBusy()) throw failureFor('run-busy', 'storedDataBusy');
        return await enclave.vault.changePassphrase(input);
      },
      lock: async () => {
        if (parts.isEnclaveBusy()) throw failureFor('run-busy', 'lockWhileBusy');
        await tickets.dispose();
        // Only a new process holds neither the key nor any rows in its memory.
        await supervisor.restart();
      },
      chooseBackup: () => picked(shell.chooseBackup()),
      restore: ({ ticket, passphrase }) =>
        tickets.use(ticket, async ({ path, isOwned }) => {
          const contents = await enclave.vault.restore({ path, passphrase });
          if (isOwned) await rm(path, { recursive: true, force: true }).catch(() => {});
          // A new enclave lists the restored runs, and holds nothing of the data that was replaced.
          await supervisor.restart();
          await enclave.vault.unlock({ passphrase });
          return contents;
        }),
      saveRecoverySheet: ({ language }) =>
        inSaveFolder((folder) => enclave.vault.saveRecoverySheet({ folder, language })),
    },
    datasets: enclave.datasets,
    records: enclave.records,
    withdrawals: {
      ...enclave.withdrawals,
      loadList: ({ ticket }) => readOnce(ticket, (path) => enclave.withdrawals.loadList({ path })),
      save: ({ id }) => inSaveFolder((folder) => enclave.withdrawals.save({ id, folder })),
    },
    audit: {
      ...enclave.audit,
      export: ({ isFhir }) => inSaveFolder((folder) => enclave.audit.export({ folder, isFhir })),
    },
    imports: {
      ...enclave.imports,
      choose: ({ kind }) => picked(shell.chooseSource(kind)),
      begin: ({ ticket }) => tickets.use(ticket, ({ path, isOwned }) => enclave.imports.begin({ path, isOwned })),
      joinTable: ({ id, ticket }) =>
        tickets.use(ticket, ({ path, isOwned }) => enclave.imports.joinTable({ id, path, isOwned })),
    },
    labelling: enclave.labelling,
    labels: {
      ...enclave.labels,
      // The ticket stays valid, because the file is read again after each answer.
      planAddition: ({ ticket, tableTicket, ...asked }) =>
        enclave.labels.planAddition({
          ...asked,
          path: tickets.peek(ticket).path,
          ...(tableTicket !== undefined && { tablePath: tickets.peek(tableTicket).path }),
        }),
      valueColumns: ({ dataset, ticket }) => enclave.labels.valueColumns({ dataset, path: tickets.peek(ticket).path }),
      ask: ({ ticket, ...asked }) =>
        enclave.labels.ask({ ...asked, ...(ticket !== undefined && { path: tickets.peek(ticket).path }) }),
      export: (asked) => inSaveFolder((folder) => enclave.labels.export({ ...asked, folder })),
    },
    papers: paperHandlers({
      enclave,
      offices,
      saving: (id, save) => recorded('report-exported', id, inSaveFolder(save)),
    }),
    trials: {
      ...enclave.trials,
      sample: async ({ name }) => await tickets.issue(await copySample(name, parts.dataRoot), true),
      look: ({ ticket, reading }) => enclave.trials.look({ path: tickets.peek(ticket).path, reading }),
      check: ({ ticket, ...chosen }) => enclave.trials.check({ path: tickets.peek(ticket).path, ...chosen }),
      lengths: ({ ticket, ...chosen }) => enclave.trials.lengths({ path: tickets.peek(ticket).path, ...chosen }),
      start: ({ ticket, ...chosen }) =>
        tickets.use(ticket, ({ path, isOwned }) => enclave.trials.start({ path, isOwned, ...chosen })),
    },
    pads: {
      ...enclave.pads,
      choose: () => picked(shell.choosePad()),
      add: ({ ticket }) => {
        const { path, isOwned, fileName } = tickets.redeem(ticket);
        return recorded('pad-added', fileName, isOwned ? refuseCopy(path) : enclave.pads.add({ path }));
      },
      forget: (input) => recorded('pad-forgotten', `PB-${input.id.slice(0, 8)}`, enclave.pads.forget(input)),
    },
  };
}

/** Deletes an uploaded study folder and throws. An upload is a copy, and the study office's key must exist in only one place. */
async function refuseStudyCopy(path: string): Promise<never> {
  await rm(path, { recursive: true, force: true });
  throw failureFor('study-invalid', 'studyFolderUpload');
}

/** Deletes an uploaded pad book and throws. An upload is a copy, and a copy of a pad book must never be used. */
async function refuseCopy(path: string): Promise<never> {
  await rm(path, { recursive: true, force: true });
  throw failureFor('pad-unusable', 'padUpload');
}

/** Runs the enclave's part of the check-up. If the enclave is unavailable, its checks are reported as not checked instead of throwing. */
async function checkupOfEnclave(enclave: Client<EnclaveContract>): Promise<readonly CheckLine[]> {
  try {
    return await enclave.process.checkup();
  } catch {
    const unasked = { verdict: 'not-checked', args: {} } as const;
    return [...linesOfEnclave.map((id) => ({ id, ...unasked })), { id: 'isolation', cause: 'no-process', ...unasked }];
  }
}

const linesOfEnclave = ['engine', 'disk', 'memory', 'processor', 'roots', 'evidence'] as const;

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : 'internal';
}
