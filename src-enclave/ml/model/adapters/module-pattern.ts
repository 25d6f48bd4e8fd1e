// Matches a key of `rank_pattern` or `alpha_pattern` against module paths. PEFT treats the key as a regular expression for the end of the
// path (peft/utils/other.py, get_pattern_key). We use RE2, which runs in linear time for any expression.

import { RE2JS } from 're2js';

/** Returns null if the key is not a valid expression or uses look-around or back-references. */
export function moduleMatcher(key: string): ((path: string) => boolean) | null {
  try {
    const pattern = RE2JS.compile(`(.*\\.)?(${key})$`);
    return (path) => pattern.matcher(path).lookingAt();
  } catch {
    return null;
  }
}
