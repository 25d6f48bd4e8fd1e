// Answers an import's permission step from flags or prompts, and records the project and the ethics approval if they are new. The project
// comes from an invitation or from `--project`.

import { expectDefined } from '../../../common/base/expect.ts';
import { duoTerms } from '../../../common/schemas/datasets/dataset.ts';
import type { ImportAnswer } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { permittedUseSoFar, studyOfTerms, type Joining } from '../../../common/schemas/datasets/joining.ts';
import { outlineOfCard, type Signing } from '../../../common/schemas/datasets/signing.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { printable, type GivenFlags } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';
import { optionalText } from '../read-flags.ts';
import type { ImportSession } from './import-session.ts';
import { permissionFlagNames } from './permission-flags.ts';
import {
  describeMissingFlags,
  missingSigningFlags,
  recordsIn,
  recordsOfSigning,
  signingOfFlags,
} from './signing-flags.ts';
import { askSigning, askValidUntil } from './signing-prompts.ts';

/** The import's own sign-off supplies the signatures, so the form is validated with these in their place. */
const laterSignatures = { name: 'first steward', secondName: 'second steward' };

/** Returns null if there is no project, so that the permission is postponed. */
function joiningOf(view: ImportView, session: ImportSession, given: GivenFlags): Joining | null {
  const records = recordsIn(session.data);
  const known = { card: outlineOfCard(view.answers.task?.dataset ?? '', false), records, atMs: session.nowMs() };
  if (session.study !== null) return { ...session.study, ...known };
  const title = optionalText(given, 'project');
  if (title === null) return null;
  const terms = { title, office: optionalText(given, 'sponsor') ?? '', purpose: optionalText(given, 'purpose') ?? '' };
  const project = session.data.records.list('study').find(({ id }) => id === title);
  return { ...known, terms, termsHash: null, project };
}

const lacksProject = (joining: Joining, field: 'office' | 'purpose'): boolean =>
  joining.terms[field] === '' && studyOfTerms(joining) === null;

/** Names every flag that an import without prompts still needs for its permission and signature. Returns null if there is none. */
export function describeMissingPermission(view: ImportView, session: ImportSession): string | null {
  const { given, study } = session;
  const joining = view.answers.permission === undefined ? joiningOf(view, session, given) : null;
  const isSigned = optionalText(given, 'sign') !== null || view.answers['sign-off'] !== undefined;
  const wantsProject = [...permissionFlagNames, 'sponsor', 'purpose', 'hospital'].some((name) => name in given);
  const missing = [
    ...(joining === null && wantsProject && view.answers.permission === undefined ? ['--project TITLE'] : []),
    ...(joining && lacksProject(joining, 'office') ? ['--sponsor NAME'] : []),
    ...(joining && lacksProject(joining, 'purpose') ? ['--purpose TEXT'] : []),
    ...(joining
      ? missingSigningFlags(joining, { ...signingOfFlags(joining, given, study?.invitedAs), ...laterSignatures })
      : []),
    ...(isSigned ? [] : ['--sign STEWARD']),
  ];
  return missing.length === 0 ? null : describeMissingFlags(missing, joining);
}

async function recordProject(joining: Joining, form: Signing, { data }: ImportSession) {
  const records = recordsOfSigning(joining, { ...form, ...laterSignatures });
  for (const record of records) if (record.kind !== 'consent') await addRecord(data, record, joining.atMs);
  const { hospital, study, approval, agreement, lawfulBasis, validUntil, permittedUse } = expectDefined(
    records.find((record) => record.kind === 'consent'),
    'permission',
  );
  return { when: 'now', hospital, study, approval, agreement, lawfulBasis, validUntil, permittedUse } as const;
}

/** @throws Failure not-permitted, option-invalid, record-invalid. */
export async function permissionOfFlags(view: ImportView, session: ImportSession): Promise<ImportAnswer<'permission'>> {
  const joining = joiningOf(view, session, session.given);
  if (joining === null) return { when: 'later' };
  return await recordProject(joining, signingOfFlags(joining, session.given, session.study?.invitedAs), session);
}

/** Returns the ID of a recorded project, the title of a new one, or null. */
async function askProject({ data }: ImportSession, prompter: Prompter): Promise<string | null> {
  const projects = data.records.list('study').map(({ id, title }) => ({ value: id, name: printable(title) }));
  // A record's ID cannot have a space.
  const [another, none] = ['a new project', 'none yet'];
  const chosen = await prompter.select(
    'Project that may use the dataset. Without one, only test runs can use it.',
    [...projects, ...[another, none].map((name) => ({ value: name, name }))],
    projects[0]?.value ?? none,
  );
  return chosen === none ? null : chosen === another ? await prompter.input('Title of the project') : chosen;
}

const termNames: ReadonlyMap<string, string> = new Map(Object.entries(duoTerms));

/** Asks for the limits of a permission that is given without an invitation. */
async function askLimits(joining: Joining, form: Signing, prompter: Prompter): Promise<Signing> {
  const approval = joining.records.find((record) => record.id === form.approval);
  const validUntil =
    form.validUntil === '' && approval?.kind === 'approval'
      ? await askValidUntil(joining, prompter, approval.validUntil)
      : form.validUntil;
  if (form.permittedUse !== undefined) return { ...form, validUntil };
  const soFar = permittedUseSoFar(joining, studyOfTerms(joining));
  const chosen = await prompter.select(
    'Permitted use of the data',
    [
      { value: '', name: soFar.map(({ code }) => termNames.get(code) ?? code).join('; ') },
      ...Object.entries(duoTerms).map(([value, name]) => ({ value, name: `${name} (${value})` })),
    ],
    '',
  );
  if (chosen === '') return { ...form, validUntil };
  const value = await prompter.input('Disease, country or date that this use refers to, if any', '');
  return { ...form, validUntil, permittedUse: [{ code: chosen, value: value.trim() || null }] };
}

/** @throws Failure not-permitted, option-invalid, record-invalid, cancelled. */
export async function askPermission(
  view: ImportView,
  session: ImportSession,
  prompter: Prompter,
): Promise<ImportAnswer<'permission'>> {
  const { given, study } = session;
  const named =
    joiningOf(view, session, given) ??
    joiningOf(view, session, { ...given, project: await askProject(session, prompter) });
  if (named === null) return { when: 'later' };
  const office = lacksProject(named, 'office') ? await prompter.input('Sponsor') : named.terms.office;
  const purpose = lacksProject(named, 'purpose') ? await prompter.input('Purpose') : named.terms.purpose;
  const joining = { ...named, terms: { ...named.terms, office, purpose } };
  const form = await askSigning(joining, signingOfFlags(joining, given, study?.invitedAs), prompter);
  const hasLimits = study === null && form.name === '';
  return await recordProject(joining, hasLimits ? await askLimits(joining, form, prompter) : form, session);
}
