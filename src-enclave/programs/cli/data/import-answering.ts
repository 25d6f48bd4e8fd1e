// Answers an import's steps from flags and prompts, for `cloister import` and `cloister join --data`. With `--sign`, or without a terminal,
// the suggestions are accepted and only what remains open is asked for or refused.

import { Failure } from '../../../common/base/failure.ts';
import { withFreeName, type ImportAnswers, type ImportStepId } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { isConsentProblem } from '../../../common/schemas/datasets/refusals.ts';
import { quoteIfSafe } from '../../../data/readers/safe-to-quote.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';
import { describeConsentReading } from './consent-reading-prompts.ts';
import { describeProblem, describeReading, describeSplit } from './import-messages.ts';
import { describeMissingPermission, permissionOfFlags } from './import-permission.ts';
import { answerOnTerminal, signOffOfFlags } from './import-prompts.ts';
import { describeLabels } from './import-reading.ts';
import type { ImportSession } from './import-session.ts';

/** Stores the answers to these steps, and does the work that they allow. */
export async function withAnswers(
  { id }: ImportView,
  steps: readonly ImportStepId[],
  answers: ImportAnswers,
  session: ImportSession,
): Promise<ImportView> {
  const { imports } = session.data;
  for (const step of steps)
    if (answers[step] !== undefined) await imports.answer(id, step, answers[step], session.signal);
  return await imports.work(id, session);
}

/** Says how the consent, the rows and the split were read. */
export function describeOutcome(view: ImportView): readonly string[] {
  const { consent } = view.facts;
  // A reading that is only proposed is not applied, so its counts would mislead.
  const showsConsent = consent?.state !== 'proposed' || view.problems.some(isConsentProblem);
  return [
    ...(showsConsent ? describeConsentReading(consent, view.answers.task?.dataset ?? '') : []),
    ...describeReading(view),
    ...describeLabels(view),
    ...describeSplit(view),
  ];
}

const useNames = {
  text: 'text',
  pair: 'second text',
  answer: 'label',
  person: 'patient ID',
  date: 'date',
  group: 'subgroup',
};

function describeColumns({ answers }: ImportView): string {
  const columns = Object.entries(answers.fields?.columns ?? {});
  const parts = Object.entries(useNames).flatMap(([use, name]) => {
    const names = columns.flatMap(([column, own]) => (own === use ? [column] : []));
    return names.length > 0 ? [`${name} ${quoteIfSafe(names)}`] : use === 'person' ? ['no patient ID'] : [];
  });
  return printable(`Columns used: ${parts.join('; ')}.`);
}

const openProblems = ({ problems }: ImportView) =>
  problems.filter(({ isBlocking, code }) => isBlocking && code !== 'unanswered');

/** Returns the suggestions with the flags applied. Near-duplicates are kept in one set, and only a named dataset is replaced. */
function proposedAnswers(view: ImportView, session: ImportSession): ImportAnswers {
  const { task, split, ...others } = session.suggested(view);
  return session.withConsent({
    ...others,
    task: task && (view.answers.task ? task : withFreeName(task, new Set(session.data.datasets.names()))),
    split: split && { ...split, duplicates: 'one-side' },
  });
}

/** Returns the steps that the terms or a flag settle, so that a terminal does not ask for them. */
function settledSteps({ given, study }: ImportSession, { fields }: ImportAnswers): readonly ImportStepId[] {
  if (study !== null)
    return ['task', ...(fields?.schema === undefined ? [] : ['fields' as const]), 'minimise', 'split'];
  return [...('ignoreCase' in given ? ['minimise' as const] : []), ...('split' in given ? ['split' as const] : [])];
}

/**
 * Returns the import when it is ready to sign, or null if the steward has stopped at the reading of consent.
 * @throws Failure not-permitted or option-invalid, which lists everything that is open, if there is no terminal to ask on.
 */
export async function answerImport(
  begun: ImportView,
  session: ImportSession,
  prompter: Prompter | null,
): Promise<ImportView | null> {
  const proposed = proposedAnswers(begun, session);
  const signOff = signOffOfFlags(session.given);
  if (prompter !== null && signOff === null)
    return await answerOnTerminal(
      await withAnswers(begun, settledSteps(session, proposed), proposed, session),
      session,
      prompter,
    );
  // Invalid flags are refused before the whole source is read.
  const missing = describeMissingPermission({ ...begun, answers: { ...begun.answers, task: proposed.task } }, session);
  let view = await withAnswers(begun, ['task', 'fields', 'minimise', 'identifiers', 'split'], proposed, session);
  if (missing === null && openProblems(view).length === 0) {
    const permission = view.answers.permission ?? (await permissionOfFlags(view, session));
    view = await withAnswers(
      view,
      ['permission', 'sign-off'],
      { permission, 'sign-off': signOff ?? undefined },
      session,
    );
  }
  const isReady = view.state === 'ready-to-sign';
  session.say([describeColumns(view)]);
  if (!isReady && prompter !== null) return await answerOnTerminal(view, session, prompter);
  session.say(describeOutcome(view));
  if (isReady) {
    session.say(view.problems.map((problem) => `note: ${describeProblem(problem)}`));
    return view;
  }
  const problems = openProblems(view);
  const isRefused = missing !== null || problems.some(({ code }) => code === 'language-not-covered');
  const reasons = ['No dataset was registered.', ...problems.map(describeProblem), missing ?? []].flat();
  throw new Failure(isRefused ? 'not-permitted' : 'option-invalid', printable(reasons.join(' ')));
}
