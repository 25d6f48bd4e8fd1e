// Connects the calls of the enclave's contract to the services that implement them.

import { availableParallelism } from 'node:os';
import { dataFolders } from '../../common/base/data-root.ts';
import { expectConfined } from '../../security/confinement/confine.ts';
import type { Confinement } from '../../common/ipc/app-records.ts';
import type { DescribeError, Dispatch, Handlers } from '../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../common/ipc/enclave-contract.ts';
import { confinementLine } from '../../workflows/host/checkup/confinement-check.ts';
import { expectUsable } from '../../ml/model/expect-usable.ts';
import { paceMeter, usualComputer } from '../../workflows/runs/compute/measure-pace.ts';
import { estimateCost } from '../../workflows/studies/estimate-cost.ts';
import { expectCut } from '../../workflows/runs/run-model.ts';
import { eventsOfFolder } from '../../security/storage/study-events.ts';
import { runOfStudy } from '../../workflows/runs/study-permit.ts';
import { studyFolder } from '../../workflows/runs/study-folder.ts';
import { checkComputer } from './checkup.ts';
import type { DataService } from './data/data-service.ts';
import { pageOfRun, pageOfStudy } from './models/colleagues-pages.ts';
import type { ModelService } from './models/model-service.ts';
import type { ModelTrials } from './models/model-trials.ts';
import type { Pads } from './pads.ts';
import { paperHandlers } from './papers/paper-service.ts';
import type { RunExports } from './runs/run-exports.ts';
import type { RunManager } from './runs/run-manager.ts';
import { sampleDatasets } from './sample-dataset.ts';
import type { Shielding } from './shielding.ts';
import { consortiumHandlers } from './studies/consortium-service.ts';
import type { StudyService } from './studies/study-service.ts';

type EnclaveParts = {
  readonly version: string;
  readonly dataRoot: string;
  readonly confinement: Confinement;
  readonly runs: RunManager;
  readonly estimate: Handlers<EnclaveContract>['runs']['estimate'];
  readonly tamper: Handlers<EnclaveContract>['runs']['tamper'];
  readonly comparisons: Handlers<EnclaveContract>['comparisons'];
  readonly exports: RunExports;
  readonly models: ModelService;
  readonly modelTrials: ModelTrials;
  readonly studies: StudyService;
  readonly pads: Pads;
  readonly hospital: DataService;
  readonly shielding: Shielding;
  readonly trials: Handlers<EnclaveContract>['trials'];
};

export function enclaveHandlers(parts: EnclaveParts): Handlers<EnclaveContract> {
  const { version, dataRoot, runs, exports, models, modelTrials, studies, pads, hospital, shielding, trials } = parts;
  const [computer, paceOf] = [usualComputer(dataFolders(dataRoot).models, availableParallelism()), paceMeter()];
  return {
    process: {
      hello: () => ({ version, processId: process.pid }),
      confinement: () => parts.confinement,
      checkup: async () => [...(await checkComputer(dataRoot)), confinementLine(parts.confinement)],
      prepareToEnd: async () => {
        // Runs must record where they stopped before the stored data is closed.
        await Promise.all([runs.prepareToEnd(), models.end()]);
        await Promise.all([hospital.end(), modelTrials.release()]);
      },
    },
    runs: {
      estimate: parts.estimate,
      list: () => runs.list(),
      get: async ({ id }) => await runs.record(id),
      start: async (choice) => {
        expectConfined(parts.confinement);
        const { layers } = await models.expectKnown(choice.model);
        if (choice.kind === 'simulate' && choice.method.kind === 'split' && layers !== null)
          expectCut(choice.method.cut ?? 1, layers);
        // The permission is checked here as well, so that a refusal is reported before a run is created.
        if (choice.dataset !== null && choice.study !== null)
          await hospital.open({ dataset: choice.dataset, study: choice.study, kind: choice.kind });
        return { id: await runs.start(choice) };
      },
      pause: async ({ id }) => await runs.pause(id),
      resume: async ({ id }) => await runs.resume(id),
      stop: async ({ id }) => await runs.stop(id),
      tamper: parts.tamper,
      rename: async ({ id, name }) => await runs.rename(id, name),
      remove: async ({ id }) => await runs.remove(id),
      exportAdapter: async ({ id, folder, as, allowsWithdrawn }) =>
        await exports.adapter(id, folder, as, allowsWithdrawn),
      report: async ({ id, language }) => ({ html: await exports.report(id, language) }),
      page: async ({ id, ...asked }) => ({
        html: pageOfRun(await runs.record(id), await hospital.certificates(), asked, Date.now()),
      }),
    },
    comparisons: parts.comparisons,
    models: {
      list: async () => await models.list(),
      add: async (input) => await models.add(input),
      expectUsable: ({ path }) => expectUsable(path),
      cancelAdd: ({ jobId }) => models.cancelAdd(jobId),
      remove: async ({ name }) => await models.remove(name),
      ...modelTrials.handlers,
    },
    studies: {
      cost: async (request) => {
        // An invitation may name its model by a path, but the window must not.
        const { name } = request.terms.model;
        const invited = (await studies.handlers.list()).studies;
        if (!invited.some(({ terms }) => terms.model.name === name)) await models.expectKnown(name);
        return await estimateCost(request, computer, paceOf);
      },
      ...studies.handlers,
      page: async ({ id, ...asked }) => {
        const [study, events] = [await studies.record(id), await eventsOfFolder(studyFolder(dataRoot, id))];
        const { audit } = hospital.handlers;
        const { run } = await runOfStudy({ ...study, folder: studyFolder(dataRoot, id) });
        const source = {
          study,
          run,
          events,
          egress: await audit.egress(),
          certificates: await hospital.certificates(),
        };
        return { html: pageOfStudy(source, asked, Date.now()) };
      },
    },
    consortia: consortiumHandlers(dataRoot, hospital.vault, () => Date.now()),
    data: { list: sampleDatasets },
    ...hospital.handlers,
    shielding: shielding.handlers,
    trials,
    papers: paperHandlers(parts),
    pads: {
      list: async () => [...(await pads.list())],
      add: async ({ path }) => await pads.add(path),
      shelf: pads.shelf,
      forget: async ({ id }) => await pads.forget(id),
    },
  };
}

/**
 * Returns the dispatcher for a process that is not allowed to work. It refuses every call with the same reason, except
 * `process.prepareToEnd`.
 */
export function refusingDispatch(reason: Error, describe: DescribeError): Dispatch {
  return async (name) =>
    name === 'process.prepareToEnd' ? { ok: true, value: undefined } : { ok: false, ...describe(reason, String(name)) };
}
