// Formats a generated page of the manual as `npm run format` would.

import { readFileSync } from 'node:fs';
import { format } from 'oxfmt';

export async function formatPage(markdown: string): Promise<string> {
  const options = readFileSync(new URL('../.oxfmtrc.json', import.meta.url), 'utf8');
  const { code, errors } = await format('page.md', markdown, JSON.parse(options));
  if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  return code;
}
