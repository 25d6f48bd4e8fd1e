// Implements `cloister redact`, which saves the texts of a file with their identifiers redacted.

import { isAbort } from '../../../common/base/failure.ts';
import { redactSchema } from '../../../common/options/run-options.ts';
import { formatCount, plural } from '../../../reports/format.ts';
import { expectFreePlace } from '../../../workflows/runs/predict/unfinished-table.ts';
import { redactFile } from '../../../workflows/runs/redact-file.ts';
import { watchInterrupts } from '../interrupts.ts';
import type { Invocation } from '../invocation.ts';
import { expectOutputOutsideData, placesForTable } from './output-file.ts';
import { parse } from './parse-options.ts';
import { createReadingLine } from './reading-line.ts';
import { withDatasets } from './run-datasets.ts';

/** @throws Failure as `redactFile` does. */
export async function runRedact(asked: Invocation): Promise<void> {
  const { given, context, isJson, print } = asked;
  await withDatasets(asked, async ({ flags, open }) => {
    const options = parse(redactSchema, flags);
    const { data, out } = options;
    expectOutputOutsideData(data, out);
    expectFreePlace({ path: out, resumes: true, overwrites: options.overwrite });
    await context.confine?.({ named: { ...given, out: null }, ...placesForTable(out) });
    const reading = createReadingLine(context, isJson, data);
    const watch = watchInterrupts(context, () => context.stderr.write('Stopping. No file is saved.\n'));
    const { rows, changed, notes } = await redactFile(options, {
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
    print({ out, rows, changed, notes }, [
      `Saved ${plural(rows, 'row', 'rows')} to ${out}. Rows in which something was redacted: ${formatCount(changed)}.`,
      ...notes.map(({ message }) => `note: ${message}`),
      'Redaction misses some identifiers, so the file is still patient data. It is not encrypted.',
    ]);
  });
}
