// Implements `cloister dataset add`, which adds the rows of a file to a dataset and predicts them with the model in use.

import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { Invocation } from '../invocation.ts';
import { formatCount } from '../../../reports/format.ts';
import { type AdditionPlan, planAddition } from '../../../data/registry/additions/plan-addition.ts';
import { sayAddition, saySimilarLetter } from '../../../common/i18n/addition-messages.ts';
import { commitAddition } from '../../../data/registry/additions/store-addition.ts';
import { awaitsSteward, hasOpenDoubts } from '../../../common/schemas/datasets/consent-reading.ts';
import { expectConfirmedReading } from '../../../data/registry/consent-sources/addition-consent.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { keptConsent } from '../../../data/registry/consent-sources/kept-consent.ts';
import { withConsentFlags } from './consent-reading-flags.ts';
import { askConsentReading, describeConsentReading } from './consent-reading-prompts.ts';
import { terminalPrompter } from '../prompter.ts';
import { Failure } from '../../../common/base/failure.ts';
import { EmptySource } from '../../../data/readers/source-failure.ts';
import { predictAdded, sayPredictedBy } from './model-in-use.ts';
import { optionalText } from '../read-flags.ts';
import { watchInterrupts } from '../interrupts.ts';
import { withHospital } from '../open-hospital.ts';
import { joinFlags } from '../study/join-table-flags.ts';
import { describeWithdrawal } from './withdrawal-messages.ts';
import { wordDetectors } from '../../../workflows/runs/word-detectors.ts';
import { expectPlausible } from '../../../data/rows/plausibility.ts';
import { logOverrides } from '../../../workflows/runs/log-overrides.ts';
import { runFolders } from '../../../data/registry/run-traces.ts';

/** @throws Failure option-invalid. */
function separateRowsOf({ given }: Invocation): number[] {
  const rows = optionalText(given, 'separateRows')?.split(',').map(Number) ?? [];
  if (rows.every((row) => Number.isSafeInteger(row) && row > 0)) return rows;
  throw new Failure('option-invalid', '--separate-rows takes row numbers with commas between them, such as 3,17.');
}

/** Plans the addition, and shows how consent is read. A person at the terminal is asked where a script would have to stop. */
async function confirmedPlan(
  data: HospitalData,
  dataset: string,
  file: string,
  asked: Invocation,
  signal: AbortSignal,
): Promise<AdditionPlan> {
  const { given, context, say } = asked;
  const prompter = given['dryRun'] === true ? null : terminalPrompter(asked);
  // The values that are given for a column add to its confirmed ones.
  const kept =
    (given['consentColumn'] ?? given['consentValues']) === undefined
      ? {}
      : { consent: keptConsent(data.vault, dataset).reading };
  let answer = withConsentFlags(kept, given, dataset);
  for (;;) {
    const plan = await planAddition(data, dataset, file, context.nowMs(), {
      ...answer,
      signal,
      openDetector: wordDetectors(context).open,
      join: joinFlags(file, given),
      emptyMeansNone: given['emptyMeansNone'] === true,
      mergesPatients: given['mergePatients'] === true,
      movesLetters: given['moveLetters'] === true,
      addsErased: given['addErased'] === true,
      keepsCopies: given['keepBoth'] === true,
      ...(given['keepBoth'] === true && { similarLetters: 'keep' }),
      ...(given['replaceLetters'] === true && { similarLetters: 'replace' }),
      separateRows: separateRowsOf(asked),
    });
    const { consent: findings, consentColumns: columns = [] } = plan.summary;
    if (findings === undefined || (prompter === null && findings.state === 'proposed' && !hasOpenDoubts(findings)))
      return plan;
    say(describeConsentReading(findings, dataset));
    if (prompter === null || !awaitsSteward(findings)) {
      expectConfirmedReading(findings);
      return plan;
    }
    const changed = await askConsentReading({ dataset, answer, findings, columns }, prompter);
    if (changed === null) throw failureFor('cancelled', 'consentDraft');
    answer = changed;
  }
}

/** @throws Failure vault-locked, data-folder-in-use, and those of `planAddition` and `commitAddition`. */
export async function runAddCommand(dataset: string, file: string, asked: Invocation): Promise<void> {
  const { given, context, say, print } = asked;
  const watch = watchInterrupts(context, () => context.stderr.write('Stopping. Run the same command to continue.\n'));
  const { signal } = watch;
  await withHospital(asked, {}, async (data) => {
    await context.confine?.({ named: [file, given], own: runFolders(data.datasets) });
    const plan = await confirmedPlan(data, dataset, file, asked, signal).catch((error: unknown) => {
      if (error instanceof EmptySource && error.concerns(file)) return null;
      throw error;
    });
    if (plan === null)
      return print(
        { dataset, added: 0, changed: 0, unchanged: 0, version: null, model: null },
        'The file has no rows, so nothing was stored.',
      );
    const { summary } = plan;
    const [added, changed, unchanged] = [summary.added, summary.changed, summary.unchanged].map((rows) =>
      formatCount(rows),
    );
    say([
      `${summary.fileName}: ${added} new, ${changed} changed, ${unchanged} unchanged.`,
      ...sayAddition(summary, 'en'),
      ...(summary.similarLetters?.isOpen ? summary.similarLetters.letters : []).map((one) =>
        saySimilarLetter(one, 'en'),
      ),
    ]);
    if (given['dryRun'] === true)
      return print({ dataset, ...summary, version: null, model: null }, 'Nothing was stored.');
    expectPlausible({ name: summary.fileName, notes: summary.notes }, given['confirmReading'] === true);
    await logOverrides(data.log, { confirmReading: given['confirmReading'] });
    const before = data.datasets.version(dataset, null).card.version;
    const { card, signed } = await commitAddition(
      data,
      plan,
      context.nowMs(),
      given['replaceTexts'] === true,
      ({ certificate }) => say(describeWithdrawal(certificate, null)),
    );
    const { version } = card;
    say(
      version === before ? 'There are no new or changed rows to store.' : `Stored as version ${version} of ${dataset}.`,
    );
    const model = await predictAdded(data, dataset, asked, signal);
    for (const other of plan.others) await predictAdded(data, other.card.dataset, asked, signal);
    print({ dataset, ...summary, version, model, certificate: signed }, sayPredictedBy(model, dataset));
  }).finally(() => watch.stop());
}
