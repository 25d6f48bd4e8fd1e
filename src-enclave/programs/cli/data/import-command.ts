// Implements `cloister import`, which goes through the steps in common/schemas/datasets/import-steps.ts with answers from flags, a file or the
// terminal. An interrupted import keeps the answers given so far.

import { resolve } from 'node:path';
import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { typedText } from '../../../data/readers/typed-text.ts';
import {
  hasHiddenRows,
  importAnswerSchemas,
  importAnswersSchema,
  importStepIds,
  type ImportAnswers,
} from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { flagOf } from '../../../common/options/option.ts';
import { isConsentProblem } from '../../../common/schemas/datasets/refusals.ts';
import { openDoubts } from '../../../common/schemas/datasets/plausibility.ts';
import type { TryTraining } from '../../../data/registry/training-sample.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import { rowsOf } from '../../../data/registry/card-facts.ts';
import { formatCount } from '../../../reports/format.ts';
import { printable, type Invocation, type GivenFlags } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { optionalText, readGivenOrInput } from '../read-flags.ts';
import { answerImport, describeOutcome, withAnswers } from './import-answering.ts';
import { answerFlagNames, sourceOfFlags, withConsent, withFlags } from './import-flags.ts';
import { withLabelColumn, withStoredRoles } from './import-label-column.ts';
import { describeProblem, describeSource } from './import-messages.ts';
import { joinFlags } from '../study/join-table-flags.ts';
import { openHospital } from '../open-hospital.ts';
import { terminalPrompter, type Prompter } from '../prompter.ts';
import { openImportSession, type ImportSession } from './import-session.ts';
import { permissionFlagNames } from './permission-flags.ts';
import { describePermission } from './signing-flags.ts';
import { restoreAfterImport } from '../../../data/registry/versions/restore-values.ts';
import { describeWithdrawal } from './withdrawal-messages.ts';
import { describeRestored } from './restore-command.ts';
import { asksSameQuestion, modelUse } from '../../../data/registry/table/model-in-use.ts';
import { runFolders } from '../../../data/registry/run-traces.ts';

/** @throws Failure. */
export async function runImport(
  source: string | null,
  asked: Invocation,
  asking: Prompter | null = terminalPrompter(asked),
  tryTraining?: TryTraining,
  detectors?: Detectors,
): Promise<ExitCode> {
  const { given, isJson, context, print } = asked;
  const answers = await answersOf(given);
  const resumed = optionalText(given, 'resume');
  const cancelled = optionalText(given, 'cancel');
  const isListing = given['list'] === true;
  if ([source, resumed, cancelled, isListing ? 'list' : null].filter((way) => way !== null).length !== 1)
    throw new Failure(
      'option-invalid',
      'Specify exactly one of: a source to import, --resume ID, --cancel ID or --list.',
    );
  // The paths to read are not known yet if they are in the stored data (`--resume`) or may be typed at a prompt. In those cases every file
  // stays readable.
  const isOpen = resumed !== null || (answers === null && given['printAnswers'] !== true && asking !== null);
  const data = await openHospital(asked, { mayCreate: true, prompter: asking });
  const { signal, sessionFor, close } = openImportSession(asked, { data, study: null, tryTraining, detectors });
  try {
    if (isListing) {
      const found = await data.imports.list();
      print(
        { imports: found.map(shown) },
        found.length === 0 ? 'There are no unfinished imports.' : found.map(describeOpen),
      );
      return exitCodes.ok;
    }
    if (cancelled !== null) {
      await data.imports.view(cancelled);
      await data.imports.cancel(cancelled);
      print({ cancelled }, `Deleted the unfinished import ${cancelled}. No dataset was registered.`);
      return exitCodes.ok;
    }
    await context.confine?.({
      named: [source, given, answers],
      reads: isOpen ? ['/'] : [],
      own: runFolders(data.datasets),
    });
    const joined = { ...sourceOfFlags(given), ...joinFlags(source ?? '', given) };
    const withJoin = (read: ImportAnswers['source']) => importAnswerSchemas.source.parse({ ...read, ...joined });
    let begun =
      resumed === null
        ? await data.imports.begin(resolve(source ?? ''), withJoin(answers?.source), { signal })
        : await data.imports.view(resumed);
    if (resumed !== null && Object.keys(joined).length > 0) {
      begun = await data.imports.answer(resumed, 'source', withJoin(answers?.source ?? begun.answers.source));
      delete answers?.source;
    }
    const session = sessionFor(begun.fileName);
    if (given['printAnswers'] === true) {
      if (resumed === null) await data.imports.cancel(begun.id);
      const hidden = hasHiddenRows(begun.facts) ? { source: { hiddenRows: 'leave-out', ...begun.answers.source } } : {};
      const [proposed, aboutLabel] = withLabelColumn(withConsent(session.suggested(begun), given), begun.facts.source);
      const all = { ...proposed, ...answerPlaceholders, ...begun.answers, ...hidden };
      context.stdout.write(`${JSON.stringify(all, null, 2)}\n`);
      if (aboutLabel !== null && begun.answers.fields === undefined)
        context.stderr.write(`note: ${printable(aboutLabel)}\n`);
      for (const problem of begun.problems.filter(({ code }) => code === 'join-open'))
        context.stderr.write(`note: ${printable(describeProblem(problem))}\n`);
      for (const { message } of isJson ? [] : (begun.facts.source?.notes ?? []))
        context.stderr.write(`note: ${printable(message)}\n`);
      return exitCodes.ok;
    }
    session.say(describeSource(begun));
    const ready =
      answers === null
        ? await discardedOnFailure(
            begun,
            session,
            resumed === null && asking === null,
            async () => await answerImport(begun, session, asking),
          )
        : await fromFile(
            begun,
            withConsent(
              { task: begun.answers.task, fields: begun.answers.fields, ...withFlags(answers, given) },
              given,
            ),
            session,
            resumed === null,
          );
    if (ready === null) return openExit(await data.imports.view(begun.id), answers !== null, asked);
    const card = await data.imports.sign(ready.id, {
      ...session,
      onCertificate: (certificate) => session.say(describeWithdrawal(certificate, null)),
    });
    if (card.version > 1 && !asksSameQuestion(data, card, card.version - 1)) {
      const model = modelUse(data, card).modelOutOfUse ? ' Its model is no longer in use.' : '';
      context.stderr.write(
        `warning: This import replaces the dataset ${card.dataset}, which had another task or label column.${model} To keep both, import under different names.\n`,
      );
    }
    const consents = data.records.consentsOf(card.dataset).filter(({ version }) => version === card.version);
    const report = await restoreAfterImport(data, card.dataset, context.nowMs());
    const { version: newest } = data.datasets.version(card.dataset, null).card;
    const restored = describeRestored(card.dataset, newest, report);
    const earlierValues = report instanceof Failure ? { error: report.code } : { version: newest, ...report };
    print(
      {
        card,
        consent: ready.facts.consent,
        consents: consents.map(({ id }) => id),
        ...(restored.length > 0 && { earlierValues }),
      },
      [
        `${card.signatures.length === 0 ? 'Not signed yet' : 'Signed'}. Dataset ${card.title}, version ${card.version}, is ${consents.length === 0 || card.toLabel ? 'registered' : 'ready'} under the name ${card.dataset} (${formatCount(rowsOf(card))} rows).`,
        card.identifiers.summary,
        ...restored,
        ...(card.toLabel !== undefined
          ? [
              `The ${restored.length > 0 ? 'new ' : ''}rows have no labels yet. Label them on the dataset’s page in the app.`,
            ]
          : consents.length === 0
            ? [
                'Only test runs can use this dataset until it has a permission. To add one, run: cloister consent add --from FILE',
              ]
            : consents.flatMap(({ id, study }) => [
                `The dataset may be used ${describePermission(data, id)}.`,
                `Recorded permission ${id}. To train, run: cloister train --dataset ${card.dataset} --study ${study}`,
              ])),
      ],
    );
    return exitCodes.ok;
  } finally {
    close();
    data.close();
  }
}

/** A script is corrected and started again, so its new import is discarded unless it was interrupted. */
async function discardedOnFailure<Result>(
  { id }: ImportView,
  { data, signal }: ImportSession,
  isNewScript: boolean,
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (isNewScript && !signal.aborted) await data.imports.cancel(id);
    throw error;
  }
}

/** Applies the answers from an answers file. Returns null if a step is still unresolved. */
async function fromFile(
  begun: ImportView,
  answers: ImportAnswers,
  session: ImportSession,
  isNew: boolean,
): Promise<ImportView | null> {
  const steps = importStepIds.filter((step) => !(isNew && step === 'source'));
  const view = await discardedOnFailure(
    begun,
    session,
    isNew,
    async () => await withAnswers(begun, steps, answers, session),
  );
  session.say(describeOutcome(view));
  return view.state === 'ready-to-sign' ? view : null;
}

function openExit(view: ImportView, isByFile: boolean, { print, context, isJson }: Invocation): ExitCode {
  const { problems } = view;
  const doubts = openDoubts(view);
  const isRefused = problems.some(({ code }) => code === 'language-not-covered');
  // A scheduled job may keep only standard error, where a patient's refusal must not be missing.
  for (const problem of isJson ? [] : problems.filter(isConsentProblem))
    context.stderr.write(`error: ${printable(describeProblem(problem))}\n`);
  print({ open: shown(view), problems, consent: view.facts.consent, ...(doubts.length > 0 && { doubts }) }, [
    ...problems
      .filter((problem) => !isConsentProblem(problem))
      .map((problem) => `${problem.isBlocking ? 'error' : 'note'} (${problem.step}): ${describeProblem(problem)}`),
    `The dataset is not registered yet. Resume with cloister import --resume ${view.id}${isByFile ? ' --answers FILE' : ''}, or delete the import with --cancel ${view.id}.`,
  ]);
  return isRefused ? exitCodes.policyRefuses : exitCodes.badInput;
}

function shown({ id, fileName, createdAtMs, state, step }: ImportView) {
  return { id, fileName, createdAt: new Date(createdAtMs).toISOString(), state, step };
}

function describeOpen({ id, fileName, state, step }: ImportView): string {
  return `${id}  ${fileName}  ${state === 'ready-to-sign' ? 'ready to sign' : `next step: ${step}`}`;
}

/**
 * Placeholders for the steps that only a person can answer. If the sign-off is left as printed, the import rejects it and names the field.
 */
const answerPlaceholders = {
  permission: { when: 'later' },
  'sign-off': { name: '', statements: { noOtherIdentifiers: false, mayWithdraw: false }, secondName: null },
};

const maxAnswersLength = 1_000_000;

async function answersOf(given: GivenFlags): Promise<ImportAnswers | null> {
  const path = optionalText(given, 'answers');
  if (path === null) return null;
  const other = [...answerFlagNames, ...permissionFlagNames, 'project', 'sponsor', 'purpose', 'hospital', 'sign'].find(
    (name) => name in given,
  );
  if (other !== undefined)
    throw new Failure(
      'option-invalid',
      `${flagOf(other)} cannot be combined with --answers. Put it in the answers file.`,
    );
  const text = await typedText(await readGivenOrInput(path, 'answers file'));
  if (text.length > maxAnswersLength)
    throw new Failure('option-invalid', 'The answers file is larger than 1 MB. Check the path passed to --answers.');
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new Failure('option-invalid', 'The answers file is not valid JSON. Use --print-answers to get a template.');
  }
  const parsed = importAnswersSchema.safeParse(withStoredRoles(value));
  if (parsed.success) return parsed.data;
  throw new Failure('option-invalid', `The answers file is invalid: ${describeIssues(parsed.error)}.`);
}

/** Describes up to five problems at once, so that the user can correct the file in one go. */
function describeIssues({ issues }: z.ZodError): string {
  const described = issues.map((issue) => {
    const where = issue.path.join('.');
    if (issue.code === 'too_small' && issue.origin === 'string') return `${where} is empty`;
    return where === '' ? issue.message : `${where}: ${issue.message}`;
  });
  return described.slice(0, 5).join('; ');
}
