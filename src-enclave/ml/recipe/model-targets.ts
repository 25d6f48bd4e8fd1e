// Chooses the default targets of LoRA that depend on the model's size.

import type { TrainOptions } from '../../common/options/run-options.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';

/** Up to this width, a decoder has well under a billion parameters, and LoRA of rank 8 on all its layers takes about 20 MB. */
const maxWidthForAllTargets = 1024;
const maxRankForAllTargets = 64;

type TargetOptions = Pick<
  TrainOptions,
  'task' | 'adapter' | 'targets' | 'rank' | 'spf' | 'epsilon' | 'from' | 'resume' | 'given'
>;

/**
 * Completes `defaultTargets` once the model is known: a small generative model gets LoRA on all linear layers. That takes about five times
 * the parameters, which would cost a large model too much memory and traffic, and DP-SGD too much noise.
 */
export function withModelTargets<Options extends TargetOptions>(options: Options, hiddenSize: number): Options {
  const { task, adapter, rank, spf, epsilon, from, resume, given } = options;
  const isOpen = resume.kind === 'no' && !given.includes('targets') && (from ?? spf ?? epsilon) === null;
  const isSmall = hiddenSize <= maxWidthForAllTargets && rank <= maxRankForAllTargets;
  const targets = specOf(task).defaults.targetsIfCheap;
  return targets && adapter === 'lora' && isOpen && isSmall ? { ...options, targets } : options;
}
