// The entry point of the process that creates or serves a study for the app, using the code of `cloister study` and `cloister serve`. It is
// not a hospital's enclave: it opens neither records nor the vault, and as a server it listens on the network. It exits when its parent
// does.

import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { asFailure, Failure, recordOfFailure } from '../../common/base/failure.ts';
import { openParentPort } from '../../common/base/enclave-port.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import { systemKeystore } from '../../security/storage/keystore.ts';
import type { Wrapping } from '../../security/storage/wrapped-key.ts';
import { usualThreads } from '../../common/options/threads.ts';
import {
  officeFolders,
  officeWorkSchema,
  type OfficeReply,
  type OfficeWork,
} from '../../common/schemas/study/office-work.ts';
import { invitedDays } from '../../common/schemas/study/invited-days.ts';
import { problemsOfForm, type StudyDraft } from '../../common/schemas/study/study-form.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { openServerLayers } from '../../workflows/runs/split/server-layers-training.ts';
import { defaultTsmFolder } from '../../federation/server/evidence/provider.ts';
import {
  expectUsable,
  impliedPolicy,
  readOfficeFolder,
  unlocked,
  writeFilesToSend,
  writeForOperator,
  type OfficeFolder,
} from '../../federation/server/office-folder.ts';
import { protectOfficeKey, shareProtection, unlockOfficeKey } from '../../federation/server/office-key.ts';
import { listeningAddress, serveStudy, type Serving } from '../../federation/server/serve-study.ts';
import { logLevels } from '../../federation/server/server-log.ts';
import { readStudyFiles } from '../../federation/server/study-files.ts';
import { padSizesOf } from '../../ml/recipe/pad-need.ts';
import { createOffice, createStudy } from '../../workflows/studies/create-study.ts';
import { furtherChoices, serverOfConsortium } from '../../workflows/studies/further-study.ts';
import { issuePadFolders, moveServerPads } from '../../workflows/studies/office-pads.ts';
import { differencesFrom } from '../../workflows/studies/like-run.ts';
import { continueForApp } from './continue-for-app.ts';
import { planForm } from './plan-form.ts';

type Work<Kind> = Extract<OfficeWork, { kind: Kind }>;

guardRows();

const cores = availableParallelism();

async function canListen(server: string): Promise<boolean> {
  const { host, port } = listeningAddress(server);
  return await new Promise((resolve) => {
    const probe = createServer().once('error', () => resolve(false));
    probe.listen(port, host, () => probe.close(() => resolve(true)));
  });
}

/** Only the key of a simulated study may stay plain. @throws Failure office-locked. */
async function wrappingOf(isSimulated: boolean, passphrase: string | null): Promise<Wrapping | null> {
  if (isSimulated && passphrase === null) return null;
  const keystore = systemKeystore();
  if (passphrase !== null || (await keystore.isAvailable())) return { passphrase, keystore };
  throw failureFor('office-locked', 'officeKeyNeedsPassphrase');
}

/** Opens the study whose consortium the new one joins. A draft signs nothing, so it leaves the key locked. */
async function earlierStudy({ earlier, folder }: Work<'make'>): Promise<OfficeFolder | null> {
  if (earlier === undefined) return null;
  const stored = readOfficeFolder(earlier.folder);
  return folder === null ? stored : await unlocked(stored, earlier.passphrase);
}

async function make(asked: Work<'make'>): Promise<StudyDraft> {
  const { form, folder, storeRoot, runsRoot, passphrase } = asked;
  const [problem] = problemsOfForm(form);
  if (problem !== undefined) return { problem };
  const earlier = await earlierStudy(asked);
  // Check the port now, because the address is written into the invitations.
  if (earlier === null && form.serving === 'here' && !(await canListen(form.server.trim())))
    return { problem: { field: 'server', code: 'portTaken', what: '' } };
  const { choices: planned, like, notes } = await planForm(form, { cores, storeRoot, runsRoot }, earlier?.terms);
  const choices = earlier ? furtherChoices(planned, earlier, true) : planned;
  const { server, policy } = earlier
    ? serverOfConsortium(earlier, form.serving === 'attested' ? form.policy : null)
    : { server: form.server.trim(), policy: impliedPolicy(choices) ?? form.policy ?? '' };
  expectUsable(choices, server, policy);
  const create = async (path: string): Promise<StudyTerms> => {
    const chooseWrapping = async (): Promise<Wrapping | null> => await wrappingOf(choices.isSimulated, passphrase);
    const made = await createOffice(path, choices, { chooseWrapping });
    // The submission of a further study writes files for those hospitals that get no offer.
    const written = earlier
      ? writeForOperator(made.folder, server, policy)
      : writeFilesToSend(made.folder, { server, policy, days: invitedDays });
    await written.catch(async (error: unknown) => {
      await rm(path, { recursive: true, force: true });
      throw error;
    });
    return made.terms;
  };
  const terms = await (folder === null ? createStudy(null, choices) : create(folder));
  const pads = terms.channel === 'pad' && { padBytes: padSizesOf(terms).suggested };
  return {
    terms,
    ...(like && { differences: differencesFrom(like, terms) }),
    ...pads,
    ...(notes.length > 0 && { notes: [...notes] }),
  };
}

async function serve({ folder, storeRoot }: Work<'serve'>): Promise<Serving> {
  const { server, policy } = readOfficeFolder(folder);
  if (server === null || policy === null) throw failureFor('study-invalid', 'studyWithoutServer');
  const address = listeningAddress(server);
  if (!(await canListen(server))) throw failureFor('server-unreachable', 'portInUse', { port: String(address.port) });
  return await serveStudy({
    files: readStudyFiles(folder),
    policyBytes: Buffer.from(policy),
    state: join(folder, officeFolders.server),
    evidence: 'simulated',
    provider: { tsmFolder: defaultTsmFolder, collateralFiles: [], nsmHelper: null },
    address,
    metricsAddress: null,
    tls: null,
    pads: join(folder, officeFolders.pads),
    log: (event) => {
      if (logLevels[event] === 'error') process.stderr.write(`${event}\n`);
    },
    openServerLayers: async (terms, state) =>
      await openServerLayers(terms, { storeRoot, threads: usualThreads(cores), folder: state }),
  });
}

const port = openParentPort();
if (port === null) process.exit(2);
const tell = (done: OfficeReply): void => port.send(done);
let serving: Promise<Serving> | null = null;

async function stop(): Promise<void> {
  await serving?.then(async ({ close }) => await close()).catch(() => {});
  process.exit(0);
}

async function work(asked: OfficeWork): Promise<void> {
  if (asked.kind === 'stop') return await stop();
  if (asked.kind === 'make') return tell({ kind: 'made', draft: await make(asked) });
  if (asked.kind === 'continue') return tell({ kind: 'continued', notes: await continueForApp(asked, cores) });
  if (asked.kind === 'make-pads') {
    const { hospitals, forOperator } = await issuePadFolders(asked);
    return tell({ kind: 'saved', folders: [...hospitals.map(({ folder }) => folder), forOperator ?? []].flat() });
  }
  if (asked.kind === 'move-pads') {
    const folder = await moveServerPads(asked.folder, asked.target).catch((error: unknown) => {
      throw asFailure(error, 'moving the pad books', 'try again');
    });
    return tell({ kind: 'saved', folders: [folder] });
  }
  if (asked.kind === 'check-passphrase') {
    await unlockOfficeKey(asked.folder, asked.passphrase);
    return tell({ kind: 'unlocked' });
  }
  if (asked.kind === 'protect-key') {
    await protectOfficeKey(asked.folder, asked.passphrase, asked.next);
    await shareProtection(asked.folder, asked.others);
    return tell({ kind: 'unlocked' });
  }
  await (serving = serve(asked));
  tell({ kind: 'listening' });
}

// Ctrl-C in a terminal reaches the whole process group. Ignore it, because the parent decides when to stop.
process.on('SIGINT', () => {});
port.onClose(() => void stop());
port.onMessage((message) => {
  work(officeWorkSchema.parse(message)).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    tell({ kind: 'failed', failure: recordOfFailure(error) });
  });
});
