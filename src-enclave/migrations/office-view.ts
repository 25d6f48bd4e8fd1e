// Reads what a study office's view tells about a study whose server, of an earlier release, kept no record of participation.

import type { OfficeView } from '../common/schemas/study/office.ts';

/** Returns the hospitals that contributed to any round. The list is empty with secure aggregation, under which they were not stored. */
export const unrecordedContributors = ({ completed }: OfficeView): string[] => [
  ...new Set(completed.flatMap(({ contributions }) => contributions.map(({ hospital }) => hospital))),
];
