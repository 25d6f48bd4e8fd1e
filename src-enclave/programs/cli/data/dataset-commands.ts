// Implements `cloister dataset`, which lists, describes, verifies and removes the datasets registered on this computer. It prints counts
// and decisions, never rows.

import { assertNever } from '../../../common/base/expect.ts';
import { coversVersion, duoTerms, splitUnitOf, type DatasetView } from '../../../common/schemas/datasets/dataset.ts';
import { idColumns } from '../../../common/schemas/datasets/id-column.ts';
import { rowsOf } from '../../../data/registry/card-facts.ts';
import { describeRefusal, permissionFor } from '../../../data/registry/permission.ts';
import { datasetView } from '../../../data/registry/dataset-view.ts';
import { formatBytes, formatCount } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { withHospital } from '../open-hospital.ts';
import { localDate, localTime } from '../../../reports/local-time.ts';
import { splitWords } from './import-messages.ts';
import { eraseDataset } from '../../../data/registry/erase-dataset.ts';
import { sayConsent } from '../../../common/i18n/consent-share-messages.ts';
import { consentShareOf } from '../../../common/schemas/datasets/consent-share.ts';

type DatasetAction = 'list' | 'show' | 'verify' | 'remove';

/** @throws Failure dataset-missing, vault-locked, passphrase-wrong. */
export async function runDatasetCommand(action: DatasetAction, name: string, asked: Invocation): Promise<ExitCode> {
  const { context, print } = asked;
  if (action !== 'remove') await context.confine?.({ named: asked.given });
  return await withHospital(asked, {}, async (data) => {
    const { datasets, records } = data;
    switch (action) {
      case 'list': {
        const found: DatasetView[] = [];
        for (const dataset of datasets.names()) found.push(await datasetView(dataset, data));
        print(
          { datasets: found },
          found.length === 0 ? 'No datasets yet. To add one, run: cloister import FILE' : found.map(describeLine),
        );
        return exitCodes.ok;
      }
      case 'show': {
        const view = await datasetView(name, data);
        const consents = records.consentsOf(name).filter((consent) => coversVersion(consent, view.card));
        const permissions = consents.map((consent) => ({
          study: consent.study,
          consent: consent.id,
          permission: permissionFor(
            { dataset: name, version: null, study: consent.study, atMs: context.nowMs() },
            { datasets, records },
          ),
        }));
        print({ ...view, permissions }, [
          ...describeDataset(view),
          ...permissions.map(({ study, consent, permission }) =>
            permission.kind === 'permitted'
              ? `May be used in ${study} until ${localDate(permission.untilMs - 1)} (permission ${consent})`
              : `May not be used in ${study}: ${describeRefusal(permission)}`,
          ),
          ...(permissions.length === 0 ? ['May not be used in a study yet: this version has no permission.'] : []),
          ...describeMisreading(view),
        ]);
        return exitCodes.ok;
      }
      case 'verify': {
        const isWhole = await datasets.verify(name, null);
        print(
          { dataset: name, isWhole },
          isWhole
            ? 'The stored rows match the hash on the dataset card.'
            : 'The stored rows do not match the hash on the dataset card. Import the dataset again.',
        );
        return isWhole ? exitCodes.ok : exitCodes.evidenceBad;
      }
      case 'remove': {
        const atServer = await eraseDataset(data, name, context.nowMs());
        print({ dataset: name, hiddenStatesAtServer: atServer.map(({ run }) => run) }, [
          `Erased the rows of ${name}. Its dataset card and usage history are kept.`,
          ...atServer.map(
            ({ run, folder }) =>
              `warning: The server of ${run} still has hidden states of these rows, and can train on them until it is notified. Run the same cloister join command again (its state is in ${folder}), or resume the study in the app. The server is then told to delete them.`,
          ),
        ]);
        return exitCodes.ok;
      }
      default:
        return assertNever(action);
    }
  });
}

function describeLine({ card, state, withdrawn, rowsLeft, rowsStored, misread }: DatasetView): string {
  const rows = formatCount(rowsOf({ rows: rowsLeft }));
  const parts = [
    `${card.dataset} version ${card.version}`,
    card.title,
    rowsStored === undefined ? `${rows} rows` : `${formatCount(rowsStored)} rows, ${rows} labelled`,
    `${card.columns.filter(({ use }) => use !== 'leave-out').length} of ${card.columns.length} columns`,
    ...(withdrawn > 0 ? [`${formatCount(withdrawn)} withdrawn`] : []),
    ...(state === 'ready' ? [] : [state]),
    ...(card.toLabel ? ['unlabelled'] : card.isModelLabelled ? ['model-labelled'] : []),
    ...(misread.length === 0 ? [] : [`may have been imported incorrectly; see cloister dataset show ${card.dataset}`]),
  ];
  return parts.join('  ');
}

function describeDataset({ card, state, withdrawn, rowsLeft, uses, consent }: DatasetView): readonly string[] {
  const { train, validation, test } = rowsLeft;
  const limit =
    card.signByMs === undefined ? '' : `; labelling and test runs need a signature from ${localDate(card.signByMs)}`;
  return [
    `${card.title} (${card.dataset}, version ${card.version}, ${state})`,
    sayConsent(consentShareOf(consent), 'en'),
    `Rows        train ${formatCount(train)}, validation ${formatCount(validation)}, test ${formatCount(test)}; ${formatBytes(card.contentBytes)}`,
    ...(card.leftOut.withoutConsent
      ? [`Not stored  ${formatCount(card.leftOut.withoutConsent)} rows of the imported file, for lack of consent`]
      : []),
    `Task        ${card.task}${card.labels.length > 0 ? `: ${card.statistics.labels.map(({ label, rows }) => `${label} (${rows === null ? 'count withheld' : formatCount(rows)})`).join(', ')}` : ''}`,
    ...describeLabelling(card),
    `Patients    ${card.statistics.people === null ? 'not reported' : formatCount(card.statistics.people)}; ${formatCount(withdrawn)} withdrawn`,
    `Source      ${card.source.fileName}, ${formatCount(card.source.rows)} rows read, ${formatCount(card.source.rowErrors)} unreadable`,
    ...describeColumns(card),
    `Split       ${splitWords[splitUnitOf(card.split)]}`,
    `Identifiers ${card.identifiers.summary}, ${card.identifiers.verdict.kind}`,
    ...(card.identifiers.valuesRemoved
      ? [`Form values ${formatCount(card.identifiers.valuesRemoved)} removed as identifiers`]
      : []),
    `Permitted   ${card.permittedUse.map(({ code, value }) => `${nameOf(code)}${value === null ? '' : ` (${value})`}`).join(', ') || 'not specified'}`,
    `Hash        ${card.contentSha256}`,
    `Signed      ${card.signatures.map(({ name, atMs }) => `${name}, ${localTime(atMs)}`).join('; ') || `not yet${limit}`}`,
    ...uses.map(
      ({ run, kind, study, firstRound, lastRound }) =>
        `Used in     ${run} (${kind}, ${study}), rounds ${firstRound ?? 'none yet'} to ${lastRound ?? 'none yet'}`,
    ),
  ];
}

function describeColumns({ columns, recordId, identifiers: { recordIds } }: DatasetView['card']): readonly string[] {
  const ids = idColumns(columns, recordId);
  const used = columns.filter(({ use }) => use !== 'leave-out').map(({ name, use }) => `${name} (${use})`);
  const leftOut = columns.filter(({ name, use }) => use === 'leave-out' && !ids.includes(name));
  const kept = recordIds ? `; contains identifiers (${recordIds.class}) that two stewards decided to keep` : '';
  return [
    `Columns     ${used.join(', ')}; ${leftOut.length} left out`,
    ...(ids.length === 0 ? [] : [`Record ID   ${ids.join(', ')}, stored encrypted and exported unredacted${kept}`]),
  ];
}

function describeLabelling({ toLabel, labelled, isModelLabelled }: DatasetView['card']): readonly string[] {
  if (toLabel !== undefined)
    return [`Labels      none yet; label the rows in the app as: ${toLabel.labels.join(', ')}`];
  if (labelled === undefined) return isModelLabelled ? ['Labels      generated by a model'] : [];
  const by = labelled.by.map(({ name, rows }) => `${name} ${formatCount(rows)}`).join(', ');
  return [
    `Labels      by ${by}; ${formatCount(labelled.proposed)} rows selected by a model for labelling, ${formatCount(labelled.without)} rows of version ${labelled.of} unlabelled`,
  ];
}

function describeMisreading({ card, misread }: DatasetView): readonly string[] {
  if (misread.length === 0) return [];
  return [
    '',
    'This dataset was imported by an older version of Cloister, which silently misread some files. Possible problems:',
    ...misread.map(({ message }) => `  - ${message}`),
    `Run cloister import on ${card.source.fileName} again with the name ${card.dataset}. This creates version ${card.version + 1}, which needs its own permission.`,
    'Withdrawn patients stay withdrawn. Models trained on this version are not corrected, so retrain them.',
  ];
}

function nameOf(code: string): string {
  return new Map<string, string>(Object.entries(duoTerms)).get(code) ?? code;
}
