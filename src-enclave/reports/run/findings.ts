// Summarises a run in one figure and one sentence that its numbers support, as chosen by common/schemas/results/run-finding.ts. It makes no
// claims about patients or care.

import { caseMessages, largeFigures } from '../../common/i18n/case-messages.ts';
import { findingLines } from '../../common/i18n/finding-messages.ts';
import { isNotUsable, findingOf, type Finding as Found } from '../../common/schemas/results/run-finding.ts';
import { mainTest, scoreOf, type RunView } from './run-view.ts';

export type Finding = {
  readonly verdict: 'few' | 'guessing' | 'gain' | 'noGain' | 'worse' | 'measured' | 'unfinished';
  readonly figure: string;
  readonly figureLabel: string;
  readonly sentence: string;
  readonly detail: string;
  /** Further paragraphs, on the baseline, cross-validation and truncated text. */
  readonly more?: readonly string[];
};

function figureOf(
  found: Exclude<Found, { kind: 'none' }>,
  { say: { findings: say }, numbers, language }: RunView,
): Pick<Finding, 'verdict' | 'figure' | 'figureLabel'> {
  switch (found.kind) {
    case 'few':
    case 'measured':
      return { verdict: found.kind, figure: numbers.percent(found.measured.share), figureLabel: say.accuracy };
    case 'guessing':
      return {
        verdict: 'guessing',
        figure: numbers.percent(found.measured.share),
        figureLabel: say.guessing({ share: numbers.percent(found.commonest) }),
      };
    case 'gain':
    case 'noGain':
    case 'worse':
      return {
        verdict: found.kind,
        figure: say.points({ difference: numbers.points(100 * found.difference.difference) }),
        figureLabel:
          found.measure === undefined
            ? say.gain
            : say.gainBy({ measure: caseMessages[language].measures[found.measure] }),
      };
    case 'perplexity':
    case 'worsePerplexity':
    case 'unlearned':
      return {
        verdict: isNotUsable(found)
          ? 'guessing'
          : ({ perplexity: 'measured', worsePerplexity: 'worse', unlearned: 'guessing' } as const)[found.kind],
        figure: numbers.perplexity(found.perplexity),
        figureLabel: say.perplexity,
      };
  }
}

/** Returns a run's headline, which never claims more than its numbers support. */
export function findMain(view: RunView): Finding {
  const { findings: say } = view.say;
  const main = mainTest(view);
  if (main === null || scoreOf(view, main.metrics) === null)
    return {
      verdict: 'unfinished',
      figure: say.none,
      figureLabel: say.noneLabel,
      sentence: say.noneSentence,
      detail: say.noneDetail,
    };
  const localOnly = view.result?.localOnly ?? null;
  const found = findingOf({ test: main.metrics, localOnly, guessing: main.guessing, hiding: view.plan.privacy });
  if (found.kind === 'none') throw new TypeError('an evaluated run must have a finding');
  const [sentence = '', detail = '', ...more] = findingLines(found, view.language);
  const said = { sentence, detail, more };
  const [large] = largeFigures(main.metrics, view.language) ?? [];
  const figure = figureOf(found, view);
  // For a rare finding, the number of cases found takes precedence over the gain as the headline figure.
  if (large === undefined || ('difference' in found && found.cases === undefined && found.labelled === undefined))
    return { ...figure, ...said };
  const written = large.unit === undefined ? large.figure : `${large.figure} ${large.unit}`;
  return { verdict: figure.verdict, figure: written, figureLabel: large.label, ...said };
}
