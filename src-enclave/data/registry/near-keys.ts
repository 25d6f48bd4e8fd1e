// Generates "Did you mean …" candidates for a person key that matches nobody. Only keyed hashes are stored, so each possible typo is
// generated and then looked up. Nothing is saved.

const digits = '0123456789';
const letters = 'abcdefghijklmnopqrstuvwxyz';

/**
 * Returns the keys that are one typo away: two characters swapped, or one added, missing or wrong. It also tries a different case, no
 * leading zeros, no spaces, and slashes for a Windows path's backslashes.
 */
export function nearKeys(key: string): ReadonlySet<string> {
  const given = key.normalize('NFC').trim();
  const isUpper = given !== given.toLowerCase();
  const hasLetters = /\p{L}/u.test(given);
  const signs = Array.from(`${digits}-${hasLetters ? (isUpper ? letters.toUpperCase() : letters) : ''}`);
  const near = new Set([
    given.toUpperCase(),
    given.toLowerCase(),
    given.replace(/^0+/, ''),
    given.replaceAll(/\s+/g, ''),
    given.replaceAll('\\', '/'),
  ]);
  const all = Array.from(given);
  const put = (from: number, to: number, ...between: readonly string[]): void =>
    void near.add([...all.slice(0, from), ...between, ...all.slice(to)].join(''));
  for (let at = 0; at <= all.length; at++) {
    for (const sign of signs) put(at, at, sign);
    const [here, next] = [all[at], all[at + 1]];
    if (here === undefined) continue;
    put(at, at + 1);
    for (const sign of signs) put(at, at + 1, sign);
    if (next !== undefined) put(at, at + 2, next, here);
  }
  near.delete(given);
  near.delete('');
  return near;
}
