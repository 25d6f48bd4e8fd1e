// Derives short ids for governance records from their titles, using lower-case letters, digits and hyphens.

/** Converts a title to a slug: "NREC 26/0417" becomes `nrec-26-0417`. The result is empty if the title has no usable character. */
export function slugOf(title: string): string {
  return title
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replaceAll(/^-+|-+$/g, '');
}

/** Returns the title's slug, with a number appended if a record already has that id. */
export function recordId(title: string, records: readonly { readonly id: string }[]): string {
  const id = slugOf(title) || 'record';
  const isTaken = (one: string): boolean => records.some((record) => record.id === one);
  for (let number = 2, free = id; ; number++) {
    if (!isTaken(free)) return free;
    free = `${id}-${number}`;
  }
}
