// Shows the bytes exchanged between the hospitals and the coordinator in each round, and each round's duration. With many rounds, the
// charts group consecutive ones to stay readable, while the tables list every round.

import { sumBy } from '../../common/base/sums.ts';
import { stackedBars, type StackedRow } from './charts/bars.ts';
import { areaSwatch, seriesStyle, restStyle } from './charts/series-style.ts';
import { reportedLoss } from '../../common/schemas/dp/dp-plan.ts';
import { folded, section, table, type Block, type Series } from '../render/blocks.ts';
import { bytesOf, sentIn, nameOf, type RunView } from './run-view.ts';

const maxRows = 14;

type Span = { readonly first: number; readonly last: number; readonly count: number };

/** Groups consecutive rounds into at most `maxSpans` spans of equal length. The last one may be shorter. */
export function spansOfRounds(rounds: readonly number[], maxSpans: number): readonly Span[] {
  const size = Math.ceil(rounds.length / maxSpans);
  const spans: Span[] = [];
  for (let start = 0; start < rounds.length; start += size) {
    const group = rounds.slice(start, start + size);
    const [first] = group;
    const last = group.at(-1);
    if (first !== undefined && last !== undefined) spans.push({ first, last, count: group.length });
  }
  return spans;
}

const totalOf = (parts: StackedRow['parts']): number => sumBy(parts, ({ value }) => value);

const isIn = (span: Span, round: number | null): boolean => round !== null && round >= span.first && round <= span.last;

function hospitalItems(view: RunView): Series[] {
  return view.hospitals.map((hospital, index) => ({ swatch: areaSwatch(seriesStyle(index)), name: hospital.name }));
}

/** Shows the bytes per round and hospital, in both directions. Returns null if nothing was exchanged. */
export function bytesCard(view: RunView): Block | null {
  if (view.exchanged.length === 0) return null;
  const { numbers } = view;
  const { exchange: say, learning, hospitals } = view.say;
  const rounds = [...new Set(view.exchanged.map((one) => one.round))];
  const rows: StackedRow[] = spansOfRounds(rounds, maxRows).map((span) => {
    const parts = view.hospitals.map((hospital, index) => ({
      style: seriesStyle(index),
      value: sumBy(view.exchanged, (one) =>
        one.hospital === hospital.id && isIn(span, one.round) ? one.bytesUp + one.bytesDown : 0,
      ),
    }));
    return { name: say.rounds(span), parts, note: numbers.bytes(totalOf(parts)) };
  });
  const { up, down } = bytesOf(view.exchanged);
  const chart = stackedBars({
    id: 'bytes-chart',
    title: say.perRound,
    description: `${say.wentBoth({ up, down })} ${rows.map((row) => `${row.name}: ${row.note}.`).join(' ')}`,
    rows,
    max: Math.max(...rows.map((row) => totalOf(row.parts))),
    formatTick: numbers.bytes,
  });
  if (chart === null) return null;
  const byRound = table(
    say.perHospital,
    [learning.columns.round, hospitals.hospital, say.sent, say.received],
    view.exchanged.map((one) => [
      numbers.count(one.round),
      nameOf(one.hospital, view.language),
      numbers.count(one.bytesUp),
      numbers.count(one.bytesDown),
    ]),
    2,
  );
  const what = sentIn(view);
  // The warning that texts can be recovered is shown for hidden states, and for gradients without differential privacy.
  const isHidden = what === 'adapters' || (what === 'gradients' && view.plan.privacy !== undefined);
  const readable = isHidden ? [] : [say.readable[what]];
  return section({
    id: 'bytes',
    heading: say.bytes,
    help: [say.help[what]({ up, down }), ...readable].join(' '),
    blocks: [{ kind: 'legend', series: hospitalItems(view) }, chart, folded(view.say.page.table, byRound)],
  });
}

/**
 * Shows each round's duration, split into the hospitals' training and the rest (aggregation, testing). Returns null if no round has
 * finished.
 */
export function timelineCard(view: RunView): Block | null {
  if (view.rounds.length === 0) return null;
  const { numbers } = view;
  const { exchange: say, learning, hospitals } = view.say;
  const written = (seconds: number): string => numbers.preciseDuration(seconds * 1000);
  const isServers = sentIn(view) === 'states';
  const rest = { swatch: areaSwatch(restStyle), name: isServers ? say.server : say.rest };
  const steps = view.steps.filter(({ setting }) => setting === 'federated');
  const trained = (hospital: string, span: Span): number =>
    sumBy(steps, (step) => (step.hospital === hospital && isIn(span, step.round) ? step.seconds : 0));
  const spans = spansOfRounds(
    view.rounds.map((round) => round.round),
    maxRows,
  );
  const rows: StackedRow[] = spans.map((span) => {
    const seconds = sumBy(view.rounds, (round) => (isIn(span, round.round) ? round.seconds : 0));
    const parts = view.hospitals.map((hospital, index) => ({
      style: seriesStyle(index),
      value: trained(hospital.id, span),
    }));
    const others = { style: restStyle, value: Math.max(0, seconds - totalOf(parts)) };
    return { name: say.rounds(span), parts: [...parts, others], note: written(seconds) };
  });
  const chart = stackedBars({
    id: 'timeline-chart',
    title: say.timeOf,
    description: rows.map((row) => `${row.name}: ${row.note}.`).join(' '),
    rows,
    max: Math.max(...rows.map((row) => totalOf(row.parts))),
    formatTick: written,
  });
  if (chart === null) return null;
  const byRound = table(
    hospitals.rounds,
    [learning.columns.round, hospitals.title, learning.loss, view.say.figures.time],
    view.rounds.map((round) => [
      numbers.count(round.round),
      numbers.count(round.hospitals),
      numbers.number(reportedLoss(round.loss) ?? Number.NaN, 3),
      written(round.seconds),
    ]),
  );
  const series = [...(isServers ? [] : hospitalItems(view)), rest];
  return section({
    id: 'timeline',
    heading: say.timeline,
    help: isServers ? say.timelineHelpServer : say.timelineHelp,
    blocks: [{ kind: 'legend', series }, chart, folded(view.say.page.table, byRound)],
  });
}
