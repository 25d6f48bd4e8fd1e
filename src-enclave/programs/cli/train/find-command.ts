// Implements `cloister find`, which ranks a file's texts by a description of a finding.

import { isAbort } from '../../../common/base/failure.ts';
import { findSchema } from '../../../common/options/run-options.ts';
import { minFoundTexts, type SearchSummary } from '../../../common/schemas/datasets/labelling.ts';
import { formatCount, plural } from '../../../reports/format.ts';
import { findTexts, type FoundText } from '../../../workflows/runs/find-texts.ts';
import { expectFreePlace } from '../../../workflows/runs/predict/unfinished-table.ts';
import { watchInterrupts } from '../interrupts.ts';
import { printable, type Invocation } from '../invocation.ts';
import { alignColumns } from './closing-table.ts';
import { expectOutputOutsideData, placesForTable } from './output-file.ts';
import { parse } from './parse-options.ts';
import { createReadingLine } from './reading-line.ts';
import { withDatasets } from './run-datasets.ts';

const maxShownLength = 160;

function summaryLines({ searched, found, denied, phrases }: SearchSummary): readonly string[] {
  const counts = phrases.map((one) => [printable(one.phrase), formatCount(one.found), formatCount(one.denied)]);
  return [
    `The description finds ${formatCount(found)} of ${plural(searched, 'text', 'texts')}, and ${formatCount(denied)} more only deny it.`,
    '',
    ...alignColumns([['phrase', 'found', 'only denied'], ...counts]).map((line) => `  ${line}`),
    '',
  ];
}

function matchLine({ row, id, status, passage }: FoundText): string {
  const letters = Array.from(passage.replaceAll(/\s+/g, ' '));
  const shown = letters.slice(0, maxShownLength).join('') + (letters.length > maxShownLength ? '…' : '');
  return printable(`  ${id ?? `row ${row}`} (${status}): ${shown}`);
}

/** @throws Failure as `findTexts` does. */
export async function runFind(description: string, asked: Invocation): Promise<void> {
  const { given, context, isJson, print } = asked;
  await withDatasets(asked, async ({ flags, open }) => {
    const options = parse(findSchema, flags);
    const { data, out, show } = options;
    if (out !== null) {
      expectOutputOutsideData(data, out);
      expectFreePlace({ path: out, resumes: true, overwrites: options.overwrite });
    }
    await context.confine?.({ named: { ...given, out: null }, ...(out !== null && placesForTable(out)) });
    const reading = createReadingLine(context, isJson, data);
    const watch = watchInterrupts(context, () => context.stderr.write('Stopping. No file is saved.\n'));
    const machine = { storeRoot: context.storeRoot, cores: options.threads ?? context.cores };
    const { ranked, summary, notes } = await findTexts(description.trim(), options, machine, {
      signal: watch.signal,
      onProgress: (done, total) => reading.show('reading', done, total),
      refusals: open.refusals,
    })
      .catch((error: unknown) => {
        throw isAbort(error, watch.signal) ? watch.signal.reason : error;
      })
      .finally(() => {
        reading.close();
        watch.stop();
      });
    const best = ranked.filter(({ status }) => status !== null).slice(0, show);
    const findsTooLittle = summary.found < minFoundTexts;
    print({ out, ...summary, isMeasured: false, findsTooLittle, notes }, [
      ...summaryLines(summary),
      ...(best.length === 0 ? [] : ['Best matches:', ...best.map(matchLine), '']),
      ...notes.map(({ message }) => `note: ${message}`),
      findsTooLittle
        ? 'The description finds too few texts to start a model. Add other words for the finding, or label texts in the app.'
        : 'This result is not measured. To correct and measure it, label some texts, and pass the description to cloister train --meanings.',
      out === null
        ? 'To save all texts in this order, add --out FILE.'
        : printable(`Saved the ranking to ${out}. The file is patient data, and is not encrypted.`),
    ]);
  });
}
