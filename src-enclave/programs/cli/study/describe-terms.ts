// Formats a study's terms for the terminal, where the user reads them before approving: a short table, and on request the full text.

import type { Wording } from '../../../common/base/failure.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { describeServerView } from '../../../common/schemas/study/server-view.ts';
import type { TermsReading } from '../../../common/schemas/study/short-term-risks.ts';
import { shortTerms } from '../../../common/schemas/study/short-terms.ts';
import type { StudyCost } from '../../../common/schemas/study/study-cost.ts';
import { isChangedRow, termChanges, type TermChanges } from '../../../common/schemas/study/term-changes.ts';
import { termRows, type TermRow } from '../../../common/schemas/study/term-rows.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';

/** The reader of the terms. The study office leaves out the hospital. */
export type TermsDisplay = Omit<TermsReading, 'terms' | 'hidingEpsilon'> & {
  /** The consortium's last study. Whatever differs from it is marked. */
  readonly previous?: TermsReading | undefined;
  /** The estimate for the table's row about the cost. */
  readonly cost?: StudyCost | undefined;
  /** True if the full text follows the table (`--full-terms`). */
  readonly isFull?: boolean;
};

const topicWidth = 14;
const mark = `[${renderMessage(sentence('shortTerms.changes.mark'))}]`;

const changesIn = (terms: StudyTerms, display: TermsDisplay): TermChanges | undefined =>
  display.previous && termChanges(display.previous, { ...display, terms });

const simulatedLines = ({ isSimulated }: StudyTerms): readonly string[] =>
  isSimulated ? ['SIMULATED: the server is not attested, so you cannot verify which software it runs.'] : [];

/** Returns the short table, followed by the full text or by the way to get it. */
export function describeTerms(terms: StudyTerms, display: TermsDisplay = {}): readonly string[] {
  const changes = changesIn(terms, display);
  const table = shortTerms({ ...display, terms }, display.cost).flatMap(({ topic, statements }) => {
    const notes = changes?.notes.get(topic) ?? [];
    const lines = [
      ...statements.map((said) => renderMessage(said)),
      ...notes.map((note) => `${mark} ${renderMessage(note)}`),
    ];
    const heading = renderMessage(sentence(`shortTerms.topics.${topic}`));
    return lines.map((line, place) => (place === 0 ? heading : '').padEnd(topicWidth) + line);
  });
  const commands = display.hospital === undefined ? 'cloister study or cloister join' : 'this command';
  return [
    ...simulatedLines(terms),
    `${'Study'.padEnd(topicWidth)}${terms.title} (${terms.office})`,
    '',
    ...table,
    '',
    ...(changes?.summary ?? []).map((said) => renderMessage(said)),
    ...(display.isFull
      ? ['The full terms follow.', '', ...describeFullTerms(terms, display)]
      : [`This is a summary. For the full terms, pass --full-terms to ${commands}.`]),
  ];
}

const fullLine = (topic: TermRow['topic'], says: Wording): string =>
  `${renderMessage(sentence(`terms.topics.${topic}`)).padEnd(10)}${renderMessage(says)}`;

function describeRemoved({ removed, fields }: TermChanges): readonly string[] {
  const [heading, ofFields] = (['removed', 'fields'] as const).map((code) =>
    renderMessage(sentence(`shortTerms.changes.${code}`)),
  );
  return [
    ...(removed.length > 0 ? ['', `${heading}:`, ...removed.map(({ topic, says }) => fullLine(topic, says))] : []),
    ...(fields.length > 0 ? ['', `${ofFields}: ${fields.join(', ')}`] : []),
  ];
}

export function describeFullTerms(terms: StudyTerms, display: TermsDisplay = {}): readonly string[] {
  const { mode, privacy } = decodeTerms(terms);
  const changes = changesIn(terms, display);
  const asking =
    mode === 'rounds' ? `. You can request ${privacy ? 'a smaller ε' : 'differential privacy'} with --epsilon` : '';
  return [
    ...simulatedLines(terms),
    `Study     ${terms.title}`,
    `Server    sees the following. ${renderMessage(describeServerView(terms, { ...display, hasNoise: privacy !== undefined }))}`,
    ...termRows(terms, privacy, display).map((row) => {
      const text = renderMessage(row.says) + (row.topic === 'people' ? asking : '');
      return fullLine(row.topic, changes && isChangedRow(row, changes) ? `${mark} ${text}` : text);
    }),
    ...(changes ? describeRemoved(changes) : []),
  ];
}
