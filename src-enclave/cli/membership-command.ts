// Implements `cloister audit privacy`, which runs membership inference attacks on the user's own model. It shows, before the model is
// shared, what a recipient could learn about who was in the training data.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { orFail } from '../base/failure.ts';
import type { AttackResult } from '../training/dp/membership.ts';
import { testMembership, type MembershipTest } from '../runs/evaluation/membership-test.ts';
import { plural } from '../report/format.ts';
import type { Invocation } from './asked.ts';
import { parseSimulateOptions, parseTrainOptions } from './parse-options.ts';
import { withDatasets } from './run-datasets.ts';
import { watchInterrupts } from './interrupts.ts';

/** Returns the command that created a run folder. @throws Failure run-missing if the folder is not a run. */
function commandOf(folder: string): 'simulate' | 'train' {
  return orFail('run-missing', `${folder} is not the folder of a run. Give one that train or simulate left.`, () => {
    const text = readFileSync(join(folder, 'plan.json'), 'utf8');
    return z.object({ command: z.enum(['simulate', 'train']) }).parse(JSON.parse(text)).command;
  });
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
  return `right ${asPercent(right)} times in 100 (± ${asPercent(2 * error)}; a coin: 50); finds ${asPercent(found)} in 100 with one false alarm in 100`;
}

function describeTest({ attacks, learned, others, allowed }: MembershipTest): readonly string[] {
  const best = attacks.loss.right > attacks.ratio.right ? attacks.loss : attacks.ratio;
  const isFound = best.right - 2 * best.error > 0.5;
  return [
    `Tried on ${plural(learned, 'text', 'texts')} that this model learned from and ${others} that it did not: can somebody who has the model and a text tell which it is?`,
    `By how sure it is               ${describeAttack(attacks.loss)}`,
    `Beside a model that did not     ${describeAttack(attacks.ratio)}`,
    isFound
      ? 'It tells who was in its data. Share it only with those who may know that, or train it and any adapter that it started from again with --epsilon.'
      : 'These two attacks do no better than guessing. Others may; only noise (--epsilon) bounds them all.',
    ...(allowed === null
      ? []
      : [`The noise of this run allows nobody to be right more than ${asPercent(allowed)} times in 100.`]),
  ];
}
