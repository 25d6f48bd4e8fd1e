// Converts sparse weights from the order of a fit (by label) to the order in which a text is scored (by term).

/**
 * @param starts For each label, its first entry in `places`, followed by the end of the last label's entries.
 * @param places The term of each entry. The value `terms` stands for the bias.
 * @returns The same two arrays for the order by term, and for each of its entries the index of the original one.
 */
export function byTerm(starts: Float32Array, places: Float32Array, terms: number) {
  const own = places.subarray(starts[0], starts.at(-1));
  const firsts = new Int32Array(terms + 2);
  for (const place of own) firsts[place + 1] = (firsts[place + 1] ?? 0) + 1;
  for (let term = 0; term <= terms; term++) firsts[term + 1] = (firsts[term + 1] ?? 0) + (firsts[term] ?? 0);
  const [next, labels, origins] = [firsts.slice(), new Int32Array(own.length), new Int32Array(own.length)];
  for (let label = 0; label + 1 < starts.length; label++)
    for (let from = Math.trunc(starts[label] ?? 0); from < (starts[label + 1] ?? 0); from++) {
      const place = places[from] ?? 0;
      const to = next[place] ?? 0;
      next[place] = to + 1;
      labels[to] = label;
      origins[to] = from;
    }
  return { starts: firsts, labels, origins };
}
