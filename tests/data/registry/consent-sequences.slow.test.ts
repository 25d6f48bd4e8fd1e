// Draws sequences of operations, and compares the site with a reference model after each: no refused letter is usable in any version, no
// permitted letter or human value is lost, and every certificate is true. `npm run soak` draws more and longer sequences.

import { expect, it, onTestFinished, vi, type MockInstance } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import type { SignedCertificate } from '../../../src-enclave/common/schemas/datasets/records.ts';
import { FhirConsents } from '../../../src-enclave/data/readers/clinical/fhir-consent.ts';
import { rowsOf } from '../../../src-enclave/data/registry/card-facts.ts';
import type { RegisterItem } from '../../../src-enclave/data/registry/consent/register-content.ts';
import { Register } from '../../../src-enclave/data/registry/consent/register.ts';
import { RowGate } from '../../../src-enclave/data/registry/consent/row-gate.ts';
import { DatasetRegistry } from '../../../src-enclave/data/registry/datasets.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { verifyCertificate } from '../../../src-enclave/data/registry/withdrawal.ts';
import { ConsentModel, ownerOf } from '../../support/consent-model.ts';
import { importProjects, letterIn, operations, type World } from '../../support/consent-operations.ts';
import { Site } from '../../support/restored-site.ts';
import { isSoak, soakSample } from '../../support/soak.ts';

async function expectSameLetters({ site: { data }, model }: World, trail: string): Promise<void> {
  const shown: string[] = [];
  const forbidden: string[] = [];
  let stored = 0;
  for (const dataset of model.datasets) {
    const table = new DatasetTable(data, dataset, Date.now);
    stored += rowsOf(table.card);
    for await (const { source, human } of table.rows())
      shown.push(`${dataset} ${letterIn(source.first)} ${human?.join()}`);
    for (const { card } of data.datasets.versionsOf(dataset))
      for await (const { first } of data.datasets.rows(card))
        if (!model.mayUse(dataset, letterIn(first))) forbidden.push(`${dataset}@${card.version} ${letterIn(first)}`);
  }
  const usable = model.usable().map(({ dataset, letter, label }) => `${dataset} ${letter} ${label}`);
  expect({ shown: shown.toSorted(), forbidden, stored }, `The letters after${trail}`).toEqual({
    shown: usable.toSorted(),
    forbidden: [],
    stored: model.letters.length,
  });
}

function expectTrueCertificate(
  signed: SignedCertificate | null,
  before: ConsentModel,
  after: ConsentModel,
  trail: string,
): void {
  const message = `The certificate after${trail}`;
  const leaving = before.usable().filter(({ dataset, letter }) => !after.mayUse(dataset, letter));
  const isAffected = (dataset: string, letter: number): boolean =>
    (after.isGone(dataset, letter) && !before.isGone(dataset, letter)) ||
    (after.hasRefused(ownerOf(letter)) && !before.hasRefused(ownerOf(letter)));
  const affected = after.runs.flatMap(({ name, dataset, letters }) =>
    letters.some((letter) => isAffected(dataset, letter)) ? name : [],
  );
  expect(signed?.certificate.rows ?? 0, message).toBe(leaving.length);
  if (signed === null) return;
  const { isGenuine, certificate } = verifyCertificate(Buffer.from(JSON.stringify(signed)), null);
  // A run on a version that a restore has lost is listed as one that may have used the letters.
  const certain = certificate.notUndone.filter(({ run, isOnlyLogged }) => !isOnlyLogged || affected.includes(run));
  expect(
    { isGenuine, runs: certain.map(({ run }) => run).toSorted(), hasGap: 'historyUnknownSinceMs' in certificate },
    message,
  ).toEqual({ isGenuine: true, runs: affected.toSorted(), hasGap: after.hasGap });
}

type Title = keyof typeof operations;

/** Returns every operation `times` times, in a random order. */
function drawTitles(seed: number, times: number): Title[] {
  const titles = Object.keys(operations).filter((title): title is Title => title in operations);
  return createRandom(seed, 'order').shuffle(Array.from({ length: times }, () => titles).flat());
}

async function runSequence(seed: number, titles: readonly Title[]): Promise<void> {
  const random = createRandom(seed, 'operations');
  const model = new ConsentModel();
  const start: World = { site: await Site.create(), model, random, backups: [], step: 0 };
  await importProjects(start);
  await operations.train(start);
  let trail = '';
  for (const [at, title] of titles.entries()) {
    const world = { ...start, step: at + 1 };
    const before = new ConsentModel();
    before.restore(model.snapshot());
    trail += ` ${title}`;
    const signed = await operations[title](world);
    await expectSameLetters(world, trail);
    if (signed !== undefined) expectTrueCertificate(signed, before, model, trail);
  }
}

const seeds = isSoak ? soakSample(Array.from({ length: 40 }, (_, at) => at + 1)) : [1];

it.each(seeds)('agrees with the reference model in sequence %i', async (seed) => {
  await expect(runSequence(seed, drawTitles(seed, isSoak ? 4 : 2))).resolves.toBeUndefined();
});

type Fault = {
  readonly fault: string;
  /** A short sequence in which the fault matters. */
  readonly titles: readonly Title[];
  readonly shownBy?: string;
  readonly introduce: () => MockInstance;
};

/** Makes every change record other items than it should. */
const recordInstead = (replace: (item: RegisterItem) => RegisterItem[]) =>
  vi.spyOn(Register.prototype, 'with').mockImplementation(function (this: Register, items) {
    return new Register([...this.items, ...items.flatMap(replace)]);
  });

const faults: readonly Fault[] = [
  {
    fault: 'ignores a refusal in a file, as release 0.4.0 did',
    titles: ['refuseInFile'],
    introduce: () => vi.spyOn(FhirConsents.prototype, 'add').mockReturnValue(),
  },
  {
    fault: 'lets a merged ID undo a refusal, as release 0.4.0 did',
    titles: ['refuse', 'refuse', 'refuse', 'refuse', 'merge', 'merge', 'merge', 'merge'],
    introduce: () => vi.spyOn(RowGate.prototype, 'linkedWith').mockImplementation((own) => own),
  },
  {
    fault: 'keeps a retracted letter, as release 0.4.0 did',
    titles: ['retract'],
    introduce: () => vi.spyOn(RowGate.prototype, 'removedRows').mockImplementation(() => new Set()),
  },
  {
    fault: 'certifies that no run used the data, as release 0.4.0 did',
    titles: ['train', 'refuse', 'refuse', 'refuse'],
    shownBy: 'The certificate',
    introduce: () => vi.spyOn(DatasetRegistry.prototype, 'usesOf').mockReturnValue([]),
  },
  {
    fault: 'takes the IDs of every project for the hospital’s, as release 0.5.0 did',
    titles: ['refuse'],
    introduce: () =>
      vi.spyOn(Register.prototype, 'numberingOf').mockImplementation((dataset) => ({
        kind: 'numbering',
        dataset,
        idKind: 'hospital',
        isDeclared: false,
        recordedAtMs: 0,
      })),
  },
  {
    fault: 'lets an old file refuse a patient again, as release 0.5.0 did',
    titles: ['refuseWithoutDate', 'consentToday', 'addAgain'],
    introduce: () =>
      recordInstead((item) => {
        if (item.kind === 'statement') return [];
        return [item.kind === 'entry' ? { ...item, source: { ...item.source, sha256: undefined } } : item];
      }),
  },
  {
    fault: 'keeps the consents of a removed file, as release 0.5.0 did',
    titles: ['refuse', 'consentInFile', 'consentInFile', 'removeFile', 'removeFile'],
    introduce: () => recordInstead((item) => (item.kind === 'revocation' ? [] : [item])),
  },
];

it.each(faults)('catches an implementation that $fault', async ({ titles, shownBy = 'The letters', introduce }) => {
  const fault = introduce();
  onTestFinished(() => fault.mockRestore());
  await expect(runSequence(1, titles)).rejects.toThrow(`${shownBy} after`);
  fault.mockRestore();
  await expect(runSequence(1, titles)).resolves.toBeUndefined();
});
