// Checks a study's purpose against each Data Use Ontology term of a dataset's permitted use (Lawson et al., Cell Genomics 2021; definitions
// at https://github.com/EBISPOT/DUO). The functions are pure. A term that cannot be checked automatically, such as whether results will be
// published, is left to the steward and never counted as satisfied.

import { duoTerms, type PermittedUse } from './dataset.ts';
import type { StudyEntry } from './records.ts';

type DuoCode = keyof typeof duoTerms;

type DuoFinding = {
  readonly code: DuoCode;
  readonly verdict: 'fits' | 'conflicts' | 'undecided';
  /** The reason for the verdict, as a whole English sentence that names no person. */
  readonly reason: string;
};

type Uses = StudyEntry['uses'];
type Judge = (uses: Uses, value: string | null, on: string) => readonly [DuoFinding['verdict'], string];

const fits = (reason: string) => ['fits', reason] as const;
const conflicts = (reason: string) => ['conflicts', reason] as const;
const undecided = (reason: string) => ['undecided', reason] as const;

/** The kinds of research that count as biomedical under DUO:0000006. */
const biomedical: ReadonlySet<string> = new Set(['health', 'disease', 'genetic']);

const onlyKinds =
  (allowed: ReadonlySet<string>, name: string): Judge =>
  ({ research }) => {
    const other = research.filter((kind) => !allowed.has(kind));
    return other.length === 0
      ? fits(`The study falls under ${name}.`)
      : conflicts(`The data may be used only for ${name}, but the study includes ${other.join(' and ')} research.`);
  };

const needsStewardCheck =
  (what: string): Judge =>
  (_uses, value) =>
    undecided(`${what}${value === null ? '' : `: ${value}`}. The data steward must check that the study complies.`);

const isSameWord = (first: string | null, second: string | null): boolean =>
  first !== null && second !== null && first.trim().toLowerCase() === second.trim().toLowerCase();

const isOrMayBe = (stated: boolean | null): string => (stated === true ? 'is' : 'may be');

const judges: Readonly<Record<DuoCode, Judge>> = {
  'DUO:0000004': () => fits('Use of the data is not restricted.'),
  'DUO:0000042': () => fits('The data may be used for any research.'),
  'DUO:0000006': onlyKinds(biomedical, 'health, medical or biomedical research'),
  'DUO:0000007': ({ research, disease }, value) => {
    if (!research.includes('disease') || research.some((kind) => !biomedical.has(kind)))
      return conflicts(
        'The data may be used only for research on a specific disease, but the study is not limited to that.',
      );
    if (value === null)
      return undecided(
        'The data may be used only for research on a specific disease, but its permitted use does not name the disease.',
      );
    return isSameWord(value, disease)
      ? fits(`The study is on ${value}.`)
      : conflicts(
          `The data may be used only for research on ${value}, but the study is on ${disease ?? 'an unspecified disease'}.`,
        );
  },
  'DUO:0000011': onlyKinds(new Set(['ancestry']), 'population origins or ancestry research'),
  'DUO:0000016': onlyKinds(new Set(['genetic']), 'genetic studies'),
  'DUO:0000015': ({ research }) =>
    research.includes('methods')
      ? conflicts('The data may not be used for general methods research, but the study develops methods.')
      : fits('The study does not develop general methods.'),
  'DUO:0000018': ({ isCommercial, isForProfit }) =>
    isCommercial !== false || isForProfit !== false
      ? conflicts(
          `The data is restricted to not-for-profit, non-commercial use, but the study ${isOrMayBe(isCommercial || isForProfit)} commercial or for profit.`,
        )
      : fits('The study is neither commercial nor for profit.'),
  'DUO:0000046': ({ isCommercial }) =>
    isCommercial !== false
      ? conflicts(`The data is restricted to non-commercial use, but the study ${isOrMayBe(isCommercial)} commercial.`)
      : fits('The study is not commercial.'),
  'DUO:0000045': ({ isForProfit }) =>
    isForProfit !== false
      ? conflicts(
          `The data is restricted to not-for-profit organisations, but the sponsor ${isOrMayBe(isForProfit)} a for-profit organisation.`,
        )
      : fits('The sponsor is a not-for-profit organisation.'),
  'DUO:0000012': needsStewardCheck('The data is restricted to specific research'),
  'DUO:0000019': needsStewardCheck('Results must be published'),
  'DUO:0000020': needsStewardCheck('The study must collaborate with the data providers'),
  'DUO:0000021': () =>
    fits('Ethics approval is required. Cloister requires an approval before a study can use a dataset.'),
  'DUO:0000022': ({ country }, value) => {
    if (value === null || country === null) return undecided('The data may be used only in specific countries.');
    return isSameWord(value, country)
      ? fits(`The study takes place in ${value}.`)
      : conflicts(`The data may be used only in ${value}, but the study takes place in ${country}.`);
  },
  'DUO:0000024': needsStewardCheck('Results may not be published before a set date'),
  'DUO:0000025': (_uses, value, on) => {
    if (value === null || !/^\d{4}-\d{2}-\d{2}$/.test(value))
      return undecided('The data may be used for a limited time.');
    return on <= value
      ? fits(`The data may be used until ${value}.`)
      : conflicts(`Permission to use the data ended on ${value}.`);
  },
  'DUO:0000026': needsStewardCheck('The data is restricted to specific users'),
  'DUO:0000027': needsStewardCheck('The data is restricted to a specific project'),
  'DUO:0000028': ({ institution }, value) => {
    if (value === null || institution === null) return undecided('The data is restricted to specific institutions.');
    return isSameWord(value, institution)
      ? fits(`The study is run by ${value}.`)
      : conflicts(`The data is restricted to ${value}, but the study is run by ${institution}.`);
  },
  'DUO:0000029': needsStewardCheck('Results must be returned to the data providers'),
};

/**
 * Returns one finding for each of the dataset's terms, in order. A dataset without terms permits nothing, which gives one conflict.
 * @param on The date to check against, such as 2026-12-31.
 */
export function matchUse(uses: Uses, permitted: PermittedUse, on: string): readonly DuoFinding[] {
  if (permitted.length === 0)
    return [
      {
        code: 'DUO:0000004',
        verdict: 'conflicts',
        reason: 'The dataset has no permitted use. Add at least one Data Use Ontology term, such as DUO:0000042.',
      },
    ];
  return permitted.flatMap(({ code, value }) => {
    if (!isDuoCode(code)) return [];
    const [verdict, reason] = judges[code](uses, value, on);
    return [{ code, verdict, reason }];
  });
}

function isDuoCode(code: string): code is DuoCode {
  return Object.hasOwn(duoTerms, code);
}
