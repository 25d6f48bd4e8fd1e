// Turns a test run on a labelled dataset into an ordinary run of a study, without training it again. This is allowed only if that study could
// train the same model today: it has permission for the same version, nobody has been withdrawn from it, and no privacy budget applies.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { whileDoing } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Permission } from '../../../common/schemas/datasets/records.ts';
import { datasetAccess, findDataset } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { permissionFor } from '../../../data/registry/permission.ts';
import { adapterFacts } from '../release/adapter-facts.ts';
import { readLineage } from './read-lineage.ts';
import { skippedRows } from '../../../data/registry/consent/run-rows.ts';

type Permitted = { readonly study: string | null; readonly permission: Permission };

/**
 * Returns the most recently recorded study that may use a labelled version. If there is none, `study` is null and the refusal is returned.
 * @throws Failure not-permitted if other texts have replaced the version's, so that a new permission would not be for it.
 */
export function permittedStudy(data: HospitalData, name: string, atMs: number): Permitted {
  const card = findDataset(data, name);
  const { dataset, version, title } = card;
  const all = data.records
    .consentsOf(dataset)
    .map(({ study }) => ({ study, permission: permissionFor({ dataset, version, study, atMs }, data) }));
  const permitted = all.findLast(({ permission }) => permission.kind === 'permitted');
  if (permitted !== undefined) return permitted;
  if (importedVersionOf(findDataset(data, dataset)) !== importedVersionOf(card))
    throw failureFor('not-permitted', 'keepReimported', { title });
  const missing = { kind: 'refused', reason: 'consent-missing', record: null, untilMs: null } as const;
  return { study: null, permission: all.at(-1)?.permission ?? missing };
}

type KeptRun = { readonly folder: string; readonly dataset: string; readonly study: string };

const jsonSchema = z.record(z.string(), z.unknown());

async function amendJson(path: string, change: (stored: z.infer<typeof jsonSchema>) => object): Promise<void> {
  const changed = change(jsonSchema.parse(JSON.parse(await readFile(path, 'utf8'))));
  await writeFileAtomically(path, `${JSON.stringify(changed, null, 2)}\n`);
}

/**
 * Returns the number of rows that a test run used. No permission can make up for a refusal here, so call this before asking for one.
 * @throws Failure not-permitted if any of those rows may no longer be used.
 */
export async function expectSameRows(data: HospitalData, { folder, dataset }: Omit<KeptRun, 'study'>): Promise<number> {
  const { datasets } = data;
  const card = findDataset(data, dataset);
  const run = expectDefined(readLineage(folder)[0].run, 'run');
  const [rows, skipped] = [datasets.rowsUsedBy(run, card.dataset), await skippedRows(data, run, card)];
  const lost = [...(await datasets.excludedRows(card))].filter((row) => skipped?.has(row) !== true);
  if (rows !== null && skipped !== null && lost.length === 0) return rows;
  const [marks, gate] = [[...(await datasets.marks.of(card))], datasets.consent.gateOf(card.dataset)];
  const isWithdrawn = lost.some((row) => marks[row] && !gate.permits(marks[row]));
  throw failureFor('not-permitted', isWithdrawn ? 'keepWithdrawn' : 'keepChanged', { title: card.title });
}

/**
 * Assigns a finished test run to a study in the audit log, the dataset's list of uses, and the run's options, plan and provenance record. The run
 * still counts as a test run until the caller removes the app's mark (`isMarkedAsTestRun`), so this can be repeated after a crash.
 * @throws Failure not-permitted, disk-full, no-permission.
 */
export async function keepTestRun(data: HospitalData, kept: KeptRun, nowMs: () => number): Promise<void> {
  const { folder, study } = kept;
  const { vault, log } = data;
  const opened = await datasetAccess(data, nowMs)({ dataset: kept.dataset, study, kind: 'train' });
  const { card, permission } = opened;
  const { dataset, version } = card;
  const [own, ...parents] = readLineage(folder);
  const run = expectDefined(own.run, 'run');
  const rows = await expectSameRows(data, kept);
  if (own.privacy === null && (await opened.hasBudget()))
    throw failureFor('not-permitted', 'keepNotPrivate', { title: card.title });
  await log.append({
    action: 'trial.kept',
    role: 'steward',
    outcome: 'done',
    study,
    object: { kind: 'run', id: run },
    ids: { dataset, consent: permission.consent },
    counts: { version, rows },
    hashes: { content: card.contentSha256 },
  });
  vault.database.run('update dataset_use set study = ? where run = ?', [study, run]);
  const amend = async (): Promise<void> => {
    await amendJson(join(folder, 'options.json'), (options) => ({ ...options, study }));
    await amendJson(join(folder, 'plan.json'), (plan) => {
      const planned = jsonSchema.parse(plan['data']);
      return { ...plan, data: { ...planned, fields: { ...jsonSchema.parse(planned['fields']), study } } };
    });
    const adapter = join(folder, 'adapter');
    const { provenance } = adapterFacts(adapter, [{ ...own, isTestRun: false }, ...parents]);
    await amendJson(join(adapter, 'cloister.json'), (sidecar) => ({ ...sidecar, provenance }));
  };
  await whileDoing('saving the model', amend(), 'try again');
}
