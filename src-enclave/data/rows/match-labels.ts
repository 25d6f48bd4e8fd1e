// Matches the labels of a file or a dataset to the expected labels of a study, an adapter or `--labels`. A code that differs from an
// expected one only in punctuation is never dropped as an unrelated label, because its cases would be learned as negatives.

import { englishOr, failureFor, terminalOr } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { LabelSpelling, type SimilarLabel } from '../../common/schemas/datasets/label-spelling.ts';
import { classInCell } from '../../common/schemas/tasks/multi-label/label-lists.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';

type Matching = {
  /** The name of the file or dataset, for messages. */
  readonly source: string;
  readonly found: readonly string[];
  readonly expected: readonly string[];
  /** A hospital's own mapping to its study's labels, in which '' leaves a label out. Undefined outside a study. */
  readonly labelOf: ReadonlyMap<string, string> | undefined;
  /** True if the task drops the labels that are not expected, instead of refusing them. */
  readonly dropsOthers: boolean;
  readonly rowsWith: (label: string) => number;
};

/** Returns a `--map` to copy. It pairs only codes that differ in punctuation, and leaves every other choice to the user. */
export function mapTemplate(foreign: readonly string[], similar: readonly SimilarLabel[] = []): string {
  const pairs = foreign.map((label) => `${label}=${similar.find((one) => one.label === label)?.match ?? '…'}`);
  const isComplete = pairs.length > 0 && pairs.every((pair) => !pair.endsWith('…'));
  return `--map "${pairs.join() || 'YOURS=…'}"${isComplete ? '' : ' (replace each … with a label of the study)'}`;
}

/**
 * Returns the expected name of each label that has one. Outside a study, codes that differ only in punctuation are matched with a note.
 * @throws Failure label-unknown if the user has to say whether a label is one of the expected ones.
 */
export function matchLabels({ source, found, expected, labelOf, dropsOthers, rowsWith }: Matching): {
  readonly names: ReadonlyMap<string, string>;
  readonly notes: readonly DataNote[];
} {
  const [keys, spelling, known] = [
    new LabelSpelling([...(labelOf?.keys() ?? [])]),
    new LabelSpelling(expected),
    new Set(expected),
  ];
  const mapped = (label: string) => labelOf?.get(known.has(label) ? label : keys.of(label));
  // A stored model may have learned a list with one entry, such as ['lung'], as a class of that name.
  const listed = new Map(expected.map((name) => [classInCell(name), name]));
  const expectedName = (label: string): string => (known.has(label) ? label : (listed.get(label) ?? label));
  const names = new Map(
    found
      .map((label) => [label, expectedName(spelling.of(mapped(label) ?? label))] as const)
      .filter(([, name]) => known.has(name)),
  );
  const similar = spelling.similarTo(found.filter((label) => mapped(label) === undefined));
  if (similar.length === 0 || (labelOf === undefined && !dropsOthers)) return { names, notes: [] };
  if (labelOf === undefined && similar.every(({ match }) => match !== null)) {
    for (const { label, match } of similar) names.set(label, match ?? label);
    const pairs = similar.slice(0, 30).map(({ label, match }) => `${label} → ${match}`);
    return { names, notes: [noteOf('labels-punctuation', { labels: pairs.join(', ') })] };
  }
  // These labels are safe to quote, because they have the letters and digits of expected labels.
  const resembling = similar.slice(0, 30).map(({ label, candidates }) => {
    const rows = rowsWith(label);
    return sentence('failures.resembles', {
      label,
      rows: String(rows),
      count: rows,
      candidates: englishOr(candidates.join(' or '), candidates),
    });
  });
  const labels = similar.map(({ label }) => label);
  const advice =
    labelOf === undefined
      ? 'Correct the codes in the file, or add them to --labels if they are different codes.'
      : `If they are the same codes, add ${mapTemplate(labels, similar)}.${dropsOthers ? ` To leave a code out, map it to nothing, as in --map "${labels[0]}=".` : ''}`;
  throw failureFor('label-unknown', 'similarCodes', {
    name: source,
    expected: sentence(labelOf === undefined ? 'failures.expectedLabels' : 'failures.studyLabels'),
    resembling: { code: 'values.clauses', args: { parts: resembling } },
    advice: terminalOr(advice, sentence('failures.correctCodes')),
  });
}
