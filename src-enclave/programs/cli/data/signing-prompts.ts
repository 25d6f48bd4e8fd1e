// Asks on the terminal for those parts of a permission that neither the flags nor the records give.

import { z } from 'zod';
import { researchKinds } from '../../../common/options/research-kinds.ts';
import { dayOf } from '../../../common/schemas/datasets/days.ts';
import { studyOfTerms, type Joining } from '../../../common/schemas/datasets/joining.ts';
import { lawfulBases } from '../../../common/schemas/datasets/records.ts';
import { approvalsToChoose, signingProblems, type Signing } from '../../../common/schemas/datasets/signing.ts';
import type { StatedUses } from '../../../common/schemas/datasets/stated-uses.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';

const choicesOf = (values: readonly string[]) => values.map((value) => ({ value, name: value }));

export async function askValidUntil({ atMs }: Joining, prompter: Prompter, given?: string): Promise<string> {
  const today = dayOf(atMs);
  const check = (text: string): string | null =>
    z.iso.date().safeParse(text).success && text >= today ? null : `Enter a date such as ${today}, or a later one.`;
  return await prompter.input('Valid until', given, check);
}

/** An approval of another project is offered, but is never the default. */
async function askApproval(joining: Joining, form: Signing, prompter: Prompter): Promise<Partial<Signing>> {
  const recorded = approvalsToChoose(joining).map(({ id, number, validUntil }) => ({
    value: id,
    name: printable(`${number}, valid until ${validUntil}`),
  }));
  if (recorded.length > 0 && form.number === '') {
    const choices = [{ value: '', name: 'another approval' }, ...recorded];
    const approval = await prompter.select('Ethics approval that covers this use', choices, '');
    if (approval !== '') return { approval };
  }
  return {
    committee: form.committee || (await prompter.input('Ethics committee')),
    number: form.number || (await prompter.input('Reference number of its approval')),
    validUntil: form.validUntil || (await askValidUntil(joining, prompter)),
  };
}

async function askUses(stated: StatedUses, prompter: Prompter): Promise<StatedUses> {
  const kind = stated.research ?? (await prompter.select('Kind of research', choicesOf(researchKinds), 'health'));
  const research = researchKinds.find((one) => one === kind);
  const disease = research === 'disease' ? (stated.disease ?? (await prompter.input('Disease'))) : undefined;
  if (stated.isCommercial !== undefined) return { ...stated, research, disease };
  const answer = await prompter.select(
    'Is the use commercial or for profit?',
    choicesOf(['unknown', 'no', 'yes']),
    'unknown',
  );
  return { research, disease, isCommercial: answer === 'unknown' ? undefined : answer === 'yes' };
}

/** Completes the form, apart from its signatures. */
export async function askSigning(joining: Joining, given: Signing, prompter: Prompter): Promise<Signing> {
  const hospital = given.hospital || (await prompter.input('Name of this hospital'));
  const basis = given.lawfulBasis ?? (await prompter.select('Legal basis', choicesOf(lawfulBases)));
  let form = { ...given, hospital, lawfulBasis: lawfulBases.find((one) => one === basis) ?? null };
  const problems = signingProblems(joining, form);
  if (problems.includes('newApproval')) form = { ...form, ...(await askApproval(joining, form, prompter)) };
  if (problems.includes('until')) form = { ...form, validUntil: await askValidUntil(joining, prompter) };
  // A steward who signs by flag is asked about the use only if the permission depends on it.
  const isUseOpen = problems.some((problem) => ['research', 'disease', 'commercial'].includes(problem));
  if (studyOfTerms(joining) === null && (isUseOpen || form.name === ''))
    form = { ...form, uses: await askUses({ ...form.uses, ...joining.terms.uses }, prompter) };
  return form;
}
