// Describes what was read from one FHIR Consent, by the general rules or by those of the German broad consent.

import type { CellMeaning } from '../../../common/schemas/datasets/consent-reading.ts';
import type { Coverage } from './fhir-coverage.ts';
import type { Rule } from './fhir-rules.ts';

export type Reading = {
  /** Null if a person has to say what the resource means. It depends only on the kind, and not on any date. */
  readonly proposed: CellMeaning | null;
  /** The rules whose periods apply if the resource is a consent, and those that apply if it is a refusal. */
  readonly permissions: readonly Rule[];
  readonly denials: readonly Rule[];
  readonly coverage: Coverage;
  /** True for a broad consent that has only other policies than the one for research. */
  readonly omitsResearch?: boolean;
};
