// A real study pools the F1 of JSON fields by secure aggregation. The model learns to give one response, so the right values are known.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runRealStudy } from '../support/real-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeChats } from '../support/tiny-chats.ts';

const range = (start: number, length: number): number[] => Array.from({ length }, (_, at) => start + at);

it('pools the F1 of the listed fields, and names no hospital with a rare field', async () => {
  const folder = temporaryFolder();
  await writeChats(folder);
  const usual = { a: 1 };
  const tests = {
    ash: range(0, 20).map(() => usual),
    birch: range(0, 20).map((row) => (row < 5 ? usual : { a: 1.5, b: 2, unlisted: 3 })),
    cedar: range(0, 20).map((row) => (row < 2 ? { a: 1, b: 2 } : usual)),
  };
  const hospitals = Object.entries(tests).map(([name, test]) => {
    const rows = [...range(0, 40).map(() => usual), ...test].map((answer, bed) =>
      JSON.stringify({ note: `${name} ${bed}`, answer: JSON.stringify(answer) }),
    );
    writeFileSync(join(folder, `${name}.jsonl`), rows.join('\n'));
    writeFileSync(join(folder, `${name}.json`), JSON.stringify({ train: range(0, 40), val: [], test: range(40, 20) }));
    return [
      name,
      `--data ${name}.jsonl --text note --answer answer --split ${name}.json --threads 1 --show-own`.split(' '),
    ] as const;
  });
  const how =
    '--task generation --licence MIT --rounds 1 --epochs 40 --batch 8 --learning-rate 0.01 --targets all --results by-hospital';
  const { view } = await runRealStudy({
    folder,
    study: ['--model', join(folder, 'tiny'), ...how.split(' '), '--json-fields', 'a,b,absent'],
    hospitals: Object.fromEntries(hospitals),
  });

  const [results] = view.counts ?? [];
  expect(results?.pooled?.model.json).toEqual({
    valid: 1,
    f1: 90 / 137,
    fields: [
      { field: 'a', answers: 60, f1: 45 / 60 },
      { field: 'b', answers: 17, f1: 0 },
    ],
  });
  expect(results?.pooled?.model.exactMatch).toBeCloseTo(43 / 60, 5);
  expect(results?.pooled?.baseline?.json).toMatchObject({ valid: 0, f1: 0 });
  expect(results?.byHospital.map(({ hospital }) => hospital)).not.toContain('cedar');
  expect(JSON.stringify(view)).not.toContain('unlisted');
});
