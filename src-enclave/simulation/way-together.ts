// A simulation whose person left open how its hospitals train together: its rows decide, and it says why.

import { expectDefined } from '../base/expect.ts';
import type { SimulateOptions } from '../protocol/options/run-options.ts';
import { isSecure } from '../protocol/wire/aggregation-rule.ts';
import { describeTogether } from '../report/describe-together.ts';
import { proposeTogether, type Proposal } from '../training/federated/choose-together.ts';
import { warmupFraction } from '../training/recipe.ts';
import { steppingPlan } from '../training/federated/stepping-plan.ts';
import { withFittingBatch } from '../runs/plan/fitting-batch.ts';
import type { PreparedRun } from '../runs/prepare-run.ts';
import { planHeadSteps } from '../training/head-first/head-plan.ts';
import { areLong } from '../training/batching/windows.ts';
import { supports } from '../protocol/tasks/index.ts';

type Whole = { readonly prepared: PreparedRun; readonly options: SimulateOptions };

/** The run whose hospitals train together, with the numbers of the recipe for all their rows. */
async function inSteps({ prepared, options }: Whole): Promise<Whole> {
  const { plan, frozen, texts } = prepared;
  const { rounds, open } = options;
  // Under noise nothing follows from the rows.
  const hasNoise = options.epsilon !== null;
  const head = frozen && !hasNoise && { headSteps: await planHeadSteps(frozen.session, frozen.initial) };
  const federation = { ...expectDefined(plan.federation, 'federation'), together: 'steps' as const, ...head };
  const passes = Math.round(rounds * options.epochs);
  // A run that goes on, or is done again, keeps what it began with.
  const fitted = options.resume.kind === 'no' && !hasNoise ? open : [];
  // Versions that cut every text gave their sample a length of its own.
  const wasFirstLook = !options.readsWhole && options.data === null && options.dataset === null;
  const { task, train: rows } = plan.data;
  const isLong = frozen !== null && !hasNoise && areLong(texts.train);
  const isMasked = isSecure(options.aggregate);
  const length = steppingPlan({ task, rounds, passes, batch: options.batch, open: fitted, isLong, isMasked }).lengthFor(
    rows,
  );
  const { batch } = length;
  const numbers = {
    epochs: length.passes / rounds,
    learningRate: options.learningRate * length.rateShare,
    headLearningRate: options.headLearningRate * length.rateShare,
  };
  // What follows from the losses needs labels to compare them with.
  const watched = options.restarts && supports(task, 'restarts') ? { restarts: options.restarts } : null;
  const isLengthOpen = watched !== null && !wasFirstLook && !isLong && open.includes('epochs');
  const followed = { ...watched, ...(isLengthOpen ? { isLengthOpen } : {}) };
  const training = {
    ...plan.training,
    ...numbers,
    ...followed,
    batchSize: batch,
    warmupFraction: options.warmup ?? warmupFraction,
  };
  return {
    prepared: { ...prepared, plan: { ...plan, federation, training } },
    options: { ...options, ...numbers, batch, together: 'steps' },
  };
}

function proposalFor({ prepared, options }: Whole): Proposal {
  const { plan, definition } = prepared;
  const { hospitals, headSteps } = expectDefined(plan.federation, 'federation');
  const { rounds, epochs, batch, line } = options;
  // Every round has as many.
  const perRound = Math.ceil((Math.round(rounds * epochs) * Math.ceil(plan.data.train / batch)) / rounds);
  return proposeTogether({
    labelCounts: hospitals.map(({ labelCounts }) => labelCounts),
    steps: (headSteps?.steps ?? 0) + rounds * perRound,
    adapterBytes: definition.layout.length * Float32Array.BYTES_PER_ELEMENT,
    megabitsPerSecond: line,
  });
}

/** With the way that the rows ask for, and the numbers that fit them. `reason` is a sentence; null where a person chose. */
export async function withWayTogether(whole: Whole): Promise<Whole & { readonly reason: string | null }> {
  const { options } = whole;
  if (options.together === 'steps') return { ...(await inSteps(whole)), reason: null };
  if (options.together === 'rounds') return { ...withFittingBatch(whole.prepared, options), reason: null };
  const together = await inSteps(whole);
  const proposal = proposalFor(together);
  const reason = describeTogether(proposal, options.line, null);
  if (proposal.together === 'steps') return { ...together, reason };
  return { ...withFittingBatch(whole.prepared, { ...options, together: 'rounds' }), reason };
}
