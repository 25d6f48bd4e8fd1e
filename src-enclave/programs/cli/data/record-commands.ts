// Implements `cloister record`, which adds, lists, shows and exports studies, approvals, agreements and permissions as JSON.

import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { asFailure, Failure, hasCode } from '../../../common/base/failure.ts';
import { typedText } from '../../../data/readers/typed-text.ts';
import type { GovernanceRecord } from '../../../common/schemas/datasets/records.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { toFhirR5 } from '../../../data/registry/export/fhir-r5.ts';
import { toIso27560 } from '../../../data/registry/export/iso-27560.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { requiredText, optionalText, readGivenOrInput } from '../read-flags.ts';
import { withHospital } from '../open-hospital.ts';
import { describeUndecided } from './withdrawal-messages.ts';

type RecordAction = 'add' | 'list' | 'show' | 'export';

const kinds = ['study', 'approval', 'agreement', 'consent'] as const;

/** @throws Failure record-invalid, record-missing, option-invalid, or any failure from opening the store. */
export async function runRecordCommand(action: RecordAction, id: string, asked: Invocation): Promise<void> {
  const { given, context, print } = asked;
  const body = action === 'add' ? await readJson(requiredText(given, 'from')) : null;
  await withHospital(asked, { mayCreate: action === 'add' }, async (data) => {
    switch (action) {
      case 'add': {
        const { record, warnings, leftOut } = await addRecord(data, body, context.nowMs());
        print({ record, warnings, ...(leftOut && { leftOut }) }, [
          `Added ${record.kind} ${record.id}.`,
          ...describeUndecided(leftOut),
          ...warnings.map(
            ({ approval, study }) => `note: Approval ${approval} expires before the project ${study} ends.`,
          ),
        ]);
        break;
      }
      case 'list': {
        const found = kinds.flatMap((kind): readonly GovernanceRecord[] => data.records.list(kind));
        print(
          { records: found },
          found.length === 0 ? 'No records yet. To add one, run: cloister record add --from FILE' : found.map(describe),
        );
        break;
      }
      case 'show': {
        const record = expectRecord(data, id);
        print({ record }, JSON.stringify(record, null, 2).split('\n'));
        break;
      }
      case 'export': {
        const text = `${JSON.stringify(exported(data, expectRecord(data, id), given), null, 2)}\n`;
        await writeOut(optionalText(given, 'out'), text, context);
        break;
      }
    }
  });
}

function expectRecord({ records }: HospitalData, id: string): GovernanceRecord {
  const record = records.find(id);
  if (record === null)
    throw new Failure('record-missing', `There is no record ${id} on this computer. See cloister record list.`);
  return record;
}

function exported({ records, datasets }: HospitalData, record: GovernanceRecord, given: GivenFlags): object {
  if (given['fhir'] === true) return toFhirR5(record);
  if (given['iso27560'] !== true) return record;
  if (record.kind !== 'consent') throw new Failure('option-invalid', '--iso27560 applies only to permission records.');
  return toIso27560({
    consent: record,
    study: records.get(record.study, 'study'),
    approval: record.approval === null ? null : records.get(record.approval, 'approval'),
    card: datasets.version(record.dataset, record.version).card,
  });
}

function describe(record: GovernanceRecord): string {
  switch (record.kind) {
    case 'study':
      return `study      ${record.id}  ${record.title}  ${record.startsOn} to ${record.endsOn}`;
    case 'approval':
      return `approval   ${record.id}  ${record.number}  until ${record.validUntil}`;
    case 'agreement':
      return `agreement  ${record.id}  ${record.title}  until ${record.validUntil}`;
    case 'consent': {
      const state = record.withdrawnAtMs === null ? `until ${record.validUntil}` : 'withdrawn';
      return `permission ${record.id}  ${record.dataset} version ${record.version} in ${record.study}  ${state}`;
    }
  }
}

/** Parses JSON from a file, or from standard input if the path is `-`. @throws Failure option-invalid. */
export async function readJson(path: string): Promise<unknown> {
  const text = await typedText(await readGivenOrInput(path));
  try {
    return JSON.parse(text);
  } catch {
    throw new Failure('option-invalid', `${path === '-' ? 'Standard input' : path} is not valid JSON.`);
  }
}

/** Checks that an output file does not exist yet. Call it before an action that cannot be undone. @throws Failure run-exists. */
export function expectNewFile(path: string | null): void {
  if (path !== null && existsSync(path))
    throw new Failure('run-exists', `${path} already exists. Choose another file name.`);
}

/** Writes text to a new file, or to standard output if `path` is null. */
export async function writeOut(
  path: string | null,
  text: string,
  { stdout }: Pick<CliContext, 'stdout'>,
): Promise<void> {
  if (path === null) {
    stdout.write(text);
    return;
  }
  await writeFile(path, text, { flag: 'wx', mode: 0o600 }).catch((error: unknown) => {
    if (hasCode(error, 'EEXIST')) throw new Failure('run-exists', `${path} already exists. Choose another file name.`);
    throw asFailure(error, `writing ${path}`, 'try again');
  });
}
