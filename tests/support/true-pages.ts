// As true-sentences.ts, of the other pages: what left, stored data, a withdrawal, and the page for colleagues.

import { describeDisclosures } from '../../src-enclave/protocol/study/disclosures.ts';
import { inWords } from '../../src-enclave/protocol/words/sentence.ts';
import type {
  AppInfo,
  Dataset,
  DatasetEntry,
  Egress,
  PrivacyAccount,
  RunRecord,
  SignedCertificate,
  StudyEgress,
  StudyView,
  WithdrawalEffect,
} from '../../src-main/contract/index.ts';
import { bytes, count, moment } from './true-sentences.ts';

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
      ? `${hasStates ? 'Hidden states of texts sent, sealed' : 'No rows sent'} · ${bytes(sealed)}${hasStates ? '' : ' out'} in all`
      : out + into > 0
        ? `No data sent · ${bytes(out)} of requests, ${bytes(into)} received from ${destinations.at(-1)}`
        : 'Nothing sent · 0 bytes in all',
    hasStates
      ? '0 bytes of rows, but hidden states of texts: whoever opens them can recover nearly every word.'
      : '0 bytes of rows. There is no message type that can carry them.',
    `Since this program was started, ${moment(startedAtMs)}`,
    ...[
      ...sinceLaunch,
      { connections: sumOf(sinceLaunch.map(({ connections }) => connections)), bytesOut: out, bytesIn: into },
    ].flatMap(({ connections, bytesOut, bytesIn }) => [count(connections), bytes(bytesOut), bytes(bytesIn)]),
    ...(lastAtMs === null ? [] : [`${dayOf(lastAtMs)}, ${secondOf(lastAtMs)}`]),
    ...studies.flatMap(({ study, firstAt, lastAt, sent, relayTotal }) => [
      `${study} ${dayOf(Date.parse(firstAt))} to ${dayOf(Date.parse(lastAt))}`,
      ...Object.values(sent).map(bytes),
      bytes(sumOf(Object.values(sent))),
      `differ: ${count(relayTotal)} bytes were handed on. Tell your IT department, and keep the audit log.`,
    ]),
  ];
}

/** Of the data that comes with the program. */
export function sentencesOfSample(sample: Dataset, runs: readonly RunRecord[]): readonly string[] {
  const { train, validation, test, columns, columnsUsed, sizeBytes, licence, origin, sha256 } = sample;
  const used = `${columnsUsed.length} of ${columns.length}`;
  return [
    count(train + validation + test),
    bytes(sizeBytes),
    `${count(sizeBytes)} bytes`,
    used,
    `${used}: ${new Intl.ListFormat('en').format(columnsUsed)}`,
    `${train} to train, ${validation} held out, ${test} to test`,
    several(runs.length, 'run'),
    licence ?? '',
    origin ?? '',
    hashOf(sha256),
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
  const learned = columns.filter(({ use }) => use === 'text' || use === 'answer').length;
  const keptFindings = identifiers.classes.filter(({ decision }) => decision === 'keep');
  const epsilon = String(Number(account.epsilon.toPrecision(2)));
  return [
    title,
    `version ${version}`,
    `${title} version ${version}`,
    count(sumOf(Object.values(rowsLeft))),
    ...Object.values(rowsLeft).map(count),
    `${learned} of ${columns.length}`,
    `${count(identifiers.findings)} found, ${count(sumOf(keptFindings.map(({ findings }) => findings)))} kept`,
    several(withdrawn, 'person', 'people'),
    `${several(withdrawn, 'person', 'people')}, whose rows no run has used since`,
    several(uses.length, 'run'),
    ...permissions.map(({ permission }) =>
      permission.kind === 'permitted'
        ? `Proved: May be used until ${dayOf(permission.untilMs - 1)}`
        : `Failed: Approval ${permission.record} expired on ${dayOf((permission.untilMs ?? 0) - 1)}.`,
    ),
    `${source.fileName}, ${count(source.rows)} rows, ${source.rowErrors} not readable`,
    `${kept} of ${columns.length}: letter_text (Text to learn from), discharge_group (Answer to predict), hospital_no (Person key), and discharge_date (Date, keep year only)`,
    `${leftOut.withoutText + leftOut.withoutLabel} without text or answer, ${leftOut.identifiers} for identifiers, ${leftOut.duplicates} repeated, ${leftOut.outsideWindow} outside the window`,
    `${count(identifiers.findings)} findings, with version ${identifiers.version} of the check. ${sample?.read} masked texts were read: something was left in ${sample?.textsLeft}, and masked ${sample?.maskedAgain} times.`,
    signatures.map(({ name, atMs }) => `${name}, ${moment(atMs)}`).join(' · '),
    bytes(card.contentBytes),
    hashOf(card.contentSha256),
    ...statistics.labels.map(({ rows }) => (rows === null ? 'fewer than 10' : count(rows))),
    `ε ${epsilon} of ${account.budget}`,
    `Somebody who sees all these models, and knows all other records, can tell whether a given person is in this data about ${Math.ceil(100 * account.rightGuesses)} times in 100. A coin is right 50 times (ε ${epsilon}). Where the data does not say whose a row is, that holds for a row.`,
    `${several(account.withoutNoise, 'run')} learned from it without noise. Nothing bounds what its model tells.`,
    ...uses.flatMap(({ run, version: used, firstRound, lastRound, models, rowsUsed }) => [
      run,
      String(used),
      `${firstRound}–${lastRound}`,
      count(rowsUsed ?? 0),
      ...models.map(({ sha256 }) => hashOf(sha256)),
    ]),
    ...versions.flatMap(({ version: one, createdAtMs, rows }) => [String(one), moment(createdAtMs), count(rows)]),
  ];
}

/** How many rows the bar names that are inside. */
export function sentencesOfInside(registered: readonly DatasetEntry[]): readonly string[] {
  const rows = sumOf(registered.flatMap(({ rowsLeft }) => Object.values(rowsLeft)));
  return [`${several(registered.length, 'dataset')}, ${count(rows)} rows · process idle`];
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
    `Every run leaves out ${several(rows, 'row')} of ${several(people ?? 0, 'person', 'people')}.`,
    `The adapters of ${rounds} rounds have already learned from them. This cannot be undone by us. ${named}.`,
    '(GDPR Art. 7(3)). The certificate says what was and was not undone, and how many, never who.',
    certificate.id,
    String(certificate.rows),
    moment(certificate.atMs),
    `Done at ${secondOf(certificate.atMs)}. Left out from now on: ${several(certificate.rows, 'row')}. Certificate ${certificate.id} is signed by the key of this computer.`,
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
    `Trained until ${longDayOf(finishedAtMs)}. Page made on ${longDayOf(nowMs)} with Cloister ${version}, from what it wrote down.`,
    `${progress.rounds.at(-1)?.hospitals} hospitals trained together in ${progress.rounds.length} of ${terms.rounds} rounds.`,
    `Rounds that learned from this hospital’s rows: ${progress.rounds.length}; passes over them: ${progress.rounds.length * recipe.epochs}.`,
    `${agreement.fileName}: ${count(agreement.trainRows)} rows to learn from, ${count(agreement.testRows)} to test with, which it never learned from.`,
    `${bytes(relayTotal)} left this computer, encrypted for the study’s server. No rows were sent. The approved terms allow only the following:`,
    ...describeDisclosures(terms, { hasNoise: false }).map(
      ({ says }) => `${inWords(says).replace(/^./, (first) => first.toUpperCase())}.`,
    ),
    `${model.name} ${model.sha256}`,
    `LoRA rank ${recipe.rank}; the base model stayed as it was`,
    `${recipe.maxTokens} tokens; longer ones lose their end`,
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
  const { data, adapter, model, seed } = plan;
  const [used] = certificate.notUndone;
  return [
    `Trained until ${longDayOf(summary.finishedAtMs ?? 0)}. Page made on ${longDayOf(nowMs)} with Cloister ${version}, from what it wrote down.`,
    `${summary.hospitals} virtual hospitals trained together in ${summary.roundsDone} of ${summary.rounds} rounds.`,
    `${data.name}: ${count(data.train)} rows to learn from, ${count(data.validation)} to follow the training, ${count(data.test)} to test with, which it never learned from.`,
    `${several(certificate.rows, 'row')} on ${longDayOf(certificate.atMs)} (certificate ${certificate.id}). Rounds ${used?.firstRound} to ${used?.lastRound} had used them; what they learned stays learned.`,
    `${model.name} ${model.sha256}`,
    `LoRA rank ${adapter.rank}, ${count(adapter.trainableParameters)} numbers; the base model stayed as it was`,
    'Data, SHA-256',
    data.sha256,
    `${data.maxTokens} tokens; longer ones lose their end`,
    `seed ${seed}`,
    `Cloister ${version}`,
  ];
}
