// A short name for commands and records, made of a title: lower-case letters, digits and hyphens.

/** `nrec-26-0417` of "NREC 26/0417"; empty where nothing of the title is left. */
export function slugOf(title: string): string {
  return title
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replaceAll(/^-+|-+$/g, '');
}

/** The same with a number behind it where a record has that already. */
export function recordId(title: string, records: readonly { readonly id: string }[]): string {
  const id = slugOf(title) || 'record';
  const isTaken = (one: string): boolean => records.some((record) => record.id === one);
  for (let number = 2, free = id; ; number++) {
    if (!isTaken(free)) return free;
    free = `${id}-${number}`;
  }
}
