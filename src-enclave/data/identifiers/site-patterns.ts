// Compiles a hospital's own identifier patterns. They run on RE2 (re2js), which has no back-references or look-around and takes linear time
// for any pattern. A pattern is refused if it is too long, compiles to too large a program, or matches the empty text.

import { RE2JS } from 're2js';

import type { Failure, Phrase } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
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
  const refused = (reason: Phrase, cause?: unknown): Failure =>
    failureFor('option-invalid', 'pattern', { name: source.name, problem: reason }, { cause });
  if (source.pattern.length === 0 || source.pattern.length > maxPatternLength)
    throw refused(sentence('failures.patternLength', { limit: String(maxPatternLength) }));
  const compiled = compile(source.pattern, refused);
  if (compiled.programSize() > maxProgramSize) throw refused(sentence('failures.patternComplex'));
  if (compiled.matcher('').find()) throw refused(sentence('failures.patternEmpty'));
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

function compile(pattern: string, refused: (reason: Phrase, cause?: unknown) => Failure): RE2JS {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    throw refused(sentence('failures.patternSyntax'), error);
  }
}
