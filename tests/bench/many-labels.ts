// Measures the mean test AUROC of CodiEsp's 16 rare codes when they are learned among more codes, with `train` and in a study of three
// hospitals on loopback. The other codes are the three-character categories, commonest first.
// Usage: node tests/bench/many-labels.ts DATA_FOLDER [--codes 16,200,1000] [--modes train,study] [--validation 250] [--every 1] [--arithmetic int16] [--port N] [-- TRAINING FLAGS]

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { binaryAuroc } from '../../src-enclave/ml/training/evaluation/metrics.ts';
import { freePort } from '../support/free-port.ts';
import { Parties, startTimes } from './letter-study.ts';
import { rareCodes } from './public-sets.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    codes: { type: 'string', default: '16,200,1000' },
    modes: { type: 'string', default: 'train,study' },
    every: { type: 'string', default: '1' },
    /** The number of validation reports. Only fine-tuning needs all 250. */
    validation: { type: 'string', default: '250' },
    arithmetic: { type: 'string', default: 'int16' },
    port: { type: 'string' },
  },
});
const [folder, ...training] = positionals;

const reports = readFileSync(join(expectDefined(folder, 'DATA_FOLDER'), 'codiesp-en.jsonl'), 'utf8')
  .trimEnd()
  .split('\n')
  .filter((_, row) => row % Number(values.every) === 0)
  .map((line) => z.object({ part: z.string(), text: z.string(), labels: z.array(z.string()) }).parse(JSON.parse(line)))
  .map((report) => ({
    ...report,
    labels: [...new Set(report.labels.map((code) => code.toUpperCase()).flatMap((code) => [code.slice(0, 3), code]))],
  }));
type Reports = typeof reports;
const [train = [], validation = [], test = []] = ['train', 'validation', 'test'].map((name) =>
  reports.filter(({ part }) => part === name),
);
const commonest = [
  ...Map.groupBy(
    train.flatMap(({ labels }) => labels),
    (code) => code,
  ),
]
  .sort((a, b) => b[1].length - a[1].length)
  .map(([code]) => code);
// CodiEsp has only 983 categories, so its commonest full codes follow them.
const allCodes = [...new Set([...rareCodes, ...commonest, ...reports.flatMap(({ labels }) => labels)])].sort(
  (a, b) => Number(a.length > 3) - Number(b.length > 3),
);

async function measure(mode: string, codes: readonly string[]): Promise<string> {
  await using parties = new Parties();
  const program = join(import.meta.dirname, '../../bin/cloister.js');
  const cloister = (party: string, line: string, more: readonly string[] = []) =>
    parties.start(process.execPath, [program, ...line.split(' '), ...more, '--json'], {
      CLOISTER_HOME: join(parties.folder, `${party}-home`),
    });
  function write(name: string, rows: Reports): string {
    const lines = rows.map(({ text, labels }) =>
      JSON.stringify({ text, labels: labels.filter((code) => codes.includes(code)) }),
    );
    writeFileSync(join(parties.folder, `${name}.jsonl`), lines.join('\n'));
    return `--keep-identifiers --data ${name}.jsonl --text text --threads 1 --arithmetic ${values.arithmetic}`;
  }
  /** The commands' own test set is small, because `predict` scores the whole one. */
  function share(name: string, place: number, sites: number): string {
    const rows = [...train, ...validation.slice(0, Number(values.validation)), ...test.slice(0, 15)].filter(
      (_, row) => row % sites === place,
    );
    const of = (part: string): number[] => [...rows.keys()].filter((row) => rows[row]?.part === part);
    writeFileSync(
      join(parties.folder, `${name}.json`),
      JSON.stringify({ train: of('train'), val: of('validation'), test: of('test') }),
    );
    return `${write(name, rows)} --label labels --split ${name}.json`;
  }

  const [times, task] = [startTimes(), `--task multi-label --labels ${codes.join()}`];
  let [adapter, traffic] = ['run', ''];
  if (mode === 'train') await cloister('site', `train ${task} ${share('all', 0, 1)} --out run`, training).ended;
  else {
    const design = `study pilot --title Codes --office Office --purpose Benchmark ${task} --hospitals a,b,c --together steps --secure-aggregation --server ws://127.0.0.1:${values.port ?? (await freePort())} --simulated`;
    const { termsHash } = z
      .object({ termsHash: z.string() })
      .parse((await cloister('office', design, training).ended).at(-1));
    const server = cloister('operator', 'serve pilot/send/codes.cloister-server');
    await server.first;
    const joins = ['a', 'b', 'c'].map((name, place) =>
      cloister(name, `join pilot/send/${name}.cloister-study --approve ${termsHash} ${share(name, place, 3)}`),
    );
    const [office, hospital] = await Promise.all(
      [cloister('office', 'office follow pilot'), ...joins].map(async ({ ended }) => (await ended).at(-1)),
    );
    server.stop();
    await server.ended;
    adapter = expectDefined(
      z
        .object({ saved: z.array(z.string()) })
        .parse(office)
        .saved.at(-1),
      'adapter',
    );
    traffic = `, ${Math.round(z.object({ bytesUp: z.number() }).parse(hospital).bytesUp / 1e6)} MB sent by a hospital`;
  }
  const { cpuSeconds } = times();
  await cloister('site', `predict ${write('test', test)} --out scores.csv --adapter`, [adapter]).ended;
  const scores = z
    .array(z.record(z.string(), z.string()))
    .parse(parse(readFileSync(join(parties.folder, 'scores.csv')), { columns: true, bom: true }));
  const areas = rareCodes.flatMap(
    (code) =>
      binaryAuroc(
        scores.map((row) => Number(row[`p(${code})`])),
        test.map(({ labels }) => labels.includes(code)),
      ) ?? [],
  );
  return `AUROC ${meanOf(areas).toFixed(4)}, ${Math.round(cpuSeconds)} CPU s${traffic}`;
}

for (const mode of values.modes.split(','))
  for (const codes of values.codes.split(',').map((count) => allCodes.slice(0, Number(count))))
    process.stdout.write(`${mode}, ${codes.length} codes: ${await measure(mode, codes)}\n`);
