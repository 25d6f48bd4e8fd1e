// Measures the CPU time and memory of an import's pass over a multi-label source, for each layout of the labels. It uses only layouts that
// earlier versions read too, so that it can be run on both: node tests/bench/label-forms.ts [ROWS]

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSource } from '../../src-enclave/data/import/read-source.ts';
import { importAnswerSchemas } from '../../src-enclave/common/schemas/datasets/import-steps.ts';

const rows = Number(process.argv[2] ?? 20_000);
const codes = ['E11.9', 'I10', 'J45.9', 'K21.0', 'N18.3', 'F32.9', 'M10.0', 'D64.9'];
const note =
  'The patient was seen on the ward and felt better. The wound is dry, and the dose was not changed. '.repeat(6);
const layouts: Readonly<Record<string, (own: readonly string[]) => Record<string, string>>> = {
  semicolons: (own) => ({ codes: own.join(';') }),
  'Python lists': (own) => ({ codes: `[${own.map((code) => `'${code}'`).join(', ')}]` }),
  columns: (own) => Object.fromEntries(codes.map((code) => [code, own.includes(code) ? '1' : '0'])),
};

const folder = mkdtempSync(join(tmpdir(), 'cloister-label-forms-'));
try {
  for (const [name, cellsOf] of Object.entries(layouts)) {
    const [path, columns] = [join(folder, 'notes.csv'), Object.keys(cellsOf([]))];
    const lines = Array.from({ length: rows }, (_, row) => {
      const cells = Object.values(cellsOf(codes.filter((_code, at) => (row >> at) & 1)));
      return [`${note}Bed ${row}.`, ...cells].map((cell) => `"${cell}"`).join();
    });
    writeFileSync(path, [['text', ...columns].join(), ...lines].join('\n'));
    const before = process.cpuUsage();
    const facts = await readSource({
      path,
      source: importAnswerSchemas.source.parse({}),
      task: importAnswerSchemas.task.parse({ task: 'multi-label', dataset: 'notes', title: 'Notes' }),
      fields: {
        columns: { text: 'text', ...Object.fromEntries(columns.map((column) => [column, 'answer' as const])) },
      },
      minimise: importAnswerSchemas.minimise.parse({}),
      sitePatterns: [],
      secondDetector: null,
      personSecret: randomBytes(32),
      stagingPath: join(folder, name),
      stagingKey: randomBytes(32),
    });
    const { user, system } = process.cpuUsage(before);
    const peak = Math.round(process.resourceUsage().maxRSS / 1024);
    process.stdout.write(
      `${name}: ${facts.rows} rows, ${((user + system) / 1e6).toFixed(2)} CPU seconds, peak ${peak} MB\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
