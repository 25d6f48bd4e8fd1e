// Supports `cloister join --dataset`. It finds the study record that matches the invitation and, with `--sign`, carries an existing permission
// over to the invitation's terms.

import { Failure } from '../../../common/base/failure.ts';
import {
  consentsForTerms,
  earlierConsent,
  needsTwoSignatures,
  recordsToJoin,
  studyOfTerms,
} from '../../../common/schemas/datasets/joining.ts';
import type { Joining } from '../../../common/schemas/datasets/joining.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { findDataset } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { permissionFor, requirePermission } from '../../../data/registry/permission.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { sayConsent } from '../../../common/i18n/consent-share-messages.ts';
import { consentShareOf } from '../../../common/schemas/datasets/consent-share.ts';
import { consentCounts } from '../../../data/registry/consent/consent-counts.ts';
import { describeUndecided } from '../data/withdrawal-messages.ts';

const kinds = ['study', 'approval', 'agreement', 'consent'] as const;

/** @returns The id of the study record. @throws Failure not-permitted, record-missing, record-invalid. */
export async function studyToJoin(
  data: HospitalData,
  dataset: string,
  invited: Pick<Joining, 'terms' | 'termsHash'>,
  { given, context, say }: Invocation,
): Promise<string> {
  const records = kinds.flatMap((kind): Joining['records'] => data.records.list(kind));
  const [card, atMs] = [findDataset(data, dataset), context.nowMs()];
  const joining = { ...invited, card, records, atMs };
  const id = optionalText(given, 'study') ?? studyOfTerms(joining)?.id;
  if (id === undefined)
    throw new Failure(
      'not-permitted',
      `No project has the title “${invited.terms.title}”. Select one with --study (see cloister record list), or add the project, its approval and a permission with cloister record add.`,
    );
  const names = [optionalText(given, 'sign'), optionalText(given, 'secondSign')].filter((name) => name !== null);
  const question = { dataset: card.dataset, version: card.version, study: id, atMs };
  if (names.length === 0 || permissionFor({ ...question, termsHash: invited.termsHash }, data).kind === 'permitted')
    return id;
  const permitted = requirePermission(question, data);
  const approval = permitted.approval === null ? null : data.records.get(permitted.approval, 'approval');
  const study = data.records.get(id, 'study');
  // Users rerun `join --sign` after a stop, and doing so must not renew a permission that was withdrawn.
  if (consentsForTerms(joining, study).some(({ withdrawnAtMs }) => withdrawnAtMs !== null))
    throw new Failure(
      'not-permitted',
      `The permission for these terms was withdrawn, and --sign cannot renew it. A data steward can add a new permission with cloister record add, using the termsHash ${invited.termsHash}.`,
    );
  if (needsTwoSignatures(joining, study) && names.length < 2)
    throw new Failure('not-permitted', `${card.dataset} requires two signatures. Pass --sign and --second-sign.`);
  const earlier = earlierConsent(joining, study);
  if (earlier === null) throw new TypeError('a dataset that is permitted has a permission');
  for (const record of recordsToJoin(joining, { ...earlier, study, uses: study.uses, approval, names }))
    for (const line of describeUndecided((await addRecord(data, record, atMs)).leftOut)) say(line);
  const basis = approval ? `under ethics approval ${approval.number}` : 'for public data';
  say(`Signed a permission for these terms ${basis} of the project ${study.title}.`);
  return id;
}

/** Says how many of a dataset's patients have consented. It reads no text, so it may precede the approval of the terms. */
export async function describeConsent(data: HospitalData, dataset: string): Promise<string> {
  return `${sayConsent(consentShareOf(await consentCounts(data, findDataset(data, dataset))), 'en')} in ${dataset}.`;
}
