// The operations of consent-sequences.slow.test.ts. Each acts on a real site, through FHIR files where it can, and on the reference model.

import { deepStrictEqual } from 'node:assert';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { parse } from 'csv-parse/sync';
import { vi } from 'vitest';
import type { Random } from '../../src-enclave/common/base/random.ts';
import { messagesOf } from '../../src-enclave/common/i18n/sentence.ts';
import { needsIdKind } from '../../src-enclave/common/schemas/datasets/consent-reading.ts';
import { hospitalIdKind, ownIdKind } from '../../src-enclave/common/schemas/datasets/patient-consent.ts';
import type { SignedCertificate } from '../../src-enclave/common/schemas/datasets/records.ts';
import { applyMerges } from '../../src-enclave/data/registry/additions/apply-merges.ts';
import { listFiles } from '../../src-enclave/data/registry/additions/dataset-files.ts';
import { planAddition } from '../../src-enclave/data/registry/additions/plan-addition.ts';
import { planFileRemoval, removeFile } from '../../src-enclave/data/registry/additions/remove-file.ts';
import { commitAddition } from '../../src-enclave/data/registry/additions/store-addition.ts';
import { commitChange } from '../../src-enclave/data/registry/consent/commit-change.ts';
import { stewardRequest } from '../../src-enclave/data/registry/consent/steward-request.ts';
import { LabelList } from '../../src-enclave/data/registry/label-list.ts';
import { DatasetTable } from '../../src-enclave/data/registry/table/dataset-table.ts';
import { keepValues } from '../../src-enclave/data/registry/table/keep-values.ts';
import { exportTable } from '../../src-enclave/workflows/runs/table/export-table.ts';
import { write } from '../data/readers/reading.ts';
import {
  type AddedFile,
  type ConsentModel,
  type Snapshot,
  baseOf,
  idOf,
  ownerOf,
  patientCount,
  projectSize,
} from './consent-model.ts';
import { fhirConsent } from './fhir-consents.ts';
import { fhirFields, fhirLetter } from './fhir-letters.ts';
import { asJsonLines } from './filled-forms.ts';
import { letter as csvLetter } from './growing-dataset.ts';
import type { Site } from './restored-site.ts';
import { importFile, questionAnswers } from './steward.ts';
import { temporaryFolder } from './temporary-folder.ts';

export type World = {
  readonly site: Site;
  readonly model: ConsentModel;
  readonly random: Random;
  readonly backups: (Snapshot & { readonly path: string })[];
  /** The number of this operation in its sequence. */
  readonly step: number;
};

/** An operation that takes letters out of use returns its certificate, or null if it got none. */
type Operation = (world: World) => Promise<SignedCertificate | null | void>;

const range = (from: number, count: number): number[] => Array.from({ length: count }, (_, at) => from + at);
const firstLetters = (dataset: string): number[] => range(baseOf(dataset), patientCount + 4);
/** Only the patients with these IDs decide, so that their decisions meet often and other rows always remain. */
const deciding = range(0, 5);
const isDeciding = (letter: number): boolean => deciding.includes(idOf(ownerOf(letter)));
/** A decision without a date counts from now, which is later than every drawn day. */
const today = 1000;

const numbers = new Map(range(0, 2 * projectSize).map((letter) => [csvLetter(letter)['note'], letter]));
export const letterIn = (text: string): number => numbers.get(text) ?? -1;

/** Returns one of the items, or none if there are none. */
const pick = <Item extends string | number | object>({ random }: World, items: readonly Item[]): Item[] =>
  random.shuffle(items).slice(0, 1);

const document = (letter: number, change: object = {}): object =>
  fhirLetter(letter, {
    subject: { reference: `Patient/p${idOf(ownerOf(letter))}` },
    meta: { lastUpdated: '2020-01-01T08:00:00Z' },
    ...change,
  });

const fileOf = ({ step }: World, resources: readonly object[]): string =>
  write(temporaryFolder(), `${step}.ndjson`, asJsonLines(resources));

const documents = (letters: readonly number[]): object[] => letters.map((letter) => document(letter));

const idKindOf = (dataset: string): string => (baseOf(dataset) === 0 ? hospitalIdKind : ownIdKind('hips-0'));

/** Confirms every warning, but names the kind of patient ID only if Cloister asks for it. */
async function addFile({ site }: World, dataset: string, path: string) {
  const planWith = async (idKind?: string) =>
    await planAddition(site.data, dataset, path, Date.now(), {
      consent: { acceptsProposal: true, confirmsDoubts: true, idKind },
    });
  const first = await planWith();
  const plan = needsIdKind(first.summary.consent?.doubts ?? []) ? await planWith(idKindOf(dataset)) : first;
  return (await commitAddition(site.data, plan, Date.now())).signed;
}

function learnFile({ model }: World, dataset: string, path: string, letters: readonly number[]): void {
  model.learn({ kind: 'file', dataset, name: basename(path), path, letters });
  model.store(dataset, basename(path), letters);
}

async function importDataset(world: World, dataset: string, idKind: string | undefined): Promise<void> {
  const task = {
    task: 'classification',
    dataset,
    title: dataset,
    noun: 'letter',
    description: '',
    licence: '',
  } as const;
  const fields = {
    ...fhirFields,
    consent: { fhir: true, withoutDecision: 'use', confirmsDoubts: true, idKind },
  } as const;
  await importFile(world.site.data, fileOf(world, documents(firstLetters(dataset))), questionAnswers({ task, fields }));
  world.model.store(dataset, '', firstLetters(dataset));
}

/** Nobody declares the kind of ID of the second project at first. */
export async function importProjects(world: World): Promise<void> {
  await importDataset(world, 'notes-0', hospitalIdKind);
  await importDataset(world, 'hips-0', undefined);
}

const anyDataset = (world: World): string => pick(world, world.model.datasets).join();

/** Picks one of the preferred items if there are any. */
function pickPreferring<Item extends string | object>(
  world: World,
  items: readonly Item[],
  isPreferred: (item: Item) => boolean,
) {
  const preferred = items.filter(isPreferred);
  return pick(world, preferred.length > 0 ? preferred : items);
}

/**
 * Draws a decision and returns the work that enters it. Every decision has its own day, and some are older than those before them. A
 * consent is that of a patient who has refused, or of their namesake in the other project.
 */
function drawDecision(world: World, isRefusal: boolean, source: 'file' | 'steward', isDated = true) {
  const { site, model, random, step } = world;
  const hasRefusers = (name: string): boolean => deciding.some((id) => model.hasRefused(baseOf(name) + id));
  const isMisplaced = isDated && random.integer(3) === 0;
  const dataset = pickPreferring(world, model.datasets, (name) => isRefusal || isMisplaced || hasRefusers(name)).join();
  const refusersFrom = isMisplaced ? projectSize - baseOf(dataset) : baseOf(dataset);
  const [id = 0] = pick(
    world,
    deciding.filter((one) => isRefusal || model.hasRefused(refusersFrom + one)),
  );
  const patient = baseOf(dataset) + id;
  const day = isDated ? step * (random.integer(4) === 0 ? -1 : 1) : today + step;
  const date = isDated ? new Date(Date.UTC(2021, 0, 2 * day)).toISOString().slice(0, 10) : undefined;
  if (source === 'steward') {
    model.learn({ kind: 'decision', patient, isRefusal, day });
    const action = isRefusal ? 'refuse' : 'consent';
    const request = stewardRequest({ action, keys: [`P ${id}`], dataset, reachesKind: true, date });
    return async () => (await commitChange(site.data, request, { nowMs: Date.now })).signed;
  }
  const consent = fhirConsent(id, { dateTime: date, provision: { type: isRefusal ? 'deny' : 'permit' } });
  const letter = patientCount * (step + 2) + patient;
  const path = fileOf(world, [consent, document(letter)]);
  model.learn({ kind: 'decision', patient, isRefusal, day, file: basename(path) });
  learnFile(world, dataset, path, [letter]);
  return async () => await addFile(world, dataset, path);
}

const decisionsIn = ({ model }: World, { name }: AddedFile) => model.decisions.filter(({ file }) => file === name);

/** A refusal that three files have repeated may outlast all of them, so the model does not take back the last one. */
function isLastOfRepeatedRefusals(world: World, file: AddedFile): boolean {
  const { model } = world;
  return decisionsIn(world, file).some(({ patient }) => {
    const ever = model.facts.filter((one) => one.kind === 'decision').filter((one) => one.patient === patient);
    const remaining = model.decisions.filter((one) => ever.includes(one) && one.day > today && one.file !== file.name);
    return ever.filter(({ isRefusal, day }) => isRefusal && day > today).length >= 3 && !remaining.at(-1)?.isRefusal;
  });
}

/** Continues from the files as they were at a random write of `work`, which is what a killed process leaves. */
async function killDuring({ site, random }: World, work: () => Promise<unknown>): Promise<void> {
  const { database } = site.data.vault;
  const run = database.run.bind(database);
  const image = temporaryFolder();
  let writes = 0;
  const spy = vi.spyOn(database, 'run').mockImplementation((...given) => {
    // Reservoir sampling leaves the image of one uniformly drawn write.
    if (random.integer(++writes) === 0) {
      rmSync(image, { recursive: true });
      cpSync(site.home, image, { recursive: true, filter: (path) => !/^\.in-use-|-shm$/.test(basename(path)) });
    }
    return run(...given);
  });
  await work();
  spy.mockRestore();
  await site.whileClosed(() => void (site.home = image));
}

export const operations = {
  async import(world) {
    const dataset = `${pick(world, ['notes', 'hips']).join()}-${world.step}`;
    await importDataset(world, dataset, idKindOf(dataset));
  },
  async add(world) {
    const dataset = anyDataset(world);
    const letters = range(baseOf(dataset) + patientCount * (world.step + 2), 6);
    const path = fileOf(world, documents(letters));
    learnFile(world, dataset, path, letters);
    return await addFile(world, dataset, path);
  },
  async addOldExport(world) {
    const dataset = anyDataset(world);
    world.model.store(dataset, '', firstLetters(dataset));
    return await addFile(world, dataset, fileOf(world, documents(firstLetters(dataset))));
  },
  /** It changes no decision, but brings the letters of a patient who has consented since. */
  async addAgain(world) {
    const { model } = world;
    const isOutdated = (file: AddedFile): boolean =>
      decisionsIn(world, file).some(({ patient, isRefusal }) => model.hasRefused(patient) !== isRefusal);
    const [file] = pickPreferring(world, model.files, isOutdated);
    if (file === undefined) return null;
    model.store(file.dataset, file.name, file.letters);
    return await addFile(world, file.dataset, file.path);
  },
  refuse: async (world) => await drawDecision(world, true, 'steward')(),
  refuseInFile: async (world) => await drawDecision(world, true, 'file')(),
  consent: async (world) => await drawDecision(world, false, 'steward')(),
  consentInFile: async (world) => await drawDecision(world, false, 'file')(),
  refuseWithoutDate: async (world) => await drawDecision(world, true, 'file', false)(),
  consentToday: async (world) => await drawDecision(world, false, 'steward', false)(),
  async merge(world) {
    const dataset = anyDataset(world);
    const from = world.random.integer(deciding.length);
    const into = from + 1 + world.random.integer(3);
    world.model.learn({ kind: 'merge', from: baseOf(dataset) + from, into: baseOf(dataset) + into });
    const link = [{ type: 'replaced-by', other: { reference: `Patient/p${into}` } }];
    return await addFile(world, dataset, fileOf(world, [{ resourceType: 'Patient', id: `p${from}`, link }]));
  },
  async retract(world) {
    const [stored] = pick(
      world,
      world.model.letters.filter(({ letter }) => isDeciding(letter)),
    );
    if (stored === undefined) return null;
    const { dataset, letter } = stored;
    for (const other of world.model.datasets) world.model.learn({ kind: 'gone', dataset: other, letter });
    const inError = document(letter, { status: 'entered-in-error', meta: { lastUpdated: '2020-02-01T08:00:00Z' } });
    return await addFile(world, dataset, fileOf(world, [inError]));
  },
  async removeFile(world) {
    const { site, model, random } = world;
    const listed = model.files.flatMap((file) => {
      const found = listFiles(site.data, file.dataset).find(({ fileName }) => fileName === file.name);
      return found === undefined ? [] : { ...file, number: found.number };
    });
    const [file] = pickPreferring(world, listed, (one) => decisionsIn(world, one).some(({ isRefusal }) => !isRefusal));
    if (file === undefined) return null;
    const dropsRefusals = random.integer(2) === 0 && !isLastOfRepeatedRefusals(world, file);
    model.learn({ kind: 'removal', file: file.name, dropsRefusals });
    for (const { dataset, letter, file: name } of model.letters)
      if (name === file.name) model.learn({ kind: 'gone', dataset, letter });
    const plan = await planFileRemoval(site.data, file.dataset, file.number, Date.now(), dropsRefusals);
    return await removeFile(site.data, plan, Date.now());
  },
  async correct(world) {
    const { site, model } = world;
    const dataset = anyDataset(world);
    const list = await LabelList.open(site.data, dataset, Date.now());
    for await (const { row, first } of site.data.datasets.rows(list.card)) {
      const stored = model.letters.find((one) => one.dataset === dataset && one.letter === letterIn(first));
      if (stored === undefined || !isDeciding(stored.letter)) continue;
      const label = stored.label === 'north' ? 'south' : 'north';
      await list.decide({ row, labels: [list.names.indexOf(label)], by: 'Dr Ash', resolves: false }, Date.now());
      model.correct(stored, label);
    }
  },
  async train(world) {
    const { site, model, step } = world;
    const dataset = anyDataset(world);
    await applyMerges(site.data, Date.now());
    await keepValues(site.data, dataset, Date.now());
    const { examples, labels } = await (await site.open(dataset)).read();
    const read = Object.values(examples)
      .flat()
      .map(({ first, label }) => `${letterIn(first)} ${labels[label ?? -1]}`);
    const usable = model.usable().filter((one) => one.dataset === dataset);
    deepStrictEqual(read.toSorted(), usable.map(({ letter, label }) => `${letter} ${label}`).toSorted());
    model.learn({
      kind: 'run',
      name: await site.train(`run-${step}`, dataset),
      dataset,
      letters: usable.map(({ letter }) => letter),
    });
  },
  async export(world) {
    const dataset = anyDataset(world);
    const table = new DatasetTable(world.site.data, dataset, Date.now);
    const { file } = await exportTable(table, { format: 'csv', language: 'en', includesText: true }, temporaryFolder());
    const rows = parse<Record<string, string>>(readFileSync(file), { columns: true, bom: true });
    const usable = world.model.usable().filter((one) => one.dataset === dataset);
    deepStrictEqual(
      rows.map((row) => letterIn(row[messagesOf('labelTable').en.text] ?? '')),
      usable.map(({ letter }) => letter),
    );
  },
  async backUp({ site, model, backups }) {
    backups.push({ ...model.snapshot(), path: await site.backUp() });
  },
  async restore(world) {
    for (const backup of pick(world, world.backups)) {
      await world.site.restore(backup.path);
      world.model.restore(backup);
    }
  },
  async moveToNewComputer(world) {
    for (const backup of world.backups.slice(-1)) {
      await world.site.restore(backup.path, temporaryFolder());
      world.model.leaveComputer();
      world.model.restore(backup);
    }
  },
  /** A steward's decision is logged before the first write, so it must hold without being entered again. */
  async killDuringDecision(world) {
    await killDuring(world, drawDecision(world, world.random.integer(2) === 0, 'steward'));
  },
  async killDuringAddition(world) {
    const work = drawDecision(world, world.random.integer(2) === 0, 'file');
    await killDuring(world, work);
    await work();
  },
} satisfies Record<string, Operation>;
