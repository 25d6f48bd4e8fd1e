// `.ci/run` runs the core of the study tests, and leaves their further variants to `.ci/release` (docs/guides/testing.md).

export const isCore = process.env['CLOISTER_STUDIES'] === 'core';

/** Returns only the first `count` variants in the core, and otherwise all of them. */
export const firstInCore = <Variant>(count: number, variants: readonly Variant[]): readonly Variant[] =>
  isCore ? variants.slice(0, count) : variants;
