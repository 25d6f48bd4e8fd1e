// As true-sentences.ts, of the other pages: what left, stored data, a withdrawal, and the page for colleagues.

import { describeDisclosures } from '../../../src-enclave/common/schemas/study/disclosures.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import type {
  AppInfo,
  DatasetEntry,
  Egress,
  PrivacyAccount,
  RunRecord,
  SignedCertificate,
  StudyEgress,
  StudyView,
  WithdrawalEffect,
} from '../../../src-main/contract/index.ts';
import { bytes, count, moment } from './true-sentences.ts';
import { sampleFiles } from './labels-double.ts';

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const dayOf = (ms: number): string => moment(ms).replace(/,.*/, '');
const secondOf = (ms: number): string => new Date(ms).toTimeString().slice(0, 8);
const hashOf = (hash: string): string => `${hash.slice(0, 4)} ${hash.slice(4, 8)} … ${hash.slice(-4)}`;
const several = (number: number, one: string, more = `${one}s`): string =>
  `${count(number)} ${number === 1 ? one : more}`;
const longDayOf = (ms: number): string =>
  `${new Date(ms).getDate()} ${new Date(ms).toLocaleString('en-US', { month: 'long' })} ${new Date(ms).getFullYear()}`;

/** What stands outside the gate, over all starts, and the traffic since this one. */
export function sentencesOfTraffic(
  { sinceLaunch, earlier, lastAtMs, destinations }: Egress,
  { startedAtMs }: Pick<AppInfo, 'startedAtMs'>,
  studies: readonly StudyEgress[],
): readonly string[] {
  const ofStudies = sinceLaunch.filter(({ kind }) => kind !== 'hub' && kind !== 'updates');
  const sealed = (earlier?.bytesOut ?? 0) + sumOf(ofStudies.map(({ bytesOut }) => bytesOut));
  const [out, into] = [
    sumOf(sinceLaunch.map(({ bytesOut }) => bytesOut)),
    sumOf(sinceLaunch.map(({ bytesIn }) => bytesIn)),
  ];
  const hasStates = (earlier?.activations ?? 0) > 0;
  return [
    sealed > 0
      ? hasStates
        ? `Encrypted hidden states of texts sent · ${bytes(sealed)} in total`
        : `No rows sent · ${bytes(sealed)} total traffic out`
      : out + into > 0
        ? `No rows sent · ${bytes(out)} of requests, ${bytes(into)} received from ${destinations.at(-1)}`
        : 'Nothing sent · 0 bytes in total',
    `Since Cloister started on ${moment(startedAtMs)}`,
    ...[
      ...sinceLaunch,
      { connections: sumOf(sinceLaunch.map(({ connections }) => connections)), bytesOut: out, bytesIn: into },
    ].flatMap(({ connections, bytesOut, bytesIn }) => [count(connections), bytes(bytesOut), bytes(bytesIn)]),
    ...(lastAtMs === null ? [] : [`${dayOf(lastAtMs)}, ${secondOf(lastAtMs)}`]),
    ...studies.flatMap(({ study, firstAt, lastAt, sent, relayTotal }) => [
      `${study} ${dayOf(Date.parse(firstAt))} to ${dayOf(Date.parse(lastAt))}`,
      ...Object.values(sent).map(bytes),
      bytes(sumOf(Object.values(sent))),
      `differ: the relay forwarded ${count(relayTotal)} bytes. Inform your IT department, and keep the audit log.`,
    ]),
  ];
}

/** Of a dataset of this hospital, in the list and on its page. */
export function sentencesOfDataset(
  { card, withdrawn, rowsLeft, uses, permissions, versions }: DatasetEntry,
  account: PrivacyAccount,
): readonly string[] {
  const { title, version, columns, source, leftOut, identifiers, statistics, signatures } = card;
  const { sample } = identifiers;
  const kept = columns.filter(({ use }) => use !== 'leave-out').length;
  const epsilon = String(Number(account.epsilon.toFixed(2)));
  return [
    title,
    `version ${version}`,
    `version ${version} · Consent: not recorded for each patient`,
    count(sumOf(Object.values(rowsLeft))),
    ...Object.values(rowsLeft).map(count),
    `${several(withdrawn, 'patient')}, excluded from all runs since withdrawal`,
    ...permissions.map(({ permission }) =>
      permission.kind === 'permitted'
        ? `Verified: May be used until ${dayOf(permission.untilMs - 1)}`
        : `Failed: Ethics approval ${permission.record} expired on ${dayOf((permission.untilMs ?? 0) - 1)}.`,
    ),
    `${source.fileName}, ${count(source.rows)} rows read, ${source.rowErrors} unreadable`,
    `${kept} of ${columns.length}: letter_text (Input text), discharge_group (Label or response), hospital_no (Patient ID), and discharge_date (Date (year only))`,
    `${leftOut.withoutText + leftOut.withoutLabel} with no text or label, ${leftOut.identifiers} with identifiers, ${leftOut.duplicates} duplicates, ${leftOut.outsideWindow} outside the year, length or language limits`,
    `${count(identifiers.findings)} identifiers found by version ${identifiers.version} of the check. ${sample?.read} redacted texts were reviewed. ${sample?.textsLeft} had missed identifiers, which were then redacted in ${sample?.maskedAgain} places.`,
    signatures.map(({ name, atMs }) => `${name}, ${moment(atMs)}`).join(' · '),
    bytes(card.contentBytes),
    ...sampleFiles.flatMap(({ atMs, added, changed }) => [moment(atMs), count(added), count(changed)]),
    hashOf(card.contentSha256),
    ...statistics.labels.map(({ rows }) => (rows === null ? 'fewer than 10' : count(rows))),
    `ε ${epsilon} of ${account.budget}`,
    `Differential privacy limits what models reveal about one patient. At ε = ${epsilon}, an attacker who has all these models and all other records can correctly guess whether a patient is in this dataset at most about ${Math.ceil(100 * account.rightGuesses)} times in 100 (chance: 50). Without patient IDs, this limit applies to each row instead.`,
    `${several(account.withoutNoise, 'run')} used this dataset without differential privacy. Its model may reveal information about individual patients.`,
    ...uses.flatMap(({ run, version: used, firstRound, lastRound, models, rowsUsed }) => [
      run,
      String(used),
      `${firstRound}–${lastRound}`,
      count(rowsUsed ?? 0),
      ...models.map(({ sha256 }) => hashOf(sha256)),
    ]),
    ...versions.flatMap(({ version: one, createdAtMs, rows }) => [String(one), moment(createdAtMs), count(rows ?? 0)]),
  ];
}

/** How many rows the bar names that are inside. */
export function sentencesOfInside(registered: readonly DatasetEntry[]): readonly string[] {
  const rows = sumOf(registered.flatMap(({ rowsLeft }) => Object.values(rowsLeft)));
  return [`${several(registered.length, 'dataset')}, ${count(rows)} rows · isolated process idle`];
}

/** Before it is done, and what its certificate says. @param runName Of the run that had used the rows. */
export function sentencesOfWithdrawal(
  { people, rows, notUndone }: WithdrawalEffect,
  { certificate }: SignedCertificate,
  runName: string,
): readonly string[] {
  const used = notUndone.map(({ firstRound, lastRound }) => [firstRound ?? 0, lastRound ?? 0] as const);
  const rounds = sumOf(used.map(([first, last]) => last - first + 1));
  const named = used.map(([first, last]) => `${runName}: rounds ${first} to ${last}`).join('; ');
  return [
    `All runs will exclude ${several(rows, 'row')} from ${several(people ?? 0, 'patient')}.`,
    `The models from ${rounds} rounds were already trained on these rows. Cloister cannot undo this. ${named}.`,
    '(GDPR Art. 7(3)). The certificate states what was and was not undone. It gives counts and never identifies patients.',
    certificate.id,
    String(certificate.rows),
    moment(certificate.atMs),
    `Withdrawal completed at ${secondOf(certificate.atMs)}. Excluded from now on: ${several(certificate.rows, 'row')}. Certificate ${certificate.id} is signed with this computer’s key.`,
  ];
}

/** What the page for colleagues of a study says beside the result and the mistakes. */
export function sentencesOfStudyPage(
  { terms, agreement, progress }: StudyView,
  { relayTotal }: StudyEgress,
  { finishedAtMs, nowMs, version }: { readonly finishedAtMs: number; readonly nowMs: number; readonly version: string },
): readonly string[] {
  if (agreement === null) throw new TypeError('nobody has agreed to the study');
  const { recipe, model } = terms;
  return [
    `Training finished on ${longDayOf(finishedAtMs)}. Generated on ${longDayOf(nowMs)} by Cloister ${version} from the training logs.`,
    `${progress.rounds.at(-1)?.hospitals} hospitals completed ${progress.rounds.length} of ${terms.recipe.federation.rounds} rounds of federated training.`,
    `Rounds that used this hospital’s data: ${progress.rounds.length}; epochs: ${progress.rounds.length * recipe.epochs}.`,
    `${agreement.fileName}: ${count(agreement.trainRows)} rows in the training set and ${count(agreement.testRows)} in the test set. The test set was not used for training.`,
    `${bytes(relayTotal)} left this computer, encrypted for the study’s server. No rows were sent. The approved terms allow only the following:`,
    ...describeDisclosures(terms, { hasNoise: false }).map(
      ({ says }) => `${renderMessage(says).replace(/^./, (first) => first.toUpperCase())}.`,
    ),
    `${model.name} ${model.sha256}`,
    `LoRA rank ${recipe.rank}; the base model is unchanged`,
    `${recipe.maxTokens} tokens; longer texts are truncated`,
    `seed ${recipe.seed}`,
    `Cloister ${version}`,
  ];
}

/** What the page for colleagues says beside the result and the mistakes. */
export function sentencesOfPage(
  { summary, plan }: RunRecord,
  { certificate }: SignedCertificate,
  { nowMs, version }: { readonly nowMs: number; readonly version: string },
): readonly string[] {
  if (plan === null) throw new TypeError('a run without a plan has no page');
  const { data, adapter, model, recipe } = plan;
  const [used] = certificate.notUndone;
  return [
    `Training finished on ${longDayOf(summary.finishedAtMs ?? 0)}. Generated on ${longDayOf(nowMs)} by Cloister ${version} from the training logs.`,
    `${summary.hospitals} virtual hospitals completed ${summary.roundsDone} of ${summary.rounds} rounds of federated training.`,
    `${data.name}: ${count(data.train)} rows in the training set, ${count(data.validation)} in the validation set and ${count(data.test)} in the test set. The test set was not used for training.`,
    `${(certificate.people ?? certificate.rows) < 5 ? 'Rows of fewer than 5 patients' : several(certificate.rows, 'row')} withdrawn on ${longDayOf(certificate.atMs)} (certificate ${certificate.id}). The rows were used in rounds ${used?.firstRound} to ${used?.lastRound}. The withdrawal does not undo that training.`,
    `${model.name} ${model.sha256}`,
    `LoRA rank ${recipe.rank}, ${count(adapter.trainableParameters)} trained parameters; the base model is unchanged`,
    'Data, SHA-256',
    data.sha256,
    `${recipe.maxTokens} tokens; longer texts are truncated`,
    `seed ${recipe.seed}`,
    `Cloister ${version}`,
  ];
}
