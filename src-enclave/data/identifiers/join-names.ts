// Merges the parts of a name into one finding. Initials before a surname ("K. Bhardwaj") and particles between two parts ("Adelaida de
// Nava") are included, because they also help to identify a person.

import type { Finding } from './identifier-class.ts';

const initials = /(?<![\p{L}\p{N}.])(?:\p{Lu}h?\.[ -]?){1,3}$/u;
const maxGap = 12;
const smallWords =
  /^ (?:(?:von|van|vom|de|du|des|del|der|den|da|di|do|dos|du|ten|ter|zu|zum|bin|bint|ibn|al|el|la|le|af|av|ap|ní|mac|san|y|e|i) ){1,3}$|^ d['’]$|^-$/iu;
/** Matches "an" inside an Irish name ("Fergal Mac an Bhaird"), but not the German preposition ("Brief von Klein an Weber"). */
const irish = /(?<!\p{L})(?:Mac|Mag|Nic|Mhic) an $/u;

/** Matches an initial or a nickname after a name: "Beddoes, F.", "John D.", 'Clovis "Tee-Boy"'. */
const behind = /^(?:, ?\p{Lu}\.(?=[\s,;:)]|$)| \p{Lu}\.(?=[,;)?]| \p{Ll})| ["“„«]\p{Lu}[\p{L}'’ -]{1,20}["”“»])/u;

/** Extends and merges the findings of names. Both the input and the result are in order and do not overlap. */
export function joinNames(text: string, findings: readonly Finding[]): readonly Finding[] {
  const joined: Finding[] = [];
  for (const [index, finding] of findings.entries()) {
    const last = joined.at(-1);
    const gap = last === undefined ? '' : text.slice(last.end, finding.start);
    const isNext =
      last?.class === 'name' &&
      gap.length < maxGap &&
      (gap === ' ' || smallWords.test(gap) || irish.test(text.slice(Math.max(0, last.end - 5), finding.start)));
    if (finding.class !== 'name') {
      // If the last part was found as a place ("Adelaida de Nava"), the particles go to the name.
      if (isNext && gap !== ' ' && finding.class === 'place')
        joined[joined.length - 1] = { ...last, end: finding.start };
      joined.push(finding);
      continue;
    }
    const end = finding.end + lengthBehind(text, finding.end, findings[index + 1]?.start ?? text.length);
    if (isNext) joined[joined.length - 1] = { ...last, end };
    else joined.push({ ...finding, start: finding.start - initialsBefore(text, last?.end ?? 0, finding.start), end });
  }
  return joined;
}

const initialsBefore = (text: string, from: number, start: number): number =>
  initials.exec(text.slice(Math.max(from, start - maxGap), start))?.[0].length ?? 0;
const lengthBehind = (text: string, end: number, to: number): number =>
  behind.exec(text.slice(end, Math.min(to, end + 26)))?.[0].length ?? 0;
