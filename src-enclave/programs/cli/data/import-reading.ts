// Shows on the terminal how an import understood its rows, and asks for a confirmation if the plausibility check has doubts.

import { Failure } from '../../../common/base/failure.ts';
import { describeLabelCounts, suppressed } from '../../../data/rows/label-summary.ts';
import { isSafeToQuote } from '../../../data/readers/safe-to-quote.ts';
import { openDoubts } from '../../../common/schemas/datasets/plausibility.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { shorten } from '../../../reports/format.ts';
import type { ImportSession } from './import-session.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';

const maxTextLength = 200;

/** Lists the labels with their counts. A column of letters may have been chosen by mistake, so only safe values are named. */
export function describeLabels({ facts }: ImportView): readonly string[] {
  const all = facts.reading?.labels ?? [];
  const labels = all.filter(({ label }) => isSafeToQuote(label));
  return describeLabelCounts(suppressed({ labels, others: all.length - labels.length })).map(printable);
}

const shortened = (text: string): string => printable(shorten(text.replaceAll(/\s+/g, ' '), maxTextLength));

/**
 * Shows the labels and three redacted rows, and then asks the questions of the identifiers step.
 * @throws Failure data-invalid if the user says that the data was misread.
 */
export async function askAfterReading(
  view: ImportView,
  { data, say }: ImportSession,
  prompter: Prompter,
  askIdentifiers: () => Promise<unknown>,
): Promise<unknown> {
  const { rows } = await data.imports.preview(view.id);
  say([
    ...describeLabels(view),
    'Examples as read, with detected identifiers redacted:',
    ...rows.flatMap(({ first, second, outcome }) => [
      `  ${[first, ...(second === null ? [] : [second])].map(shortened).join(' | ')}`,
      ...(outcome === '' ? [] : [`    → ${shortened(outcome)}`]),
    ]),
  ]);
  const doubts = openDoubts(view);
  say(doubts.map(({ message }) => `warning: ${printable(message)}`));
  if (doubts.length > 0 && !(await prompter.confirm('Was the data read correctly?', false)))
    throw new Failure(
      'data-invalid',
      `The dataset was not registered. Correct the file or choose other columns in a new import, and delete this one with cloister import --cancel ${view.id}.`,
    );
  const confirmedReading = doubts.length > 0 ? true : view.answers.identifiers?.confirmedReading;
  return Object.assign({}, await askIdentifiers(), confirmedReading === undefined ? {} : { confirmedReading });
}
