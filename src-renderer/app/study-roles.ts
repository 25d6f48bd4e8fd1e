// Joins the two lists that the main process keeps, of this hospital's studies and of the studies for which this computer is the study
// office, so that a study in both lists is shown once.

import { hospitalNameIn, type OfficeRecord, type StudyTerms, type StudyView } from '../../src-main/contract/index.ts';

/** This computer's roles in one study: a hospital (`study`), the study office (`office`), or both. */
export type StudyRoles = {
  /** The ID in the address of the study's page: the hospital's if there is one, or else the office's. */
  readonly id: string;
  readonly title: string;
  /** Null while the office's folder has not been read. */
  readonly terms: StudyTerms | null;
  readonly study: StudyView | null;
  readonly office: OfficeRecord | null;
};

/** Two studies of a consortium have the same key, and may have the same title. */
export const isOfficeOf = (office: OfficeRecord, { officeKey, terms }: StudyView): boolean =>
  office.study?.officeKey === officeKey &&
  office.study.study === terms.id &&
  office.study.terms.consortium?.nonce === terms.consortium?.nonce;

export function rolesOfHospital(study: StudyView, offices: readonly OfficeRecord[] | null): StudyRoles {
  const office = offices?.find((one) => isOfficeOf(one, study)) ?? null;
  return { id: study.id, title: study.terms.title, terms: study.terms, study, office };
}

/** Returns one entry for each study. A computer that joined a study as two hospitals has an entry for each of them. */
export function allStudies(
  studies: readonly StudyView[] | null,
  offices: readonly OfficeRecord[] | null,
): readonly StudyRoles[] {
  const joined = (studies ?? []).map((study) => rolesOfHospital(study, offices));
  const others = (offices ?? []).filter((office) => !joined.some((roles) => roles.office === office));
  return [
    ...joined,
    ...others.map((office) => ({
      id: office.id,
      title: office.study?.title ?? office.folderName,
      terms: office.study?.terms ?? null,
      study: null,
      office,
    })),
  ];
}

/** Finds a study by the ID of either role. */
export function findStudy(all: readonly StudyRoles[], id: string): StudyRoles | undefined {
  return all.find(({ study, office }) => study?.id === id || office?.id === id);
}

/** Returns a hospital's real name, or its identifier if no name is known. Only the office knows the names of hospitals added later. */
export const hospitalNameOf = ({ terms, office }: StudyRoles, id: string): string =>
  hospitalNameIn({ names: office?.names ?? terms?.names }, id);

/** Returns a study's title for a list. It names the hospital if this computer joined a study of that title as another hospital too. */
export function listedTitle(roles: StudyRoles, studies: readonly StudyView[] | null): string {
  const { title, study } = roles;
  if (study === null) return title;
  const isAmbiguous = (studies ?? []).some(
    ({ terms, hospital }) => terms.title === title && hospital !== study.hospital,
  );
  return isAmbiguous ? `${title} (${hospitalNameOf(roles, study.hospital)})` : title;
}
