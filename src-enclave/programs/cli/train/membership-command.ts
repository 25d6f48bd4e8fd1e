// Implements `cloister audit privacy`, which runs membership inference attacks on the user's own model. It shows, before the model is
// shared, what a recipient could learn about who was in the training data.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { orFail } from '../../../common/base/failure.ts';
import type { AttackResult } from '../../../ml/training/dp/membership.ts';
import { testMembership, type MembershipTest } from '../../../workflows/runs/evaluation/membership-test.ts';
import { plural } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { parseSimulateOptions, parseTrainOptions } from './parse-options.ts';
import { withDatasets, type WithDatasets } from './run-datasets.ts';
import { watchInterrupts } from '../interrupts.ts';
import { StudyFolder } from '../../../workflows/runs/study-folder.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { jobOfAgreement } from '../../../workflows/runs/study-job.ts';
import { optionalText } from '../read-flags.ts';
import { isSealedStudy } from '../../hospital/folder-identity.ts';
import type { DataQuestions } from '../../hospital/data-questions.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { auditStudyModel } from '../../hospital/study-audit.ts';
import { describeMemorisation, plainText } from '../../../workflows/runs/release/privacy-statements.ts';

/** Returns the command that created a run folder. @throws Failure run-missing if the folder is not a run. */
function commandOf(folder: string): 'simulate' | 'train' {
  return orFail(
    'run-missing',
    `${folder} is not a run folder. Pass a folder created by cloister train or simulate, or a hospital’s study folder.`,
    () => {
      const text = readFileSync(join(folder, 'plan.json'), 'utf8');
      return z.object({ command: z.enum(['simulate', 'train']) }).parse(JSON.parse(text)).command;
    },
  );
}

type Audit = (
  folder: string,
  asked: Invocation,
  datasets: WithDatasets,
  signal: AbortSignal,
) => Promise<MembershipTest>;

const auditRun: Audit = async (folder, { given, context }, { flags, machine, open }, signal) => {
  const parse = commandOf(folder) === 'train' ? parseTrainOptions : parseSimulateOptions;
  await context.confine?.({ named: [folder, given], own: [folder] });
  return await testMembership(folder, parse({ ...flags, resume: folder }, machine), signal, open);
};

const auditStudy: Audit = async (folder, { given, context }, { flags, machine, open, store }, signal) => {
  const study = new StudyFolder(folder);
  const [{ invitation, termsHash }, agreement] = [await study.invitation(), await study.agreement()];
  if (agreement === null) throw failureFor('not-approved', 'termsNotAgreed');
  const { threads, hasChosenThreads } = parseTrainOptions(
    flags['threads'] === undefined ? {} : { threads: flags['threads'] },
    machine,
  );
  const text = Buffer.from(await study.invitationBytes()).toString();
  const place = { invitation: text, officeKey: null, folder, storeRoot: context.storeRoot, threads };
  const agreed = jobOfAgreement(agreement, invitation.terms, place, false);
  const job = {
    ...agreed,
    threads,
    hasChosenThreads,
    data: { ...agreed.data, data: optionalText(flags, 'data') ?? agreed.data.data },
  };
  const registered = agreement.data !== null && 'dataset' in agreement.data ? agreement.data : undefined;
  const key = registered || (await isSealedStudy(folder)) ? (await store()).vault.folderKey(termsHash) : null;
  const refusals = job.data.data === null ? null : await open.refusals();
  await context.confine?.({ named: [given, job.data, invitation.terms.model.name], own: [folder] });
  const data: DataQuestions = {
    folderKey: async () => key,
    refusals: async () => refusals,
    openData: async () =>
      await (await open({ ...expectDefined(registered, 'dataset'), termsHash, kind: 'evaluate' })).read(),
    // No round is trained, and opening the rows has checked the permission.
    expectPermitted: async () => {},
  };
  return await auditStudyModel(job, data, signal);
};

/** @throws Failure. */
export async function runMembershipCommand(folder: string, asked: Invocation): Promise<void> {
  const { context, print } = asked;
  const audit = new StudyFolder(folder).hasInvitation() ? auditStudy : auditRun;
  const watch = watchInterrupts(context, () => context.stderr.write('Stopping.\n'));
  try {
    const found = await withDatasets(asked, async (datasets) => await audit(folder, asked, datasets, watch.signal));
    const memorised = found.memorisation === null ? [] : [plainText(describeMemorisation(found.memorisation))];
    print({ ...found }, [...describeTest(found), ...memorised]);
  } finally {
    watch.stop();
  }
}

const asPercent = (share: number): string => String(Math.round(100 * share));

function describeAttack({ right, error, found }: AttackResult): string {
  return `accuracy ${asPercent(right)}% ± ${asPercent(2 * error)} (chance: 50%); detects ${asPercent(found)}% of training texts at 1% false positives`;
}

function describeTest({ attacks, learned, others, allowed }: MembershipTest): readonly string[] {
  if (attacks === null) return ['There are too few texts for a membership inference test.'];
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
      : [`This model’s differential privacy limits the accuracy of any such attack to ${asPercent(allowed)}%.`]),
  ];
}
