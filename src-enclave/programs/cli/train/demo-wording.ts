// Words the unchanged demo briefly for a first-time reader: its stages, its protections, one table and one verdict. The report has the
// details, and any flag that changes the run brings back the full output.

import { join } from 'node:path';
import { type GivenFlags, printable } from '../invocation.ts';
import type { RunEvent, RunResult } from '../../../common/schemas/results/run-events.ts';
import type { RunWording } from './terminal-presenter.ts';
import { alignColumns, caseColumns, closingTable } from './closing-table.ts';
import { describeEvent } from './describe-event.ts';
import { findingLines } from '../../../common/i18n/finding-messages.ts';
import { findingOf } from '../../../common/schemas/results/run-finding.ts';
import { formatCount, formatDuration } from '../../../reports/format.ts';
import { rareFinding } from '../../../common/schemas/results/case-figures.ts';
import { sayCases } from '../../../common/i18n/case-messages.ts';
import { shellWord } from './run-to-end.ts';
import type { CliContext } from '../cli-context.ts';
import { sayConsent } from '../../../common/i18n/consent-share-messages.ts';
import type { ConsentShare } from '../../../common/schemas/datasets/consent-share.ts';

export const isBareDemo = (given: GivenFlags): boolean =>
  given['demo'] === true && Object.keys(given).every((name) => ['demo', 'out', 'threads'].includes(name));

/** Status events have no code, and the JSON output must not change, so the lines on protections are recognised by their subject. */
const protection = /^(?:Attestation|One-time pads|Secure aggregation)\b/;

function describe(event: RunEvent, consent: ConsentShare | undefined): string | null {
  if (event.kind === 'started') {
    const { federation, data, model } = event.plan;
    return [
      `${federation?.hospitals.length} virtual hospitals teach ${model.name} to find thromboses, from ${formatCount(data.train)} made-up letters.`,
      ...(consent ? [`${sayConsent(consent, 'en')}. The letters of those who refused are left out.`] : []),
      '',
      '1. The model reads the letters.',
    ].join('\n');
  }
  if (event.kind === 'evaluation' && event.setting === 'federated') {
    if (event.split === 'test') return '3. For comparison, each hospital trains alone.';
    if (event.round === 0) return '2. The hospitals train together, without sharing a letter.';
    const cases = rareFinding(event.metrics);
    return cases && `   Round ${event.round}, on the validation set: ${sayCases(cases, 'en')}`;
  }
  if (event.kind === 'status') return protection.test(event.message) ? `   ${describeEvent(event)}` : null;
  return event.kind === 'warning' ? describeEvent(event) : null;
}

/** In a checkout, `npm run simulate` starts the program by its path, and no `cloister` command is installed. */
const launchers: Readonly<Record<string, string>> = { simulate: 'node bin/cloister.js', npx: 'npx cloister' };

function closing(result: RunResult, program: string): string {
  const { federated, localOnly, out, seconds } = result;
  if (!federated || !localOnly || out === null) return closingTable(result);
  const models = Object.entries({
    Together: federated,
    'Each alone (mean)': localOnly,
    'Word counts (TF-IDF)': federated.baseline,
    'Keyword search': federated.keywordSearch,
  });
  const table = alignColumns([
    [`${formatCount(federated.examples)} test letters`, ...caseColumns.map(({ title }) => title)],
    ...models.flatMap(([name, metrics]) =>
      metrics ? [[name, ...caseColumns.map(({ cell }) => cell(metrics) ?? '–')]] : [],
    ),
  ]);
  return [
    '',
    ...table.map((line) => `  ${line}`),
    '',
    ...findingLines(findingOf(result), 'en').slice(0, 1),
    'These letters were written so that word counts fail. Expect a smaller lead on real ones.',
    printable(`It took ${formatDuration(seconds)}. The details are in ${join(out, 'report.html')}`),
    '',
    'Try a sentence:',
    printable(`  ${program} answer "CT showed a pulmonary embolism." --adapter ${shellWord(out)}`),
    '',
  ].join('\n');
}

export const demoWording = (environment: CliContext['environment'], consent?: ConsentShare): RunWording => ({
  describe: (event) => describe(event, consent),
  closing: (result) => closing(result, launchers[environment['npm_lifecycle_event'] ?? ''] ?? 'cloister'),
});
