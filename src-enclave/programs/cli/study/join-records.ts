// Supports `cloister join --dataset`. It finds the project that matches the invitation. If the dataset has no permission for these terms, a
// data steward signs one, and the project and its ethics approval are recorded if they are new.

import { Failure } from '../../../common/base/failure.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { prompts } from '../../../common/i18n/en/prompts.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { needsTwoSignatures, studyOfTerms, type Joining } from '../../../common/schemas/datasets/joining.ts';
import { isForTerms, type StudyEntry } from '../../../common/schemas/datasets/records.ts';
import type { Signing } from '../../../common/schemas/datasets/signing.ts';
import { coversUses } from '../../../common/schemas/datasets/stated-uses.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { findDataset } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { permissionFor, requirePermission } from '../../../data/registry/permission.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { terminalPrompter, type Prompter } from '../prompter.ts';
import { optionalText } from '../read-flags.ts';
import { describePermission, recordsIn, recordsOfSigning, signingOfFlags } from '../data/signing-flags.ts';
import { askSigning } from '../data/signing-prompts.ts';
import { sayConsent } from '../../../common/i18n/consent-share-messages.ts';
import { consentShareOf } from '../../../common/schemas/datasets/consent-share.ts';
import { consentCounts } from '../../../data/registry/consent/consent-counts.ts';
import { describeUndecided } from '../data/withdrawal-messages.ts';

/** Returns the project that `--study` names. @throws Failure record-missing, or not-permitted if the terms state another use. */
export function namedProject(data: HospitalData, terms: Joining['terms'], given: GivenFlags): StudyEntry | undefined {
  const id = optionalText(given, 'study');
  const project = id === null ? undefined : data.records.get(id, 'study');
  if (project === undefined || coversUses(project.uses, terms.uses)) return project;
  throw new Failure(
    'not-permitted',
    `The study’s terms state a commercial use, or a kind of research, that the project ${project.id} does not. Remove --study to record the study as a project of its own.`,
  );
}

/**
 * Users rerun `join --sign` after a stop, and doing so must not renew a permission that was withdrawn or has ended. Only a named ethics
 * approval renews one that has ended.
 */
function expectRenewable(
  data: HospitalData,
  card: DatasetCard,
  project: StudyEntry,
  termsHash: string,
  asked: Invocation,
): void {
  const own = data.records.consentsOf(card.dataset).filter(({ study }) => study === project.id);
  if (own.some((one) => one.withdrawnAtMs !== null && isForTerms(one, project, termsHash)))
    throw new Failure(
      'not-permitted',
      `The permission for these terms was withdrawn, and --sign cannot renew it. A data steward can add a new permission in the app, or with cloister record add, using the termsHash ${termsHash}.`,
    );
  const question = { dataset: card.dataset, version: card.version, study: project.id, atMs: asked.context.nowMs() };
  const found = permissionFor(question, data);
  const reason = found.kind === 'refused' ? found.reason : null;
  const isFirst = reason === 'consent-missing';
  const isRenewed = reason === 'approval-expired' && 'reference' in asked.given;
  if (!isFirst && !isRenewed) requirePermission(question, data);
}

async function askSignatures(joining: Joining, form: Signing, prompter: Prompter): Promise<Signing> {
  const statement = `Type your name to permit the use of ${joining.card.dataset} under these terms`;
  const name = form.name || (await prompter.input(statement));
  const isSecondNeeded = form.secondName === '' && needsTwoSignatures(joining, studyOfTerms(joining));
  return { ...form, name, secondName: isSecondNeeded ? await prompter.input(prompts.secondSteward) : form.secondName };
}

/** @returns The id of the project. @throws Failure not-permitted, option-invalid, record-missing, record-invalid. */
export async function studyToJoin(
  data: HospitalData,
  dataset: string,
  { invitation: { terms, hospital }, termsHash }: CheckedInvitation,
  asked: Invocation,
  prompter: Prompter | null = terminalPrompter(asked),
): Promise<string> {
  const { given, context, say, tell } = asked;
  const [card, atMs] = [findDataset(data, dataset), context.nowMs()];
  const project = namedProject(data, terms, given);
  const joining = { terms, termsHash, project, card, records: recordsIn(data), atMs };
  const known = studyOfTerms(joining);
  if (known !== null) {
    const question = { dataset: card.dataset, version: card.version, study: known.id, atMs, termsHash };
    const permission = permissionFor(question, data);
    if (permission.kind === 'permitted') {
      const reference = optionalText(given, 'reference')?.trim();
      const recorded = permission.approval && data.records.get(permission.approval, 'approval').number;
      const message = `--reference is ignored, because these terms are already permitted ${describePermission(data, permission.consent)}.`;
      if (reference !== undefined && reference !== recorded) tell({ kind: 'warning', message }, `warning: ${message}`);
      return known.id;
    }
    // Without a signature, opening the dataset says why its permission does not cover these terms.
    if (
      prompter === null &&
      !('sign' in given) &&
      data.records.consentsOf(card.dataset).some(({ study }) => study === known.id)
    )
      return known.id;
    expectRenewable(data, card, known, termsHash, asked);
  }
  if (card.task !== terms.recipe.task)
    throw new Failure(
      'option-invalid',
      `The dataset ${card.dataset} is for the task ${card.task}, but the study is for ${terms.recipe.task}. No permission was recorded.`,
    );
  let form = signingOfFlags(joining, given, hospitalNameIn(terms, hospital));
  if (prompter !== null) form = await askSignatures(joining, await askSigning(joining, form, prompter), prompter);
  for (const record of recordsOfSigning(joining, form)) {
    say(describeUndecided((await addRecord(data, record, atMs)).leftOut));
    if (record.kind !== 'consent') continue;
    say(`Signed a permission for these terms ${describePermission(data, record.id)}.`);
    return record.study;
  }
  throw new TypeError('the records to join end with a permission');
}

/** Says how many of a dataset's patients have consented. It reads no text, so it may precede the approval of the terms. */
export async function describeConsent(data: HospitalData, dataset: string): Promise<string> {
  return `${sayConsent(consentShareOf(await consentCounts(data, findDataset(data, dataset))), 'en')} in ${dataset}.`;
}
