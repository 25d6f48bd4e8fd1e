// Formats an import's problems, statistics and decisions as sentences for the terminal.

import { trainingCostOf, type SplitFacts } from '../../../common/schemas/datasets/import-facts.ts';
import type { ImportProblem } from '../../../common/schemas/datasets/import-steps.ts';
import type { FirstRows, ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { formatBytes, formatCount, formatDuration, formatWholePercent } from '../../../reports/format.ts';
import { messageFor } from '../../../common/i18n/sentence.ts';
import { splitUnitOf } from '../../../common/schemas/datasets/dataset.ts';

/** Hints that the terminal adds to a problem, explaining how to fix it from the command line. */
const hints: Partial<Record<ImportProblem['code'], string>> = {
  'join-open':
    'Add --join COLUMN, and --label-table FILE if several tables have it. If none does, set "fileColumn": null under "source" in the answers file.',
  'no-answer':
    'Name the label column with --label. If the data has no labels, pass the labels to assign in the app, such as --labels yes,no.',
  'no-text': 'Name it with --text.',
  'no-pair': 'Name it with --pair.',
  'too-many-answers': 'For free-text responses, choose the task “generation”.',
  'answer-lists': 'For several labels per row, choose the task “multi-label”.',
  'label-values':
    'Pass --label-values "VALUE=MEANING,…", or set "labelValues" under "fields" in the answers file. The meanings are yes, no, skip (leave the row out) and label (the value is itself a label).',
  'consent-refused':
    'To confirm it, add --accept-consent. If the column means something else, add --not-consent COLUMN.',
  'rows-restricted': 'To confirm it, add --accept-consent. To use these documents, add --not-consent securityLabel.',
  'consent-unconfirmed': 'To confirm it, add --accept-consent.',
  'consent-unanswered':
    'Add FLAGS, and replace each MEANING by consented, refused, undecided or none. If a column does not record consent, name it with --not-consent.',
  'consent-doubted': 'If the result is intended, add --confirm-doubts.',
  'id-kind-needed':
    'If they do, pass --id-kind with the other dataset’s kind of patient ID. Otherwise pass --id-kind own.',
  'answers-alike':
    'To merge these labels, add --ignore-case. In an answers file, set "ignoreCase" under "minimise": true merges them, and false keeps them apart.',
  'reading-unconfirmed': 'To confirm it without a prompt, add --confirm-reading.',
  'sample-unread':
    'To review the sample, run cloister import interactively. If 60 texts have no missed identifier, fewer than 5% of all texts are likely to have one.',
  'sample-left': 'Review more texts, or add patterns for the missed identifiers.',
  'record-ids-identify':
    'In the answers file, remove "recordId" under "fields", or fill in "override" under "identifiers".',
  'permission-later': 'Add a permission with cloister consent add.',
  'later-letters': 'To continue without them, set "dropsLaterLetters": true under "split" in the answers file.',
  'duplicates-across':
    'Set "duplicates": "one-side" under "split" in the answers file, or remove the duplicates from the source.',
};

export function describeProblem({ code, args }: Pick<ImportProblem, 'code' | 'args'>): string {
  const { language, labels: count = 0 } = args;
  const named =
    language === undefined ? {} : { language: new Intl.DisplayNames('en', { type: 'language' }).of(String(language)) };
  const hint = hints[code]?.replace('FLAGS', () => String(args['flags'])) ?? '';
  return `${messageFor(`importProblems.rules.${code}`, { ...args, ...named, count })} ${hint}`.trim();
}

const delimiterNames = new Map([
  [',', 'commas'],
  [';', 'semicolons'],
  ['\t', 'tabs'],
  ['|', 'vertical bars'],
]);

export function describeSource({ facts }: ImportView): readonly string[] {
  const { source } = facts;
  if (source === null) return [];
  const delimiter = source.delimiter && `separated by ${delimiterNames.get(source.delimiter) ?? source.delimiter}`;
  const form = [source.kind, source.encoding, delimiter].filter((part) => part !== null && part !== '');
  return [
    `${source.fileName}: ${form.join(', ')}; about ${formatCount(source.rowsEstimate)} rows, ${source.columns.length} columns, ${formatBytes(source.sizeBytes)} (${source.confidence} confidence)`,
    ...source.columns
      .slice(0, 40)
      .map(
        ({ name, type, filled, distinct, averageCharacters }) =>
          `  ${name}: ${type}, ${filled} of ${source.rowsSampled} filled, ${distinct} distinct, ${Math.round(averageCharacters)} characters on average`,
      ),
    ...source.notes.map(({ message }) => `note: ${message}`),
  ];
}

/** Lists the cells of the first rows one below the other, because texts are too long for a table. */
export function describeFirstRows({ columns, rows }: FirstRows): readonly string[] {
  if (rows.length === 0)
    return [
      'No rows are shown, because their patients may have refused, or the file is too large to check for refusals now.',
    ];
  return [
    'First rows, with detected identifiers redacted:',
    ...rows.flatMap((cells, index) => [
      `  row ${index + 1}`,
      ...columns.slice(0, 40).map((name, column) => `    ${name}: ${cells[column] ?? ''}`),
    ]),
  ];
}

export function describeReading({ facts }: ImportView): readonly string[] {
  const { reading } = facts;
  if (reading === null) return [];
  const withoutConsent = reading.withoutConsent ? `${formatCount(reading.withoutConsent)} without consent, ` : '';
  const found = reading.identifiers.filter((entry) => entry.findings > 0);
  return [
    `Read ${formatCount(reading.rows)} usable rows${reading.people === null ? '' : ` from ${formatCount(reading.people)} patients`}. Excluded: ${withoutConsent}${formatCount(reading.withoutText)} without text, ${formatCount(reading.withoutLabel)} without a label or response, ${formatCount(reading.outsideWindow)} outside the import’s limits, ${formatCount(reading.rowErrors)} unreadable.`,
    ...reading.firstRowErrors.slice(0, 20).map(({ file, line, message }) => `  ${file}, line ${line}: ${message}`),
    ...reading.notes.map(({ message }) => `note: ${message}`),
    `Detected ${formatCount(found.reduce((sum, entry) => sum + entry.findings, 0))} identifiers in ${formatCount(reading.textsWithFindings)} of ${formatCount(reading.rows)} texts. Detection can miss identifiers; see docs/import.md#check-the-identifiers for its recall by category.`,
    ...found.map(
      ({ class: name, letter, findings, texts }) =>
        `  ${name} (${letter}): ${formatCount(findings)} in ${formatCount(texts)} texts`,
    ),
  ];
}

function describeFindingDecisions(singly: SplitFacts['singly']): readonly string[] {
  const decided = Object.entries(singly).filter(([, count]) => count > 0);
  return decided.length === 0
    ? []
    : [
        `Identifiers reviewed individually: ${decided.map(([name, count]) => `${formatCount(count)} ${name === 'mask' ? 'redact' : name}`).join(', ')}.`,
      ];
}

export function describeTraining({ facts }: ImportView): readonly string[] {
  const { training, split } = facts;
  const cost = trainingCostOf(facts);
  if (training === null || split === null || cost === null) return [];
  const { steps, model, adapter, maxTokens, cutShare } = training;
  const length =
    cutShare === 0
      ? 'no text is truncated'
      : `${formatWholePercent(cutShare)} of the texts are truncated to ${formatCount(maxTokens)} tokens`;
  return [
    `One epoch over the ${formatCount(split.rows.train)} training rows takes about ${formatDuration(cost.seconds)} and ${formatBytes(cost.memoryBytes)} of memory on this computer. In a study, this hospital sends ${formatBytes(cost.bytesOut)} per round.`,
    `This estimate is based on ${steps} training steps of ${model} (${adapter}) on these texts; ${length}. Other models will differ.`,
  ];
}

export const splitWords = {
  patient: 'by patient',
  row: 'by row',
  overlap: 'by a file that puts some patients in more than one set',
  unchecked: 'by a file that may put some patients in more than one set',
} as const;

export function describeSplit({ facts }: ImportView): readonly string[] {
  const { split, reading } = facts;
  if (split === null) return [];
  const { train, validation, test } = split.rows;
  return [
    `${formatCount(train)} training, ${formatCount(validation)} validation and ${formatCount(test)} test rows, split ${splitWords[splitUnitOf(split)]}; about ${formatBytes(split.contentBytes)} of storage.`,
    ...(split.erased === undefined ? [] : [describeProblem({ code: 'letters-erased', args: { rows: split.erased } })]),
    ...(split.setsKept === undefined ? [] : [describeProblem({ code: 'sets-kept', args: { rows: split.setsKept } })]),
    ...describeFindingDecisions(split.singly),
    `Excluded rows: ${formatCount(split.repeated)} duplicates, ${formatCount(split.dropped)} with identifiers.`,
    ...(split.groupsKeptTogether > 0
      ? [`${formatCount(split.groupsKeptTogether)} groups of near-duplicate rows were each kept within one set.`]
      : []),
    ...(reading === null
      ? []
      : [
          `Text length in characters: median ${formatCount(reading.lengths.median)}, 95th percentile ${formatCount(reading.lengths.p95)}, maximum ${formatCount(reading.lengths.longest)}.`,
        ]),
  ];
}
