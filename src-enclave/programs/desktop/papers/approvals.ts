// Finds the ethics approvals under which a run or a study used this hospital's data, for the report for a journal.

import { coversVersion } from '../../../common/schemas/datasets/dataset.ts';
import { dayOf } from '../../../common/schemas/datasets/days.ts';
import { isForTerms } from '../../../common/schemas/datasets/records.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { PaperApproval } from '../../../reports/journal/facts.ts';

type User = { readonly run: string } | { readonly termsHash: string };

/**
 * Returns the approvals of the consents that were in force when the use began. A study also gets those that were signed for its terms
 * later, because it can outlast an approval. An approval that has expired since then still counts.
 */
export function approvalsOf(
  { records, datasets }: Pick<HospitalData, 'records' | 'datasets'>,
  user: User,
): PaperApproval[] {
  return records.list('consent').flatMap((consent) => {
    const { hospital, lawfulBasis, dataset, signatures } = consent;
    if (consent.approval === null) return [];
    const [project, approval] = [records.find(consent.study), records.find(consent.approval)];
    if (project?.kind !== 'study' || approval?.kind !== 'approval') return [];
    if (consent.needsSecondSignature && signatures.length < 2) return [];
    const wasUsed = datasets.usesOf(dataset).some(({ run, kind, study, version, startedAtMs }) => {
      const [card, day] = [datasets.find(dataset, version)?.card, dayOf(startedAtMs)];
      const hadEnded = consent.validUntil < day || (consent.withdrawnAtMs ?? Infinity) < startedAtMs;
      if (study !== project.id || card === undefined || !coversVersion(consent, card) || hadEnded) return false;
      return 'run' in user
        ? run === user.run && consent.validFrom <= day && signatures.every(({ atMs }) => atMs <= startedAtMs)
        : kind === 'join' && isForTerms(consent, project, user.termsHash);
    });
    return wasUsed ? { hospital, lawfulBasis, committee: approval.committee, number: approval.number } : [];
  });
}
