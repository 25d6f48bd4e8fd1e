// Implements the `cloister consent` commands that take patient IDs. The IDs come from a file or standard input, never from the command
// line, where a shell's history would keep them.

import { basename } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { type Doubt, idKindSchema } from '../../../common/schemas/datasets/patient-consent.ts';
import { doubtsAboutList, readIdList, type IdList } from '../../../data/readers/consent/id-list.ts';
import { commitChange } from '../../../data/registry/consent/commit-change.ts';
import { planChange, type ChangeEffect } from '../../../data/registry/consent/plan-change.ts';
import type { RegisterRequest } from '../../../data/registry/consent/register-request.ts';
import { openDoubts, stewardRequest, type StewardDecision } from '../../../data/registry/consent/steward-request.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { describeDoubt, describeLifted, describePreview, describeReturn } from './decision-messages.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText, readGivenOrInput, requiredText } from '../read-flags.ts';
import { expectConfirmed, finishWithdrawal, keysIn, withConfirmation } from './withdraw-command.ts';
import { describeKeys, describeReach } from './withdrawal-messages.ts';
import type { Prompter } from '../prompter.ts';
import { isWholeList } from '../../../data/registry/consent/steward-lists.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { encodingNames } from '../../../common/schemas/datasets/source-kinds.ts';

type Action = StewardDecision['action'];

/** @throws Failure. */
export async function runDecision(action: Action, asked: Invocation): Promise<ExitCode> {
  const { given, context } = asked;
  const path = requiredText(given, 'keys');
  const dataset = optionalText(given, 'dataset');
  const idKind = optionalText(given, 'idKind') ?? undefined;
  if (dataset !== null && idKind !== undefined)
    throw new Failure('option-invalid', 'Pass either --dataset or --id-kind, not both.');
  const list = await readIdList(await readGivenOrInput(path), optionalText(given, 'column') ?? undefined);
  const date = optionalText(given, 'date') ?? undefined;
  // A file for one patient may be named after them.
  const fileName = path !== '-' && isWholeList(action) ? basename(path) : undefined;
  const request = stewardRequest({ action, keys: list.keys, dataset, idKind, date, fileName }, context.nowMs());
  if (list.codePage) asked.say([noteOf('encoding-guessed', { encoding: encodingNames[list.codePage] }).message]);
  return await withConfirmation(
    asked,
    async (data, prompter) => await applyRequest(asked, { data, prompter, action, list, request }),
  );
}

/** @throws Failure. */
export async function runIdKind(idKind: string, asked: Invocation): Promise<ExitCode> {
  if (!idKindSchema.safeParse(idKind).success)
    throw new Failure('option-invalid', 'Name the kind of patient ID with lower-case letters, digits and hyphens.');
  const request = { dataset: requiredText(asked.given, 'dataset'), idKind };
  return await withConfirmation(
    asked,
    async (data, prompter) => await applyRequest(asked, { data, prompter, request }),
  );
}

type Application = {
  readonly data: HospitalData;
  readonly prompter: Prompter | null;
  readonly request: RegisterRequest;
  readonly action?: Action;
  readonly list?: IdList;
};

function doubtsOf({ action, list }: Application, effect: ChangeEffect): readonly Doubt[] {
  // A patient may decide before their letters arrive, so the ordinary confirmation is enough for IDs that match nobody.
  const doubts = openDoubts(action, effect.doubts).filter(
    ({ kind }) => kind !== 'matches-nobody' || isWholeList(action),
  );
  return [...(list ? doubtsAboutList(list, effect.unmatched) : []), ...doubts];
}

async function applyRequest(asked: Invocation, application: Application): Promise<ExitCode> {
  const { given, context, say, print } = asked;
  const { data, prompter, request, action } = application;
  const shown = (effect: ChangeEffect) => (isWholeList(action) ? { ...effect, unmatched: [], foundAs: [] } : effect);
  const isStrict = given['requireMatch'] === true;
  const isDryRun = given['dryRun'] === true;
  const isPreviewed = isStrict || isDryRun || prompter !== null;
  const fieldsOf = (effect: ChangeEffect) => {
    const {
      people,
      rows,
      letters,
      appliesTo,
      returning,
      lifted,
      notApplied,
      stillRefused,
      stillConsenting,
      unmatched,
    } = effect;
    const doubts = doubtsOf(application, effect);
    return {
      ...keysIn(shown(effect)),
      unknownKeys: unmatched.length,
      appliesTo,
      leaving: { people, rows, letters },
      returning,
      lifted,
      liftedLetters: effect.liftedLetters,
      notApplied,
      stillRefused,
      stillConsenting,
      doubts,
    };
  };
  if (isPreviewed) {
    const { effect } = await planChange(data, request, context.nowMs());
    const nothing = { ...fieldsOf(effect), certificate: null, out: null };
    const keys = describeKeys(shown(effect));
    if (isStrict && effect.unmatched.length > 0) {
      print(nothing, [...keys, 'Nothing was withdrawn, because --require-match requires every ID to match a patient.']);
      return exitCodes.badInput;
    }
    const preview = [
      ...describePreview(effect),
      ...nothing.doubts.map((doubt) => `warning: ${describeDoubt(doubt, action)}`),
    ];
    if (isDryRun) {
      print(nothing, [...keys, ...preview, 'Nothing was changed.']);
      return exitCodes.ok;
    }
    say([...keys, ...(prompter === null ? [] : preview)]);
    await expectConfirmed(prompter, 'Record this change?');
  }
  const check = (effect: ChangeEffect): void => {
    const doubts = prompter !== null || given['confirmDoubts'] === true ? [] : doubtsOf(application, effect);
    if (doubts.length === 0) return;
    say(describeLifted(effect));
    const reasons = doubts.map((doubt) => describeDoubt(doubt, action)).join(' ');
    throw new Failure(
      'data-invalid',
      `Nothing was changed. ${reasons} If this is what you intend, add --confirm-doubts.`,
    );
  };
  const hospital = optionalText(given, 'name') ?? undefined;
  const { effect, signed, notes } = await commitChange(data, request, { nowMs: context.nowMs, hospital, check });
  const lines = [
    ...(isPreviewed ? [] : describeKeys(shown(effect))),
    ...describeReturn(effect),
    ...(signed === null ? describeReach(effect) : []),
    ...notes.map(({ message }) => `warning: ${message}`),
  ];
  if (signed === null)
    print({ ...fieldsOf(effect), certificate: null, out: null }, [...lines, 'Recorded. No stored row was withdrawn.']);
  else await finishWithdrawal(asked, data, signed, { fields: fieldsOf(effect), lines });
  return exitCodes.ok;
}
