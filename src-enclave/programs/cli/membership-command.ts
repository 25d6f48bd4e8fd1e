// Implements `cloister audit privacy`, which runs membership inference attacks on the user's own model. It shows, before the model is
// shared, what a recipient could learn about who was in the training data.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { orFail } from '../../common/base/failure.ts';
import type { AttackResult } from '../../ml/training/dp/membership.ts';
import { testMembership, type MembershipTest } from '../../workflows/runs/evaluation/membership-test.ts';
import { plural } from '../../reports/format.ts';
import type { Invocation } from './invocation.ts';
import { parseSimulateOptions, parseTrainOptions } from './parse-options.ts';
import { withDatasets } from './run-datasets.ts';
import { watchInterrupts } from './interrupts.ts';

/** Returns the command that created a run folder. @throws Failure run-missing if the folder is not a run. */
function commandOf(folder: string): 'simulate' | 'train' {
  return orFail(
    'run-missing',
    `${folder} is not a run folder. Pass a folder created by cloister train or simulate.`,
    () => {
      const text = readFileSync(join(folder, 'plan.json'), 'utf8');
      return z.object({ command: z.enum(['simulate', 'train']) }).parse(JSON.parse(text)).command;
    },
  );
}

/** @throws Failure. */
export async function runMembershipCommand(folder: string, asked: Invocation): Promise<void> {
  const { context, print } = asked;
  const command = commandOf(folder);
  await context.confine?.({ named: [folder, asked.given], own: [folder] });
  const watch = watchInterrupts(context, () => context.stderr.write('Stopping.\n'));
  try {
    await withDatasets(asked, async ({ flags, machine, open }) => {
      const parse = command === 'train' ? parseTrainOptions : parseSimulateOptions;
      const options = parse({ ...flags, resume: folder }, machine);
      const found = await testMembership(folder, options, watch.signal, open);
      print({ ...found }, describeTest(found));
    });
  } finally {
    watch.stop();
  }
}

const asPercent = (share: number): string => String(Math.round(100 * share));

function describeAttack({ right, error, found }: AttackResult): string {
  return `accuracy ${asPercent(right)}% ± ${asPercent(2 * error)} (chance: 50%); detects ${asPercent(found)}% of training texts at 1% false positives`;
}

function describeTest({ attacks, learned, others, allowed }: MembershipTest): readonly string[] {
  const best = attacks.loss.right > attacks.ratio.right ? attacks.loss : attacks.ratio;
  const isFound = best.right - 2 * best.error > 0.5;
  return [
    `Membership inference tests whether someone with the model can tell if it was trained on a given text. Tested on ${plural(learned, 'training text', 'training texts')} and ${others} held-out texts:`,
    `Loss attack             ${describeAttack(attacks.loss)}`,
    `Reference-model attack  ${describeAttack(attacks.ratio)}`,
    isFound
      ? 'The model leaks which texts it was trained on. Share it only with people who may know this, or retrain it, and any adapter that it started from, with --epsilon.'
      : 'Neither attack does clearly better than chance. Other attacks might; only differential privacy (--epsilon) limits all of them.',
    ...(allowed === null
      ? []
      : [`This run’s differential privacy limits the accuracy of any such attack to ${asPercent(allowed)}%.`]),
  ];
}
