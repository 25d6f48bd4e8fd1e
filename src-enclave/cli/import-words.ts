// Formats an import's problems, statistics and decisions as sentences for the terminal.

import { trainingCostOf, type SplitFacts } from '../protocol/datasets/import-facts.ts';
import type { ImportProblem } from '../protocol/datasets/import-steps.ts';
import type { FirstRows, ImportView } from '../protocol/datasets/import-view.ts';
import { formatBytes, formatCount, formatDuration, formatWholePercent } from '../report/format.ts';
import { wordsFor } from '../protocol/words/sentence.ts';

/** Hints that the terminal adds to a problem, explaining how to fix it from the command line. */
const hints: Partial<Record<ImportProblem['code'], string>> = {
  'no-answer': 'Where there is none, name labels to give in the app: --labels yes,no.',
  'too-many-answers': 'That is the task generation.',
  'answer-lists': 'That is the task multi-label.',
  'answers-alike': 'With "ignoreCase": true under minimise they are one.',
  'sample-unread':
    'cloister import on a terminal shows them. No miss in 60 means that fewer than 5 in 100 texts have one.',
  'sample-left': 'Read more texts, or add patterns.',
  'permission-later': 'Add one with cloister consent add.',
  'duplicates-across': 'That is "duplicates": "one-side" under split in the answers; or take them out at the source.',
};

export function describeProblem({ code, args }: ImportProblem): string {
  const { language, labels: count = 0 } = args;
  const named =
    language === undefined ? {} : { language: new Intl.DisplayNames('en', { type: 'language' }).of(String(language)) };
  return `${wordsFor(`importProblems.rules.${code}`, { ...args, ...named, count })} ${hints[code] ?? ''}`.trim();
}

const delimiterNames = new Map([
  [',', 'commas'],
  [';', 'semicolons'],
  ['\t', 'tabs'],
  ['|', 'vertical lines'],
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
          `  ${name}: ${type}, ${filled} of ${source.rowsSampled} filled, ${distinct} different, ${Math.round(averageCharacters)} characters`,
      ),
    ...source.notes.map(({ message }) => `note: ${message}`),
  ];
}

/** Lists the cells of the first rows one below the other, because texts are too long for a table. */
export function describeFirstRows({ columns, rows }: FirstRows): readonly string[] {
  return [
    'The first rows, identifiers masked:',
    ...rows.flatMap((cells, index) => [
      `  row ${index + 1}`,
      ...columns.slice(0, 40).map((name, column) => `    ${name}: ${cells[column] ?? ''}`),
    ]),
  ];
}

export function describeReading({ facts }: ImportView): readonly string[] {
  const { reading } = facts;
  if (reading === null) return [];
  const found = reading.identifiers.filter((entry) => entry.findings > 0);
  return [
    `Read ${formatCount(reading.rows)} usable rows${reading.people === null ? '' : ` of ${formatCount(reading.people)} people`}. Left out: ${formatCount(reading.withoutText)} without text, ${formatCount(reading.withoutLabel)} without answer, ${formatCount(reading.outsideWindow)} outside the window, ${formatCount(reading.rowErrors)} not readable.`,
    ...reading.firstRowErrors.slice(0, 20).map(({ file, line, message }) => `  ${file}, line ${line}: ${message}`),
    ...reading.notes.map(({ message }) => `note: ${message}`),
    `Identifiers check: ${formatCount(found.reduce((sum, entry) => sum + entry.findings, 0))} findings in ${formatCount(reading.textsWithFindings)} of ${formatCount(reading.rows)} texts. It does not find everything: docs/identifiers.md has the recall by class.`,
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
    : [`Findings decided one by one: ${decided.map(([name, count]) => `${formatCount(count)} ${name}`).join(', ')}.`];
}

export function describeTraining({ facts }: ImportView): readonly string[] {
  const { training, split } = facts;
  const cost = trainingCostOf(facts);
  if (training === null || split === null || cost === null) return [];
  const { steps, model, adapter, maxTokens, cutShare } = training;
  const length =
    cutShare === 0
      ? 'each is read whole'
      : `${formatWholePercent(cutShare)} of them are longer than ${formatCount(maxTokens)} tokens and are cut`;
  return [
    `Training once over the ${formatCount(split.rows.train)} training rows takes about ${formatDuration(cost.seconds)} on this computer, with ${formatBytes(cost.memoryBytes)} of memory. In a study, ${formatBytes(cost.bytesOut)} leave this hospital in each round.`,
    `Measured with ${steps} trial steps of ${model} (${adapter}) on these texts; ${length}. Other models take more or less.`,
  ];
}

export function describeSplit({ facts }: ImportView): readonly string[] {
  const { split, reading } = facts;
  if (split === null) return [];
  const { train, validation, test } = split.rows;
  return [
    `Train ${formatCount(train)}, validation ${formatCount(validation)}, test ${formatCount(test)} rows, split ${split.isByPerson ? 'by person' : 'by row'}; about ${formatBytes(split.contentBytes)} stored.`,
    ...describeFindingDecisions(split.singly),
    `Left out: ${formatCount(split.repeated)} that said the same as another row, ${formatCount(split.dropped)} for their identifiers.`,
    ...(split.groupsKeptTogether > 0
      ? [`${formatCount(split.groupsKeptTogether)} groups of near-alike rows were put on one side.`]
      : []),
    ...(reading === null
      ? []
      : [
          `Characters: half of the texts ${formatCount(reading.lengths.median)} or fewer, 95 % at most ${formatCount(reading.lengths.p95)}, the longest ${formatCount(reading.lengths.longest)}.`,
        ]),
  ];
}
