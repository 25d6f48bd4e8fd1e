// Fills the form with which a data steward permits a dataset's use from the flags of `cloister import` and `cloister join`, and names the
// flags that are still missing.

import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { flagOf } from '../../../common/options/option.ts';
import { researchKinds } from '../../../common/options/research-kinds.ts';
import { duoTerms } from '../../../common/schemas/datasets/dataset.ts';
import { dayOf } from '../../../common/schemas/datasets/days.ts';
import { studyOfTerms, type Joining } from '../../../common/schemas/datasets/joining.ts';
import { lawfulBases, type GovernanceRecord } from '../../../common/schemas/datasets/records.ts';
import {
  approvalsToChoose,
  knownSigning,
  signed,
  signingProblems,
  type Signing,
  type SigningProblem,
} from '../../../common/schemas/datasets/signing.ts';
import { coversUses, usesOfOptions, type StatedUses } from '../../../common/schemas/datasets/stated-uses.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalChoice, optionalText } from '../read-flags.ts';

export const recordsIn = ({ records }: Pick<HospitalData, 'records'>): Joining['records'] =>
  (['study', 'approval', 'agreement', 'consent'] as const).flatMap((kind): Joining['records'] => records.list(kind));

function validUntilOf(given: GivenFlags, today: string): string {
  const day = optionalText(given, 'validUntil');
  if (day === null || (z.iso.date().safeParse(day).success && day >= today)) return day ?? '';
  throw new Failure('option-invalid', `--valid-until must be a date such as ${today}, and must not be in the past.`);
}

function permittedUseOf(given: GivenFlags): Signing['permittedUse'] {
  return optionalText(given, 'permittedUse')
    ?.split(/,\s*(?=DUO:)/)
    .map((term) => {
      const [code = '', ...value] = term.split('=').map((part) => part.trim());
      if (Object.hasOwn(duoTerms, code)) return { code, value: value.join('=') || null };
      throw new Failure(
        'option-invalid',
        '--permitted-use takes terms of the Data Use Ontology, such as DUO:0000006,DUO:0000046 or DUO:0000007=thrombosis.',
      );
    });
}

/** @throws Failure option-invalid if the flags would have no effect, because the terms or the project say something else. */
function usesOfFlags(joining: Joining, given: GivenFlags): StatedUses {
  const uses = usesOfOptions({
    research: optionalChoice(given, 'research', researchKinds),
    disease: optionalText(given, 'disease'),
    commercial: optionalChoice(given, 'commercial', ['yes', 'no']),
  });
  const stated: Readonly<Record<string, unknown>> = joining.terms.uses ?? {};
  if (Object.entries(uses ?? {}).some(([name, value]) => (stated[name] ?? value) !== value))
    throw new Failure(
      'option-invalid',
      'The study’s terms state another use than --research, --disease or --commercial. Remove the flag, or ask the study office to correct the terms.',
    );
  const project = studyOfTerms(joining);
  if (project !== null && !coversUses(project.uses, uses))
    throw new Failure(
      'option-invalid',
      `The project ${project.id} is recorded with another use than --research, --disease or --commercial states.`,
    );
  return uses ?? {};
}

/** An approval of another project is used only if `--reference` names it. A later end date makes it a renewed approval. */
function approvalOfFlags(joining: Joining, given: GivenFlags, known: Signing) {
  const number = optionalText(given, 'reference')?.trim() ?? '';
  const committee = optionalText(given, 'committee')?.trim() ?? '';
  const validUntil = validUntilOf(given, dayOf(joining.atMs));
  const recorded = approvalsToChoose(joining).find((one) =>
    number === ''
      ? committee === '' && one.id === known.approval
      : one.number === number && [one.committee, ''].includes(committee),
  );
  if (recorded === undefined) return { approval: 'new', number, committee, validUntil };
  const isRenewed = number !== '' && validUntil > recorded.validUntil;
  return { approval: isRenewed ? 'new' : recorded.id, number, committee: recorded.committee, validUntil };
}

/**
 * The signatures come only from the flags, never from an earlier permission.
 * @param invitedAs The hospital's name in the study, if there is one.
 * @throws Failure option-invalid.
 */
export function signingOfFlags(joining: Joining, given: GivenFlags, invitedAs = ''): Signing {
  const known = knownSigning(joining, invitedAs);
  return {
    ...approvalOfFlags(joining, given, known),
    hospital: optionalText(given, 'hospital') ?? known.hospital,
    lawfulBasis: optionalChoice(given, 'legalBasis', lawfulBases) ?? known.lawfulBasis,
    uses: usesOfFlags(joining, given),
    permittedUse: permittedUseOf(given),
    name: optionalText(given, 'sign') ?? '',
    secondName: optionalText(given, 'secondSign') ?? '',
  };
}

function flagsFor(problem: SigningProblem, form: Signing): readonly string[] {
  switch (problem) {
    case 'approval':
    case 'newApproval':
      return [
        ...(form.committee === '' ? ['--committee NAME'] : []),
        ...(form.number === '' ? ['--reference NUMBER'] : []),
        ...(form.validUntil === '' ? ['--valid-until DATE'] : []),
      ];
    case 'ended':
    case 'until':
      return ['--valid-until DATE'];
    case 'hospital':
    case 'disease':
      return [`${flagOf(problem)} NAME`];
    case 'basis':
      return [`--legal-basis ${lawfulBases.join('|')}`];
    case 'research':
      return [`--research ${researchKinds.join('|')}`];
    case 'commercial':
      return ['--commercial yes|no'];
    case 'name':
      return ['--sign STEWARD'];
    case 'secondName':
      return ['--second-sign OTHER_STEWARD'];
    case 'use':
      return [];
  }
}

export const missingSigningFlags = (joining: Joining, form: Signing): readonly string[] =>
  signingProblems(joining, form).flatMap((problem) => flagsFor(problem, form));

/** Lists the missing flags in one sentence, and the recorded approvals if one of them could be named instead. */
export function describeMissingFlags(missing: readonly string[], joining: Joining | null): string {
  const recorded = joining === null ? [] : approvalsToChoose(joining).map(({ number }) => `“${number}”`);
  const reuse =
    recorded.length > 0 && missing.includes('--reference NUMBER')
      ? ` If a recorded ethics approval also covers this use, its --reference is enough: ${recorded.join(', ')}.`
      : '';
  return `Run the command in a terminal, or add: ${missing.join(', ')}.${reuse}`;
}

/**
 * Returns the records that the form gives, without storing them. `--valid-until` also shortens a permission under a recorded approval.
 * @throws Failure not-permitted.
 */
export function recordsOfSigning(joining: Joining, form: Signing): readonly GovernanceRecord[] {
  const missing = missingSigningFlags(joining, form);
  if (missing.length > 0)
    throw new Failure('not-permitted', `The permission is incomplete. ${describeMissingFlags(missing, joining)}`);
  const records = signed(joining, form);
  if (typeof records === 'string')
    throw new Failure(
      'not-permitted',
      `The permitted uses of ${joining.card.dataset} do not include this kind of research, or its commercial use. No permission was recorded.`,
    );
  return records.map((record) =>
    record.kind === 'consent' && form.validUntil !== '' && form.validUntil < record.validUntil
      ? { ...record, validUntil: form.validUntil }
      : record,
  );
}

/** Says what the steward has permitted, because the terms and earlier records supply much of it. */
export function describePermission({ records }: Pick<HospitalData, 'records'>, id: string): string {
  const { study, approval, lawfulBasis, validUntil } = records.get(id, 'consent');
  const { title, uses } = records.get(study, 'study');
  const basis =
    approval === null ? 'for public data' : `under ethics approval ${records.get(approval, 'approval').number}`;
  const commerce =
    uses.isCommercial === null ? 'commercial use not stated' : uses.isCommercial ? 'commercial' : 'non-commercial';
  return `${basis} of the project ${title} (${uses.research.join(' and ')} research, ${commerce}), on the legal basis ${lawfulBasis}, until ${validUntil}`;
}
