// Compiles a hospital's own identifier patterns. They run on RE2 (re2js), which has no back-references or look-around and takes linear time
// for any pattern. A pattern is refused if it is too long, compiles to too large a program, or matches the empty text.

import { RE2JS } from 're2js';

import { Failure } from '../../common/base/failure.ts';
import type { Finding, IdentifierClass } from './identifier-class.ts';

type SitePatternSource = {
  /** The pattern's name. It is shown in reports, so it must not contain patient data. */
  readonly name: string;
  /** The pattern in RE2 syntax, such as `NGH-\d{7}`. */
  readonly pattern: string;
  readonly class: IdentifierClass;
};

export type SitePattern = SitePatternSource & { readonly find: (text: string) => readonly Finding[] };

const maxPatternLength = 500;
const maxProgramSize = 2000;
const maxFindings = 100_000;

/** @throws Failure option-invalid, with a message that says why the pattern is refused. */
export function compileSitePattern(source: SitePatternSource): SitePattern {
  const refused = (reason: string, cause?: unknown): Failure =>
    new Failure('option-invalid', `The pattern "${source.name}" ${reason}`, { cause });
  if (source.pattern.length === 0 || source.pattern.length > maxPatternLength)
    throw refused(`must have 1 to ${maxPatternLength} characters.`);
  const compiled = compile(source.pattern, refused);
  if (compiled.programSize() > maxProgramSize) throw refused('is too complex. Reduce its repetition counts.');
  if (compiled.matcher('').find()) throw refused('matches empty text. Make it require at least one character.');
  const find = (text: string): readonly Finding[] => {
    const findings: Finding[] = [];
    const matcher = compiled.matcher(text);
    while (findings.length < maxFindings && matcher.find()) {
      const [start, end] = [matcher.start(), matcher.end()];
      if (end > start)
        findings.push({ class: source.class, start, end, confidence: 0.99, detector: `site: ${source.name}` });
    }
    return findings;
  };
  return { ...source, find };
}

function compile(pattern: string, refused: (reason: string, cause?: unknown) => Failure): RE2JS {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    throw refused('is not valid RE2 syntax. Back-references and look-around are not supported.', error);
  }
}
