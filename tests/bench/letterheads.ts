// Runs real studies on sentences about adverse drug effects, at three hospitals with prevalences of 5, 10 and 60%, with and without a
// letterhead on every text. It prints the AUROC at a fourth hospital, whose texts have a letterhead of their own or any of the other three.
// Usage: node tests/bench/letterheads.ts DATA_FOLDER [SEEDS] [FLAGS OF STUDY…]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { metricsSchema } from '../../src-enclave/common/schemas/results/metrics.ts';
import { builtProgram } from '../support/built-programs.ts';
import { runRealStudy } from '../support/real-study.ts';

const [data = '', seeds = '1,2,3', ...flags] = process.argv.slice(2);
const sentences = z
  .array(z.object({ sentence: z.string(), adverse: z.string() }))
  .parse(parse(readFileSync(join(data, 'ade.csv')), { columns: true }));
const hospitals = [
  { name: 'ash', letterhead: 'General medicine. ', prevalence: 0.05 },
  { name: 'birch', letterhead: 'Day surgery. ', prevalence: 0.1 },
  { name: 'cedar', letterhead: 'Referral centre. ', prevalence: 0.6 },
];
const columns = ['--text', 'text', '--label', 'label'];

async function study(seed: number, hasLetterheads: boolean): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'cloister-letterheads-'));
  const shuffled = createRandom(seed, 'letterheads').shuffle([
    ...new Map(sentences.map((row) => [row.sentence, row])).values(),
  ]);
  const [yes = [], no = []] = ['yes', 'no'].map((label) => shuffled.filter(({ adverse }) => adverse === label));
  const take = (rows: number, prevalence: number) => [
    ...yes.splice(0, rows * prevalence),
    ...no.splice(0, rows - rows * prevalence),
  ];
  const write = (name: string, rows: Readonly<typeof sentences>, letterheads: readonly string[]): string[] => {
    const lines = rows.map(({ sentence, adverse }, at) =>
      JSON.stringify({
        text: `${hasLetterheads ? letterheads[at % letterheads.length] : ''}${sentence}`,
        label: adverse,
      }),
    );
    writeFileSync(join(folder, `${name}.jsonl`), lines.join('\n'));
    return ['--keep-identifiers', '--data', `${name}.jsonl`, ...columns];
  };
  const places = Array.from({ length: 260 }, (_, at) => at);
  writeFileSync(
    join(folder, 'split.json'),
    JSON.stringify({ train: places.splice(0, 200), val: places.splice(0, 40), test: places }),
  );
  const joins = hospitals.map(({ name, letterhead, prevalence }) => {
    const rows = [200, 40, 20].flatMap((count) => take(count, prevalence));
    return [name, [...write(name, rows, [letterhead]), '--split', 'split.json']] as const;
  });
  const mode = flags.includes('--cut') ? [] : ['--secure-aggregation', '--together', 'steps'];
  const terms = ['--task', 'classification', '--labels', 'no,yes', ...mode];
  const { view } = await runRealStudy({ folder, study: [...terms, ...flags], hospitals: Object.fromEntries(joins) });
  const fourth = take(600, 0.25);
  const aurocWith = (letterheads: readonly string[]): string | undefined => {
    const command = 'evaluate --adapter study/results/SIMULATED-final --task classification --part all --json'.split(
      ' ',
    );
    const printed = execFileSync(
      process.execPath,
      [builtProgram('cloister'), ...command, ...write('elm', fourth, letterheads)],
      { cwd: folder },
    );
    return z
      .object({ test: metricsSchema })
      .parse(JSON.parse(printed.toString().trim().split('\n').at(-1) ?? ''))
      .test.auroc?.toFixed(3);
  };
  const mixed = hasLetterheads ? `, mixed ${aurocWith(hospitals.map(({ letterhead }) => letterhead))}` : '';
  const result = `${aurocWith(['Outpatient clinic. '])}${mixed} (${view.fineTuning})`;
  rmSync(folder, { recursive: true });
  return result;
}

for (const seed of seeds.split(',').map(Number))
  process.stdout.write(
    `seed ${seed}: without letterheads ${await study(seed, false)}; with letterheads ${await study(seed, true)}\n`,
  );
