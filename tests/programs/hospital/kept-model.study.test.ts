// A study whose server keeps the model, with a hospital's own programs in this process: it trains without an adapter coming down,
// hears how good the model is, and asks it afterwards.

import { existsSync, readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { floatTensor, readSafetensorsFile } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { askServer } from '../../../src-enclave/programs/hospital/query-split-model.ts';
import { runHospital } from '../../../src-enclave/programs/hospital/hospital-enclave.ts';
import type { HospitalEvent, ServerAnswer } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { studyFiles, type StudyRecipe } from '../../../src-enclave/common/schemas/study/study.ts';
import { simulatedProvider } from '../../../src-enclave/federation/server/evidence/simulated.ts';
import { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import { hasCheckpoint, hasTrainingEnded } from '../../../src-enclave/workflows/runs/split/server-checkpoint.ts';
import { openServerLayers } from '../../../src-enclave/workflows/runs/split/server-layers-training.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** One hospital, to the end of the study. */
async function trained(more: Partial<StudyRecipe> = {}) {
  const folder = temporaryFolder();
  const state = temporaryFolder();
  const split = { cut: 1, format: 'fp32', noise: 0, keepsModel: true } as const;
  const recipe = { ...sampleTerms().recipe, labels: ['false', 'true'], batch: 8, maxTokens: 64, split, ...more };
  const study = await makeStudyOnDisk(folder, { hospitals: ['ash'], rounds: 1, recipe });
  const serverLayers = await openServerLayers(study.terms, { storeRoot: `${folder}/store`, threads: 1, folder: state });
  const file = readSafetensorsFile(`${study.study}/${studyFiles.initialAdapter}`);
  const provider = simulatedProvider();
  const server = StudyServer.open({
    terms: study.terms,
    initialAdapter: new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)])),
    policyBytes: readFileSync(study.policyFile),
    studySecret: study.secret,
    folder: state,
    padsFolder: null,
    makeEvidence: async (reportData) => encodeEvidence(await provider.make(reportData)),
    clock: systemClock,
    log: () => undefined,
    serverLayers,
  });
  onTestFinished(async () => {
    server.close();
    await serverLayers.close();
  });
  const events: HospitalEvent[] = [];
  const around = {
    connect: async () => {
      const { client, server: end } = memoryTransport();
      server.serve(end).catch(() => undefined);
      return await Promise.resolve({ pipe: client, clockSkewMs: null });
    },
    emit: (event: HospitalEvent) => void events.push(event),
    log: async () => {},
    signal: new AbortController().signal,
  };
  const job = { ...study.job('ash', study.invite('ash', 'ws://memory:1')), evaluatesShared: true };
  const nobody = async () => await Promise.reject(new TypeError('there is no registered dataset'));
  const data = { folderKey: async () => null, openData: nobody, expectPermitted: nobody };
  await runHospital(job, { ...around, data, takeTurn: async () => await Promise.resolve(() => undefined) });
  // The kept model must answer without the checkpoint.
  await expect.poll(() => [hasTrainingEnded(state), hasCheckpoint(state)]).toEqual([true, false]);
  return { events, job, around };
}

it('adds the DP-SGD noise on the server if the terms have an ε, and reports no loss or evaluation', async () => {
  const dpSgd = { sampleRate: 0.25, steps: 4, clipNorm: 1 };
  const noisy = { adapter: 'head', privacy: { epsilon: 1, delta: 1e-5 }, dpSgd } as const;
  const [{ events }, other] = [await trained(noisy), await trained(noisy)];
  expect(events.filter(({ kind }) => kind === 'server-step')).toMatchObject(
    [1, 2, 3, 4].map((step) => ({ step, steps: 4, loss: 0, gradientNorm: 0, tokens: 0 })),
  );
  expect(events.filter(({ kind }) => kind === 'evaluation')).toEqual([]);
  // The same rows and the same seed: the noise comes from neither.
  const [published, again] = [events, other.events].map((all) => all.find((event) => event.kind === 'published'));
  expect(published?.loss).toBe(0);
  expect(published?.adapterHash).not.toBe(again?.adapterHash);
});

it('answers queries from a hospital that never gets the adapter', async () => {
  const { events, job, around } = await trained();
  expect(events.at(-1)).toMatchObject({ kind: 'finished', folder: null });
  expect(events.filter(({ kind }) => kind === 'evaluation')).toMatchObject([
    { round: 1, isShared: true, split: 'validation', metrics: { examples: 8 } },
  ]);
  expect(existsSync(`${job.folder}/SIMULATED-adapter`)).toBe(false);

  const answers: ServerAnswer[] = [];
  const { invitation, officeKey, folder: place, storeRoot, threads, padFolder, reattestEveryMs } = job;
  const link = { invitation, officeKey, folder: place, storeRoot, threads, padFolder, reattestEveryMs };
  const how = { maxNewTokens: 4, temperature: 0, topP: 1, seed: 1 };
  const asked = { isAsking: true, ...link, question: 'is it a cold', pair: 'what is a cold', ...how } as const;
  await askServer(asked, around, (answer) => answers.push(answer));
  expect(answers).toMatchObject([{ kind: 'classified', classes: [{ label: 'false' }, { label: 'true' }] }]);
  const [answer] = answers;
  const shares = answer?.kind === 'classified' ? answer.classes.map(({ share }) => share) : [];
  expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 5);
  await expect(askServer({ ...asked, pair: null }, around, () => undefined)).rejects.toMatchObject({
    code: 'option-invalid',
  });
});
