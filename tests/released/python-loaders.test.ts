// Runs the current Python loader and that of each released manual on newly trained adapters. It needs CLOISTER_PYTHON, which .ci/peft provides.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { cliHere } from '../support/cli-here.ts';
import { loaderEnvironment as env, manualLoader } from '../support/manual-python.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const python = process.env['CLOISTER_PYTHON'];
const released = (commit: string): string =>
  readFileSync(join(root, `tests/fixtures/released/loaders/${commit}.py`), 'utf8');

const program = `
import json, sys
given, results = json.load(sys.stdin), []
for code in given["loaders"]:
    exec(code, own := {})
    try:
        model = own["load"](given["base"], given["folder"])
        if "logits" in own: results.append(own["predict"](*model, given["texts"]))
        else: results.append([own["predict"](*model, text)[1][1] for text in given["texts"]])
    except KeyError as error:
        results.append(str(error))
    except ValueError:
        results.append("unknown format")
print(json.dumps(results))`;

// The encoder leaves out a relative's disease, so a label that depends on it keeps the word features unless they are switched off.
const diseases = 'asthma melanoma epilepsy lymphoma colitis sarcoma'.split(' ');
const signs = 'cough rash fever nausea headache gout anaemia'.split(' ');
const texts = [
  'She fell. Her mother had melanoma.',
  'No melanoma and no cough.',
  `${'He has a dry cough and a rash. '.repeat(12)}His father had gout.`,
];

it.runIf(python).each([
  ['--adapter head', true, "'maxTokens'"],
  ['--adapter head --model minilm-clinical', true, "'bias'"],
  ['--epochs 1 --no-words --model minilm-clinical', false, null],
])('after train %s, each loader predicts as Cloister does or stops', async (flags, hasWords, missingKey) => {
  const folder = temporaryFolder();
  const rows = Array.from(
    { length: 120 },
    (_, row) =>
      `${row % 2 && !hasWords ? 'She fell. ' : ''}Day ${row} of ${signs[row % 7]}. Her mother had ${diseases[row % 6]}.,${row % 2 ? 'yes' : 'no'}`,
  );
  writeFileSync(join(folder, 'notes.csv'), ['note,label', ...rows].join('\n'));
  writeFileSync(join(folder, 'new.csv'), ['note', ...texts].join('\n'));
  for (const line of [
    `train --data notes.csv --task classification --label label --keep-identifiers ${flags} --out run`,
    'predict --adapter run --data new.csv --out said.csv',
  ]) {
    const words = `${line} --text note --arithmetic float32`.split(' ');
    const { lines } = await cliHere(words, folder, join(folder, 'home'));
    expect(lines.at(-1)).toContain('"kind":"result"');
  }
  const said = z
    .array(z.object({ label: z.string(), 'p(yes)': z.coerce.number() }))
    .parse(parse(readFileSync(join(folder, 'said.csv')), { columns: true, bom: true }));
  const expected = said.map((row) => expect.closeTo(row['p(yes)'], 3));

  const loaders = [manualLoader, ...['3caf324', 'dbc6a2d', 'fee0670', '6ebedaf'].map(released)];
  const given = { loaders, texts, base: join(root, 'assets/models/minilm-med'), folder: join(folder, 'run/adapter') };
  const printed = execFileSync(python ?? '', ['-c', program], { input: JSON.stringify(given), encoding: 'utf8', env });
  // The oldest loader knows neither word features nor calibration, and returns the labels of the adapter alone.
  const someLabels = expect.any(Array);
  const ofOldest = missingKey === "'bias'" ? someLabels : (missingKey ?? said.map(({ label }) => label));
  const ofOthers = missingKey ?? expected;
  expect(JSON.parse(printed)).toEqual([
    expected,
    missingKey ? 'unknown format' : expected,
    ofOthers,
    ofOthers,
    ofOldest,
  ]);
});
