// Measures on CodiEsp whether proposals beat random order, and how often the advice on when to stop changes during a session of 300 labels.
// The advice is compared with a rule that ignores uncertainty: every ten labels, a gain of 0.01 AUROC over half the labels means "helping".
//
//   node tests/bench/labelling.ts DATA_FOLDER [--tasks cancer,rare,chapters] [--seeds 5] [--vectors FILE]
//
// --vectors keeps the encoded texts for later runs.

import { parseArgs } from 'node:util';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { sumBy } from '../../src-enclave/common/base/sums.ts';
import { fitLabelModel } from '../../src-enclave/workflows/runs/labelling/label-model.ts';
import { meanAndDeviation, meanAuroc, openCodiEsp, startSession } from './labelling-sessions.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'cancer,rare,chapters' },
    seeds: { type: 'string', default: '5' },
    vectors: { type: 'string' },
  },
});
const say = (line: string): boolean => process.stdout.write(`${line}\n`);
const codiEsp = await openCodiEsp(expectDefined(positionals[0], 'DATA_FOLDER'), values.vectors);

const chaptersOf: Readonly<Record<string, readonly string[]>> = {
  cancer: ['C'],
  rare: ['F'],
  chapters: ['C', 'E', 'I', 'K', 'N'],
};
const stops = [50, 100, 200];

async function adviceWithoutInterval(session: Awaited<ReturnType<typeof startSession>>): Promise<string> {
  const [labelled, aside] = [session.labelled(), session.aside()];
  const auroc = meanAuroc(session.ranker(), aside, 5);
  if (auroc === null || aside.length < 25) return 'too-few';
  const earlier = await fitLabelModel(labelled.slice(0, labelled.length >> 1), session.shape);
  return auroc - (meanAuroc(earlier, aside, 5) ?? 0.5) >= 0.01 ? 'helping' : auroc < 0.7 ? 'not-learning' : 'level';
}

async function label(codes: readonly string[], seed: number, proposes: boolean) {
  const session = await startSession(codiEsp, { codes, seed, proposes });
  const [aurocs, advice, pointAdvice]: [number[], string[], string[]] = [[], [], []];
  for (let labels = 10; labels <= (proposes ? 300 : 200); labels += 10) {
    await session.labelTen();
    advice.push(session.learner.gain?.verdict ?? 'too-few');
    if (proposes) pointAdvice.push(await adviceWithoutInterval(session));
    if (!stops.includes(labels)) continue;
    aurocs.push(meanAuroc(await fitLabelModel(session.labelled(), session.shape), session.test) ?? 0.5);
  }
  return { aurocs, advice, pointAdvice };
}

const withoutRepeats = (verdicts: readonly string[]): readonly string[] =>
  verdicts.filter((verdict, at) => verdict !== verdicts[at - 1]);

/** A reversal is a change between two verdicts that recommend something, even if the advice was undecided in between. */
function changesIn(sessions: readonly (readonly string[])[]): string {
  const count = (ignored: readonly string[]): number =>
    sumBy(sessions, (all) => Math.max(0, withoutRepeats(all.filter((one) => !ignored.includes(one))).length - 1));
  const decided = sessions.filter((all) => all.some((one) => one !== 'too-few' && one !== 'unclear')).length;
  return `${count(['too-few', 'unclear'])} reversals, ${count(['too-few'])} changes, ${decided} sessions with a recommendation`;
}

say('| task | labels | proposed | at random | seeds won |');
const notes = [];
for (const task of values.tasks.split(',')) {
  const codes = expectDefined(chaptersOf[task], task);
  const runs = [];
  for (let seed = 1; seed <= Number(values.seeds); seed++)
    runs.push({ proposed: await label(codes, seed, true), random: await label(codes, seed, false) });
  for (const [at, labels] of stops.entries()) {
    const proposed = runs.map((run) => expectDefined(run.proposed.aurocs[at], 'result'));
    const random = runs.map((run) => expectDefined(run.random.aurocs[at], 'result'));
    const won = proposed.filter((auroc, seed) => auroc > (random[seed] ?? 1)).length;
    say(`| ${task} | ${labels} | ${meanAndDeviation(proposed, 3)} | ${meanAndDeviation(random, 3)} | ${won} |`);
  }
  notes.push(
    `${task}, without intervals: ${changesIn(runs.map(({ proposed }) => proposed.pointAdvice))}`,
    `${task}, the screen's advice: ${changesIn(runs.map(({ proposed }) => proposed.advice))}`,
    ...runs.map(({ proposed }) => `  ${withoutRepeats(proposed.advice).join(' → ')}`),
  );
}
for (const note of notes) say(note);
