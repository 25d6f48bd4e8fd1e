// Pure functions that arrange a server's attestation checks for the Trust page: which passed, which were not performed and, after a
// refusal, which failed.

import type { ServerProof, StudyView } from '../../../src-main/contract/index.ts';

/** The attestation checks, in the order in which the page shows them. */
export const checkIds = [
  'root',
  'certificate',
  'report',
  'settings',
  'firmware',
  'software',
  'connection',
  'machine',
] as const;
export type CheckId = (typeof checkIds)[number];

const kinds = [
  'intel-dcap',
  'amd-snp',
  'aws-nitro',
  'azure-vtpm',
  'google-confidential-space',
  'tpm2',
  'simulated',
] as const;
type ProofKind = (typeof kinds)[number];
const classes = ['hardware', 'delegated', 'device', 'transparency', 'simulated'] as const;
export type ProofClass = (typeof classes)[number];

/** Returns the kind of evidence. A kind that this version does not know is treated as `simulated`, which proves the least. */
export function kindOf({ kind }: Pick<ServerProof, 'kind'>): ProofKind {
  return kinds.find((known) => known === kind) ?? 'simulated';
}

export function classOf(proof: Pick<ServerProof, 'class'>): ProofClass {
  return classes.find((known) => known === proof.class) ?? 'simulated';
}

type Checks = ServerProof['checks'];

const verdictOf = (checks: Checks, id: CheckId): string | undefined => checks.find((check) => check.id === id)?.verdict;

/** Returns the checks that passed. Checks that a platform does not have are omitted rather than shown as passed. */
export function provedSteps({ checks }: Pick<ServerProof, 'checks'>): readonly CheckId[] {
  return checkIds.filter((id) => verdictOf(checks, id) === 'proved');
}

export function openSteps({ checks }: Pick<ServerProof, 'checks'>): readonly CheckId[] {
  return checkIds.filter((id) => verdictOf(checks, id) === 'not-checked');
}

type RefusedStep = { readonly id: CheckId; readonly outcome: 'held' | 'failed' | 'notChecked' };

export function refusedSteps({
  checks,
}: Pick<NonNullable<StudyView['progress']['refusal']>, 'checks'>): readonly RefusedStep[] {
  return checkIds.map((id) => {
    const verdict = verdictOf(checks, id);
    return { id, outcome: verdict === 'proved' ? 'held' : verdict === 'failed' ? 'failed' : 'notChecked' };
  });
}

/** Converts the evidence's fields into display lines, keeping the vendor's field names and skipping null values and empty lists. */
export function factLines(
  facts: Readonly<Record<string, unknown>>,
): readonly { readonly term: string; readonly value: string }[] {
  return Object.entries(facts).flatMap(([term, value]) => {
    if (value === null || value === undefined) return [];
    if (Array.isArray(value) && value.length === 0) return [];
    return [{ term, value: typeof value === 'string' ? value : JSON.stringify(value) }];
  });
}

const strengths = {
  hardware: 'hardware',
  delegated: 'hardware',
  device: 'partial',
  transparency: 'partial',
  simulated: 'simulated',
} as const;

/** A partial proof shows which software runs, but not that it runs in an enclave. */
export const strengthOf = (proof: Pick<ServerProof, 'class'>) => strengths[classOf(proof)];
