// The counts of a study with each kind of answer, and under one-time pads. Each is a whole study, so they run in the soak.

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { metricsSchema } from '../../src-enclave/common/schemas/results/metrics.ts';
import { officeViewSchema } from '../../src-enclave/common/schemas/study/office.ts';
import { builtProgram } from '../support/built-programs.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeChats } from '../support/tiny-chats.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';
import { createPadBook } from '../../src-enclave/security/channel/pad-book.ts';

const names = ['ash', 'birch', 'cedar'];
const from = (start: number, length: number): number[] => Array.from({ length }, (_, at) => start + at);
const rows = from(0, 90).map((row) => {
  const signs = [['cough'], ['fever'], ['cough', 'fever']][row % 3] ?? [];
  const text = `${signs.join(' and ')} since day ${row}`;
  const spans = signs.map((label) => ({ start: text.indexOf(label), end: text.indexOf(label) + 5, label }));
  return JSON.stringify({ text, first: signs[0], signs, spans, answer: `Treat the ${signs[0]}.` });
});

it.each([
  ['classification', '--label first', '--labels cough,fever --channel pad'],
  ['multi-label', '--label signs', '--labels cough,fever --together steps --secure-aggregation'],
  ['spans', '--label spans', '--labels cough,fever'],
  ['generation', '--answer answer', ''],
])(
  'gives the office the same metrics as a centralised evaluation of all test rows: %s %s %s',
  async (task, column, how) => {
    const folder = temporaryFolder();
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: join(folder, 'home') }, signal: stop.signal };
    const run = async (line: string): Promise<unknown> => {
      const given = [builtProgram('cloister'), ...wordsOf(line), '--json'];
      return JSON.parse(
        (await promisify(execFile)(process.execPath, given, place)).stdout.trim().split('\n').at(-1) ?? '',
      );
    };
    const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
    const model = join(folder, 'tiny');
    await (task === 'generation' ? writeChats(folder) : writeTinyModel(model));
    write('rows.jsonl', rows.join('\n'));
    write('policy.json', simulatedPolicy);
    const splits = names.map((_, at) => ({ train: from(30 * at, 16), val: [], test: from(30 * at + 16, 14) }));
    for (const [at, split] of [...splits, { ...splits[0], test: splits.flatMap(({ test }) => test) }].entries())
      write(`${names[at] ?? 'all'}.json`, JSON.stringify(split));
    const who = `--title Signs --office Office --purpose Test --hospitals ${names.join()} --licence MIT --simulated`;
    const made = await run(
      `study study ${who} --model ${model} --task ${task} ${how} --rounds 1 --feasibility --results pooled`,
    );
    const { termsHash } = z.object({ termsHash: z.string() }).parse(made);
    const hasPads = how.includes('pad');
    mkdirSync(join(folder, 'pads'));
    for (const name of hasPads ? names : [])
      await createPadBook({ a: join(folder, 'pads', name), b: join(folder, `book-${name}`) }, 20e6, new Date());
    const server = await startServer({
      study: join(folder, 'study'),
      policyFile: join(folder, 'policy.json'),
      state: join(folder, 'state'),
      more: hasPads ? ['--pads', join(folder, 'pads')] : [],
    });
    onTestFinished(async () => void (await server.end('SIGKILL')));
    for (const name of names)
      await run(
        `invite --study study --hospital ${name} --policy policy.json --server ws://127.0.0.1:${server.port} --out ${name}.cloister-study`,
      );
    const data = `--data rows.jsonl --text text ${column} --threads 1`;
    const hospitals = names.map((name) =>
      run(
        `join ${name}.cloister-study --approve ${termsHash} ${data} --split ${name}.json ${hasPads ? `--pad book-${name}` : ''}`,
      ),
    );
    const office = async (): Promise<unknown> => {
      await expect
        .poll(() => readFileSync(join(folder, 'state/status.json'), 'utf8'), { timeout: 200_000, interval: 500 })
        .toContain('Waiting for the study office to start training');
      await run('office resume study');
      return await run('office follow study');
    };
    const [followed] = await Promise.all([office(), ...hospitals]);

    const { view, saved } = z.object({ view: officeViewSchema, saved: z.array(z.string()) }).parse(followed);
    const [feasibility, results] = view.counts ?? [];
    expect(feasibility?.feasibility).toMatchObject({ training: { rows: 48 }, test: { rows: 42 } });
    const evaluated = await run(`evaluate --adapter ${saved[0]} --task ${task} ${data} --split all.json`);
    const { examples, accuracy, macroF1, loss } = z.object({ test: metricsSchema }).parse(evaluated).test;
    const pooled = results?.pooled?.model;
    expect([pooled?.examples, pooled?.accuracy, pooled?.macroF1]).toEqual([examples, accuracy, macroF1]);
    expect(pooled?.loss).toBeCloseTo(loss, 4);
  },
);
