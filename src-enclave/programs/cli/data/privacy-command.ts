// Implements `cloister dataset privacy`, which shows how much of a dataset's differential privacy budget has been spent, and sets that
// budget.

import { Failure } from '../../../common/base/failure.ts';
import { auditScales } from '../../../common/schemas/datasets/audit-event.ts';
import { attackAccuracyPercent, fallbackDelta, type PrivacyAccount } from '../../../common/schemas/dp/dp-plan.ts';
import { setPrivacyBudget, privacyAccount, formatEpsilon } from '../../../data/registry/privacy-account.ts';
import { relatedIn } from '../../../data/registry/same-people.ts';
import { plural } from '../../../reports/format.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';
import { hasPatientIds } from '../../../common/schemas/datasets/dataset.ts';

/**
 * @param scale The audit log stores the value as a whole multiple of 1 / `scale`, so a smaller value cannot be stored.
 * @throws Failure option-invalid.
 */
function numberFlag(given: GivenFlags, name: string, otherwise: number, scale: number, max: number): number {
  const min = 1 / scale;
  const value = given[name] === undefined ? otherwise : Number(given[name]);
  if (value >= min && value <= max) return value;
  throw new Failure('option-invalid', `--${name} must be a number from ${min} to ${max}.`);
}

/** @throws Failure dataset-missing, vault-locked, passphrase-wrong, option-invalid, disk-full. */
export async function runPrivacyCommand(name: string, asked: Invocation): Promise<void> {
  const { given, print } = asked;
  await withHospital(asked, {}, async (data) => {
    const { dataset, split } = data.datasets.version(name, null).card;
    const delta = numberFlag(given, 'delta', fallbackDelta, auditScales.delta, 0.1);
    if (given['budget'] !== undefined) {
      const epsilon = numberFlag(given, 'budget', 0, auditScales.epsilon, 1000);
      await setPrivacyBudget(data.log, dataset, { epsilon, delta });
    }
    const account = await privacyAccount(data.log, dataset, relatedIn(data));
    print({ dataset, ...account }, describeAccount(account, hasPatientIds(split)));
  });
}

function describeAccount(account: PrivacyAccount, isByPerson: boolean): readonly string[] {
  const { budget, delta, epsilon, runs, withoutNoise, sharedWith } = account;
  return [
    ...(sharedWith === undefined
      ? []
      : [
          `Shared    with ${sharedWith.join(', ')}: these datasets have patients in common, so their spending adds up and the smallest budget applies`,
        ]),
    `Budget    ${budget === null ? 'none, so runs are not limited (set one with --budget)' : `ε ${formatEpsilon(budget)} (δ ${delta}); a run stops before it would exceed the budget`}`,
    `Spent     ε ${formatEpsilon(epsilon)} by ${plural(runs.length, 'run', 'runs')} with differential privacy. From these models, an attacker can guess whether a given ${isByPerson ? 'patient' : 'row'} is in the data with at most ${attackAccuracyPercent(account)}% accuracy (chance: 50%)`,
    ...runs.map(
      ({ run, steps, epsilon: own }) => `          ${run}: ε ${formatEpsilon(own)}, ${plural(steps, 'step', 'steps')}`,
    ),
    ...(withoutNoise === 0
      ? []
      : [
          `Warning   ${plural(withoutNoise, 'run', 'runs')} used this dataset without differential privacy, so there is no limit on what those models may reveal`,
        ]),
  ];
}
