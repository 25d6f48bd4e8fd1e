// Lets a test name the protections of its study, whatever the defaults are. tests/common/options/study-defaults.test.ts tests the defaults.

/** Returns the words of `cloister study`, with a flag that declines each protection which they do not ask for or need. */
export function onlyStatedProtections(words: readonly string[]): string[] {
  const has = (pattern: RegExp): boolean => pattern.test(words.join(' '));
  const needsSums = has(/--(?:mode|together) steps/) && has(/--epsilon|--flower/);
  const isSecure = needsSums || has(/--recommended|--secure-aggregation|--aggregate \S*secure|--unattested/);
  const hasResults = has(/--(?:recommended|results|compare-alone|json-fields|subgroups|validat)/);
  return [
    ...words,
    ...(isSecure ? [] : ['--no-secure-aggregation']),
    ...(hasResults ? [] : ['--results', 'none']),
    ...(has(/--epsilon|--simulated/) ? [] : ['--no-differential-privacy']),
  ];
}
