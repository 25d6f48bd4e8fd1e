// Finishes a run that was started by a release without the linear stage. Such a run saves only its fine-tuning and refits its head and
// word-count model when it resumes, so the earlier fitting code is kept to give it the same result. No new run uses this folder.

import { expectDefined } from '../../../../common/base/expect.ts';
import { wordLogits, plusWords, type WordHead } from '../../../model/heads/word-head.ts';
import { countLabels } from '../../collapse-detection.ts';
import { mixOf, priorOffsets, priorShare } from '../../linear/label-prior.ts';
import { shifted } from '../frozen-model.ts';
import type { ClassifierInputs } from '../head-first.ts';
import type { Learned } from '../learned.ts';
import { fitBlend, lossOf, type Blend, type HeldOut } from './blend.ts';
import { fitHead, fitWords } from './fit-parts.ts';
import { planTuning } from '../../linear/tuning-plan.ts';

/** A fine-tuned adapter is kept only if its validation loss is this many nats lower than the linear model's. */
const margin = 3;
/** A model has learned nothing if its loss is at least this fraction of the label prior's loss. */
const maxLossShare = 0.95;
const minCases = 20;

export async function* learnAsBefore<Event>(inputs: ClassifierInputs<Event>): AsyncGenerator<Event, Learned, void> {
  const { frozen, evaluator, train, validation, tune } = inputs;
  const { classes } = frozen.features;
  const { prior, loss: priorLoss } = mixOf(train, classes);
  const validationOf = async (parameters: Float32Array, words: WordHead | null): Promise<HeldOut[]> => {
    const logits = await frozen.logitsAt(parameters, validation, inputs);
    return validation.map(({ target, source = [] }, row) => ({
      target,
      model: expectDefined(logits[row], 'logits'),
      words: words && wordLogits(words, source),
    }));
  };
  const assemble = (
    start: Float32Array,
    counted: WordHead | null,
    { plain, best }: Record<'plain' | 'best', Blend>,
    rows: readonly HeldOut[],
  ): Learned => {
    const shiftOf = (blend: Blend) => prior.map((share) => ((blend.prior - (1 - priorShare)) * share) / blend.scale);
    const [ofPlain, ofBest] = [shiftOf(plain), shiftOf(best)];
    const parameters = frozen.withHead(shifted(frozen.headOf(start), ofPlain), start);
    const words =
      counted === null || best.words === 0
        ? null
        : {
            ...counted,
            weight: counted.weight.map((weight) => best.words * weight),
            bias: counted.bias.map((value, at) => best.words * value + (ofBest[at] ?? 0) - (ofPlain[at] ?? 0)),
          };
    const logitsOf = (row: HeldOut) =>
      ofBest.map((shift, at) => (row.model[at] ?? 0) + best.words * (row.words?.[at] ?? 0) + shift);
    const logits: Learned['logits'] = async (texts) =>
      (await frozen.logitsAt(parameters, texts, inputs)).map((row, at) => plusWords(row, words, texts[at]?.source));
    const decision = evaluator.fitDecision(rows.map(logitsOf), rows);
    return { parameters, words, decision, logits, baseline: null, isTuned: false };
  };

  const fitted = await fitHead(frozen, train, inputs);
  const words = inputs.countsWords ? await fitWords(train, classes, inputs) : null;
  const folded = train.map(({ target }, row) => ({
    target,
    model: expectDefined(fitted.folded[row], 'logits'),
    words: words?.folded[row] ?? null,
  }));
  const [blends, start] = [await fitBlend(folded, prior), frozen.withHead(fitted.head)];
  const heldOut = await validationOf(start, words?.head ?? null);
  const linear = assemble(start, words?.head ?? null, blends, [...folded, ...heldOut]);
  const hasLearned = (blend: Blend): boolean => lossOf(folded, blend, prior) < maxLossShare * train.length * priorLoss;
  const [validationLoss, cases] = [lossOf(heldOut, blends.best, prior), Math.min(...countLabels(validation, classes))];
  const hasFewCases = classes === 2 && cases < minCases && cases < validation.length / 4;
  const canGain = validationLoss >= 2 * margin && !hasFewCases;
  if (tune === null || (hasLearned(blends.best) && !canGain && !inputs.settings.isTuningAsked)) return linear;

  const initial = hasLearned(blends.plain) ? linear.parameters : frozen.initial;
  const plan = planTuning(inputs.settings, null);
  const tuned = yield* tune({ plan, train, validation, start: initial, labelOffsets: priorOffsets(prior, 'plain') });
  const kept = linear.words && (words?.head ?? null);
  const rows = await validationOf(tuned, kept);
  const after = await fitBlend(rows, prior);
  if (hasLearned(blends.best) && lossOf(rows, after.best, prior) + margin >= validationLoss) return linear;
  return { ...assemble(tuned, kept, after, rows), isTuned: true };
}
