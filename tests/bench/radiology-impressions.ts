// Measures the check of responses on real chest X-ray reports from Indiana University (Open-i, Demner-Fushman et al. 2016). The input is a
// report's findings, and the response is its radiologist's impression, as written or with one error. REPORTS is `Task3/indiana_dev.json` of
// https://github.com/abachaa/MEDIQA2021. The check was corrected on reports outside the default range.
// Usage: node tests/bench/radiology-impressions.ts REPORTS [--from 500] [--to 1000] [--list]

import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { checkResponse } from '../../src-enclave/ml/training/grounding/check-response.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '500' },
    to: { type: 'string', default: '1000' },
    list: { type: 'boolean' },
  },
});
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

const reports = z
  .array(z.object({ findings: z.string(), impression: z.string() }))
  .parse(JSON.parse(readFileSync(expectDefined(positionals[0], 'REPORTS'), 'utf8')))
  .slice(Number(values.from), Number(values.to));

/** Each returns an impression with one error, or unchanged if it offers no place for that error. */
const errors: Readonly<Record<string, (impression: string) => string>> = {
  'another side': (text) => text.replace(/\b(?:left|right)\b/i, (side) => (/left/i.test(side) ? 'right' : 'left')),
  'another size': (text) => text.replace(/\d+(?=(?:\.\d+)? ?[cm]m\b)/, (size) => String(Number(size) + 2)),
  'a denial removed': (text) => text.replace(/\bno (?:evidence (?:of|for) )?/i, ''),
  'a finding added': (text) => `${text} Small pneumothorax.`,
};

async function isMarked(name: string, response: string, input: string): Promise<boolean> {
  const { unsupported } = await checkResponse(response, input);
  const marks = unsupported.map(({ kind, start, end }) => `${response.slice(start, end)} (${kind})`);
  if (values.list) print(JSON.stringify({ name, marks, response, input }));
  return marks.length > 0;
}

const outcomes: { readonly name: string; readonly isMarked: boolean }[] = [];
for (const [at, { findings, impression }] of reports.entries()) {
  const record = async (name: string, response: string) =>
    outcomes.push({ name, isMarked: await isMarked(name, response, findings) });
  await record('as written', impression);
  const isClean = outcomes.at(-1)?.isMarked === false;
  await record("the next report's", expectDefined(reports[(at + 1) % reports.length], 'report').impression);
  // An impression that is marked anyway would make any error look found.
  if (!isClean) continue;
  for (const [name, withError] of Object.entries(errors))
    if (withError(impression) !== impression) await record(name, withError(impression));
}

for (const [name, own] of Map.groupBy(outcomes, (outcome) => outcome.name))
  print(`${name}: ${own.filter((outcome) => outcome.isMarked).length} of ${own.length} are marked.`);
