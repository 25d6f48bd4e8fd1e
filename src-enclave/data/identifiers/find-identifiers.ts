// The identifier check: runs all detectors on one text and resolves overlapping findings. It is deterministic for a given text and options,
// retains nothing of the text, and never throws because of its content. It finds only what its rules cover and is no guarantee of
// compliance; docs/accuracy.md reports the measured misses.

import { expectFraction } from '../../common/base/expect.ts';
import { withinTurns } from '../rows/conversation.ts';
import { findAges } from './detectors/ages.ts';
import { birthYearsIn } from './detectors/births.ts';
import { datesIn } from './detectors/dates.ts';
import { findFields } from './detectors/fields.ts';
import { findInstitutions } from './detectors/institutions.ts';
import { findLabelledCodes } from './detectors/labelled-codes.ts';
import { findLoneDays } from './detectors/lone-days.ts';
import { findLoneNames, findNamesBeforeBirth } from './detectors/lone-names.ts';
import { findNames } from './detectors/names.ts';
import { findAddresses, findIpAddresses, findPictures } from './detectors/network.ts';
import { findBareCodes, findFormedNumbers, findPlates } from './detectors/numbers.ts';
import { findPhones } from './detectors/phones.ts';
import { findTagged } from './detectors/tagged.ts';
import { findPlaces } from './detectors/places.ts';
import { findStreets } from './detectors/streets.ts';
import { findChinesePlaces } from './detectors/chinese-places.ts';
import type { Finding, IdentifierClass } from './identifier-class.ts';
import { joinAddresses } from './join-addresses.ts';
import { joinNames } from './join-names.ts';
import { plainText, withoutHtml } from './normalise-text.ts';
import type { SitePattern } from './site-patterns.ts';
import { settleOverlaps } from './settle-overlaps.ts';
import { withoutOrdinaryWords } from './ordinary-words.ts';
import { subjectOf, type Detector } from './subject.ts';
import { findOwnValues } from './detectors/own-values.ts';
import type { OwnIdentifier } from '../readers/own-identifiers.ts';

export type FindOptions = {
  /** The classes to report. Defaults to all of them. */
  readonly classes?: ReadonlySet<IdentifierClass>;
  /** Findings with a lower confidence are dropped. Defaults to 0.5. */
  readonly minimumConfidence?: number;
  /** The current year. It is needed because the year of birth is an identifier for people aged 90 or more. */
  readonly year?: number;
  /** The hospital's own patterns, from `compileSitePattern`. */
  readonly sitePatterns?: readonly SitePattern[];
  /** The identifiers in the other cells of the text's row. They are found whatever the minimum confidence. */
  readonly own?: readonly OwnIdentifier[];
};

const detectors: readonly Detector[] = [
  findAddresses,
  findIpAddresses,
  findPictures,
  findAges,
  findLoneDays,
  findPhones,
  findFormedNumbers,
  findLabelledCodes,
  findPlates,
  findBareCodes,
  findNames,
  findLoneNames,
  findNamesBeforeBirth,
  findFields,
  findPlaces,
  findInstitutions,
  findStreets,
  findTagged,
];

/**
 * Returns the identifiers in a text, in order. The findings are non-empty, lie within the text and do not overlap. For example,
 * `findIdentifiers('Seen on 3 May 2024')` returns one finding of class `date`.
 * @throws RangeError if the minimum confidence is outside [0, 1].
 */
export function findIdentifiers(given: string, options: FindOptions = {}): readonly Finding[] {
  const shown = withoutHtml(given);
  const asWritten = detected(given, options);
  const all =
    shown === null
      ? asWritten
      : settleOverlaps(given, [...shown.toOriginalOffsets(detected(shown.text, options)), ...asWritten]);
  const settled = withinTurns(given, all);
  const { classes } = options;
  return classes === undefined ? settled : settled.filter((finding) => classes.has(finding.class));
}

function detected(given: string, options: FindOptions): readonly Finding[] {
  const minimumConfidence = expectFraction(options.minimumConfidence ?? 0.5, 'minimumConfidence');
  const { text, toOriginalOffsets } = plainText(given);
  const subject = withoutOrdinaryWords(subjectOf(text));
  const candidates: Finding[] = [];
  const add = (finding: Finding): void => {
    if (finding.confidence >= minimumConfidence && finding.end > finding.start) candidates.push(finding);
  };
  const year = options.year ?? new Date().getFullYear();
  for (const detect of [...detectors, datesIn(year), birthYearsIn(year)]) detect(subject, add);
  for (const pattern of options.sitePatterns ?? []) for (const finding of pattern.find(text)) add(finding);
  if (subject.hasHan) findChinesePlaces(subject, add);
  for (const finding of findOwnValues(subject, options.own ?? [])) candidates.push(finding);
  return toOriginalOffsets(joinAddresses(text, joinNames(text, settleOverlaps(text, candidates))));
}
