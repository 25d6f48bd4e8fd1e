// What the terminal says of an import: its problems, its facts, its decisions, in plain sentences.

import { trainingCostOf, type SplitFacts } from '../protocol/datasets/import-facts.ts';
import type { ImportProblem } from '../protocol/datasets/import-steps.ts';
import type { FirstRows, ImportView } from '../protocol/datasets/import-view.ts';
import { formatBytes, formatCount, formatDuration, formatWholePercent } from '../report/format.ts';

export function describeProblem({ code, args }: ImportProblem): string {
  const arg = (name: string): string => {
    const value = args[name] ?? '';
    return typeof value === 'number' ? formatCount(value) : value;
  };
  switch (code) {
    case 'unanswered':
      return 'This step is not answered yet.';
    case 'no-text':
      return 'Choose the column with the text to learn from.';
    case 'two-texts':
      return 'Only one column can be the text. Leave the others out.';
    case 'no-pair':
      return 'This task needs a second text. Choose its column, or another task.';
    case 'no-answer':
      return 'Choose the column with the answer to predict.';
    case 'two-uses':
      return `Only one column can be the ${arg('use')}.`;
    case 'unknown-column':
      return `The source has no column "${arg('column')}".`;
    case 'pair-not-used':
      return 'This task has no second text. Leave that column out, or choose the task pair.';
    case 'years-order':
      return 'The last year is before the first.';
    case 'no-date-column':
      return 'A window of years needs a column with the date.';
    case 'nothing-left':
      return 'No row is left. Widen the window, or choose other columns.';
    case 'no-whole-row':
      return `No row has both a text and an answer: ${arg('withoutText')} have no text, ${arg('withoutAnswer')} a text and no answer. Choose other columns, or export both in one row.`;
    case 'answer-empty':
      return `The answer column is empty in ${arg('percent')} % of rows. Those rows cannot be used; choose another column.`;
    case 'answer-sparse':
      return 'The answer column is empty in many rows.';
    case 'one-answer':
      return 'Every row has the same answer. There is nothing to learn.';
    case 'too-many-answers':
      return `There are more than ${arg('most')} different answers. Is this the column you mean? For free answers choose the task generation.`;
    case 'answers-alike':
      return `${arg('others')} of ${arg('answers')} answers differ from another one in case only, and are learned as answers of their own. With "ignoreCase": true under minimise they are one.`;
    case 'too-few-people':
      return `${arg('people')} people are in this dataset; at least ${arg('fewest')} are needed.`;
    case 'sample-unread':
      return `A steward has read ${arg('read')} of ${arg('wanted')} masked texts of a random sample. Whether something was left is known by reading them: cloister import on a terminal shows them. No miss in 60 means that fewer than 5 in 100 texts have one.`;
    case 'sample-left':
      return `Something was left in ${arg('texts')} of ${arg('read')} masked texts that were read: in up to ${arg('percent')} % of all. It is masked wherever it stands. Read more texts, or add patterns.`;
    case 'language-not-covered':
      return `This dataset is refused. The identifiers check covers English, French, German, Spanish and Chinese; ${arg('percent')} % of the texts look like ${new Intl.DisplayNames('en', { type: 'language' }).of(String(args['language']))}.`;
    case 'language-unknown':
      return 'Most texts are too short to tell their language. The identifiers check covers English, French, German, Spanish and Chinese.';
    case 'undecided':
      return `Decide what happens with: ${arg('classes')}.`;
    case 'override-needed':
      return 'Keeping identifiers needs a reason and two people.';
    case 'override-same-person':
      return 'The second signature must be by another person.';
    case 'outlives-approval':
      return `A permission cannot last longer than its approval, which ends on ${arg('approval')}. Choose that day or an earlier one.`;
    case 'permission-over':
      return `The permission would have ended on ${arg('until')}. Choose a later day.`;
    case 'approval-ends-before-study':
      return `The approval ends before the study does (${arg('approval')}, ${arg('study')}). Runs will stop on ${arg('approval')}.`;
    case 'permission-later':
      return 'The dataset is registered and cannot be used before a consent is added (cloister consent add).';
    case 'no-test-rows':
      return 'No row is left to test on. Give the test part a larger share, or import more rows.';
    case 'duplicates-across':
      return `${arg('exact')} pairs of rows say the same and ${arg('near')} nearly the same on both sides of the split. Let Cloister put them on one side ("duplicates": "one-side" under split in the answers), or take them out at the source.`;
    case 'split-without-people':
      return 'No column names the person, so rows of one person may be on both sides of the split.';
    case 'small-group':
      return `${arg('labels')} answers have fewer than 10 rows; their counts are not shown anywhere.`;
    case 'statements-unticked':
      return 'Both statements must be agreed to.';
    case 'second-signature':
      return 'Identifiers are kept, so a second steward has to sign.';
    case 'second-signature-same':
      return 'The second signature must be by another person.';
  }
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

/** One below the other: texts are too long for a table. */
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

function describeSingly(singly: SplitFacts['singly']): readonly string[] {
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
    ...describeSingly(split.singly),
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
