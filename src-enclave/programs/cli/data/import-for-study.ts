// Imports the file of `cloister join --data` with the task and the project of an invitation. It reads rows, so it never runs in the relay.

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { sha256Hex } from '../../../common/base/digest.ts';
import { Failure } from '../../../common/base/failure.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { outlineOfCard } from '../../../common/schemas/datasets/signing.ts';
import { columnsOfForm, likelyLabelColumn } from '../../../common/schemas/datasets/study-columns.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { specOf } from '../../../common/schemas/tasks/index.ts';
import { sha256OfSource } from '../../../data/readers/source-digest.ts';
import { rowsOf } from '../../../data/registry/card-facts.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { runFolders } from '../../../data/registry/run-traces.ts';
import { formatCount } from '../../../reports/format.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import { systemKeystore } from '../../../security/storage/keystore.ts';
import { vaultStatus } from '../../../security/storage/vault.ts';
import { minPassphraseLength } from '../../../security/storage/wrapped-key.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { passphraseOf, withHospital } from '../open-hospital.ts';
import { type Prompter, rememberingSecret } from '../prompter.ts';
import { optionalText, requiredText } from '../read-flags.ts';
import { readingFlagNames } from '../study/join-import-flags.ts';
import { namedProject, studyToJoin } from '../study/join-records.ts';
import { joinFlags } from '../study/join-table-flags.ts';
import { answerImport } from './import-answering.ts';
import { datasetOfFlags, sourceOfFlags, withColumns } from './import-flags.ts';
import { describeSource } from './import-messages.ts';
import { openImportSession } from './import-session.ts';
import { describeMissingFlags, describePermission, missingSigningFlags, signingOfFlags } from './signing-flags.ts';
import { describeWithdrawal } from './withdrawal-messages.ts';

const pathFlagNames: ReadonlySet<string> = new Set(['data', 'labelTable', 'split', 'optOutList', 'keepList']);

/** Covers everything on the command line that decides which rows are stored. A file counts by its content, so it may be moved. */
async function fingerprintOf(given: GivenFlags, termsHash: string): Promise<string> {
  const parts: unknown[] = [termsHash];
  for (const name of readingFlagNames.filter((one) => one in given).toSorted()) {
    const path = pathFlagNames.has(name) ? optionalText(given, name) : null;
    const isFile = path !== null && (name === 'data' || existsSync(path));
    parts.push([name, isFile ? await sha256OfSource(resolve(path)) : given[name]]);
  }
  return sha256Hex(JSON.stringify(parts));
}

function answersOfTerms(
  terms: StudyTerms,
  named: { readonly dataset: string; readonly fingerprint: string },
  { suggestions, facts }: ImportView,
): ImportAnswers {
  const { task, labels, form } = terms.recipe;
  const found = facts.source?.columns ?? [];
  const fields = suggestions.fields ?? { columns: {} };
  const label = specOf(task).target.kind === 'class' ? likelyLabelColumn(terms, found) : undefined;
  const answers = form
    ? columnsOfForm(
        labels,
        found.map(({ name }) => name),
      )
    : label === undefined
      ? null
      : [label];
  return {
    task: { noun: 'rows', description: '', licence: '', task, title: terms.title.slice(0, 300), ...named },
    fields: {
      ...fields,
      ...(answers && { columns: withColumns(fields.columns, 'answer', answers) }),
      ...(form && { schema: { name: 'form.json', text: JSON.stringify(form) } }),
    },
  };
}

async function importOnce(
  data: HospitalData,
  checked: CheckedInvitation,
  asked: Invocation,
  prompter: Prompter | null,
): Promise<string> {
  const { given } = asked;
  const { termsHash } = checked;
  const { terms, hospital } = checked.invitation;
  const source = requiredText(given, 'data');
  const dataset = datasetOfFlags(given) ?? terms.id;
  const fingerprint = await fingerprintOf(given, termsHash);
  // A crash leaves its draft behind.
  for (const { id, answers } of await data.imports.list())
    if (answers.task?.fingerprint === fingerprint) await data.imports.cancel(id);
  const earlier = data.datasets.find(dataset, null)?.card;
  if (earlier?.source.fingerprint === fingerprint) {
    asked.say(`${basename(source)} is unchanged since its import as the dataset ${dataset}.`);
    return dataset;
  }
  if (earlier !== undefined)
    throw new Failure(
      'option-invalid',
      `The dataset ${dataset} exists, and was imported from another file, with other flags or for other terms. Nothing was changed. To join with it as it is stored, pass --dataset ${dataset} without --data and the flags for the file. To add new letters and refusals to it, run cloister dataset add. To import the file as another dataset, add --dataset NEW_NAME.`,
    );
  const study = {
    terms,
    termsHash,
    project: namedProject(data, terms, given),
    invitedAs: hospitalNameIn(terms, hospital),
    suggest: (view: ImportView) => answersOfTerms(terms, { dataset, fingerprint }, view),
  };
  const read = { ...sourceOfFlags(given), ...joinFlags(source, given) };
  const { signal, sessionFor, close } = openImportSession(asked, { data, study });
  let draft: string | null = null;
  try {
    const begun = await data.imports.begin(resolve(source), read, { signal });
    draft = begun.id;
    const session = sessionFor(begun.fileName);
    session.say(describeSource(begun));
    const ready = await answerImport(begun, session, prompter);
    if (ready === null) throw new Failure('cancelled', 'No dataset was registered, and nothing was sent.');
    const card = await data.imports.sign(ready.id, {
      ...session,
      onCertificate: (certificate) => session.say(describeWithdrawal(certificate, null)),
    });
    draft = null;
    const rows = rowsOf(card);
    asked.tell({ kind: 'imported', dataset, version: card.version, rows }, [
      `Signed. ${begun.fileName} is stored as the dataset ${dataset} (${formatCount(rows)} rows); ${card.identifiers.summary}.`,
      ...data.records.consentsOf(dataset).map(({ id }) => `It may be used ${describePermission(data, id)}.`),
    ]);
    // The import's permission covers these terms only if the project was recorded for them.
    const signOff = { sign: ready.answers['sign-off']?.name, secondSign: ready.answers['sign-off']?.secondName };
    await studyToJoin(data, dataset, checked, { ...asked, given: { study: given['study'], ...signOff } }, null);
    return dataset;
  } finally {
    close();
    // The next `cloister join` starts again.
    if (draft !== null) await data.imports.cancel(draft);
  }
}

/** A script on a new computer without a keystore learns of the passphrase together with the other missing flags. */
async function expectStoreCreatable({ invitation, termsHash }: CheckedInvitation, asked: Invocation): Promise<void> {
  const { given, context } = asked;
  const { state, isKeystoreAvailable } = await vaultStatus(context.dataRoot, systemKeystore());
  if (state !== 'absent' || isKeystoreAvailable || (await passphraseOf(asked)) !== null) return;
  const { terms, hospital } = invitation;
  const joining = { terms, termsHash, card: outlineOfCard(terms.id, false), records: [], atMs: context.nowMs() };
  const missing = ['--passphrase-file FILE', ...missingSigningFlags(joining, signingOfFlags(joining, given, hospital))];
  throw new Failure(
    'not-permitted',
    `This study accepts only registered datasets, which this computer must encrypt with a passphrase of at least ${minPassphraseLength} characters. No data was read or sent. ${describeMissingFlags(missing, null)}`,
  );
}

export type ImportedForStudy = {
  readonly dataset: string;
  /** The passphrase of the stored data, if it was typed, so that the relay does not ask for it again. */
  readonly typedPassphrase?: string | undefined;
};

/**
 * Creates the stored data if there is none. The caller must have had the terms approved.
 * @throws Failure option-invalid if the dataset exists and did not come from the same command, and those of an import.
 */
export async function importForStudy(
  checked: CheckedInvitation,
  asked: Invocation,
  prompter: Prompter | null,
): Promise<ImportedForStudy> {
  if (prompter === null) await expectStoreCreatable(checked, asked);
  const { prompter: remembering, typedSecret } = rememberingSecret(prompter);
  const dataset = await withHospital(asked, { mayCreate: true, prompter: remembering }, async (data) => {
    // Any path can be typed at a prompt.
    const reads = prompter === null ? [] : ['/'];
    await asked.context.confine?.({ named: asked.given, reads, own: runFolders(data.datasets) });
    return await importOnce(data, checked, asked, prompter);
  });
  return { dataset, typedPassphrase: typedSecret() };
}
