// Runs the commands of docs/tutorials/first-model.md on small made-up files.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('leads from a file to predictions and a simulation', async () => {
  const folder = temporaryFolder();
  const rows = Array.from({ length: 200 }, (_, row) =>
    row % 3 === 0 ? `${row},A clot in the calf vein on day ${row}.,yes` : `${row},A dry cough since day ${row}.,no`,
  );
  writeFileSync(join(folder, 'letters.csv'), ['id,letter,thrombosis', ...rows].join('\n'));
  writeFileSync(join(folder, 'new.csv'), 'id,letter\n007,A clot in the thigh vein.\n008,A dry cough.\n');
  const page = readFileSync(join(import.meta.dirname, '../../docs/tutorials/first-model.md'), 'utf8');
  const results: unknown[] = [];
  for (const [, command = ''] of page.matchAll(/```sh\ncloister (.*)\n```/g))
    results.push(JSON.parse((await cliHere(command.split(' '), folder, join(folder, 'home'))).lines.at(-1) ?? ''));
  expect(results).toMatchObject([
    { kind: 'result', test: { accuracy: 1 } },
    { kind: 'result' },
    { kind: 'result', rows: 2, withoutText: 0, labels: [{ label: 'no' }, { label: 'yes' }] },
    { kind: 'result', federated: { accuracy: 1 } },
  ]);
  expect(['mine/report.html', 'predictions.csv'].filter((name) => !existsSync(join(folder, name)))).toEqual([]);
}, 600_000);
