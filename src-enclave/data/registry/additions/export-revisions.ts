// Collects what one FHIR export says about earlier letters and patients while it is read. It holds their IDs, so it is never shown or logged.

import { z } from 'zod';
import type { RevisionObserver } from '../../readers/source-types.ts';
import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';

export const exportRevisionsSchema = z.object({
  retractions: z.array(z.object({ reference: z.string(), recency: z.number() })),
  links: z.array(z.tuple([z.string(), z.string()])),
});
export type ExportRevisions = z.infer<typeof exportRevisionsSchema>;

export const noRevisions = (): ExportRevisions => ({ retractions: [], links: [] });

/** @param columns The use of each column. What an export says about patients applies only if its patient IDs are the dataset's. */
export function revisionObserver(into: ExportRevisions, columns: Readonly<Record<string, string>>): RevisionObserver {
  const hasPatients = columns['person'] === 'person';
  return {
    addRetraction(resource) {
      if (hasPatients || !resource.reference.startsWith('Patient/')) into.retractions.push(resource);
    },
    addLink(patientId, otherId) {
      if (hasPatients && patientId !== '') into.links.push([patientId, otherId]);
    },
  };
}

/** Stored letters are known only by their resource IDs, which a conditional delete or a reference by identifier does not give. */
export function unresolvedNotes({ retractions }: ExportRevisions): readonly DataNote[] {
  const isUnresolved = retractions.some(({ reference }) => reference === '' || reference.includes('?'));
  return isUnresolved ? [noteOf('retraction-without-id')] : [];
}
