import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { z } from 'zod';
import { cliHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('evaluates and predicts in int8 by default only with an adapter whose run used int8', async () => {
  const folder = temporaryFolder();
  const home = join(folder, 'home');
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'vnni');
  const rows = Array.from({ length: 60 }, (_, row) =>
    row % 2 === 0 ? `A clot in the calf vein on day ${row}.,yes` : `A dry cough since day ${row}.,no`,
  );
  writeFileSync(join(folder, 'notes.csv'), ['note,clot', ...rows].join('\n'));
  const run = async (line: string): Promise<unknown> => {
    const { exitCode, lines } = await cliHere(
      `${line} --data notes.csv --text note --threads 1`.split(' '),
      folder,
      home,
    );
    expect(exitCode, lines.at(-1)).toBe(0);
    return JSON.parse(lines.at(-1) ?? '');
  };
  let predictions = 0;
  const outputsOf = async (adapter: string) => {
    const evaluated = await run(`evaluate --adapter ${adapter} --task classification --label clot --part all`);
    const out = `predictions-${predictions++}.csv`;
    await run(`predict --adapter ${adapter} --out ${out}`);
    const { loss } = z.object({ test: z.object({ loss: z.number() }) }).parse(evaluated).test;
    return { loss, table: readFileSync(join(folder, out), 'utf8') };
  };
  await run('train --task classification --label clot --adapter head --no-words --out run');
  cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });

  const [rounded, exact] = [await outputsOf('run --arithmetic int8'), await outputsOf('run --arithmetic float32')];
  expect(rounded.loss).not.toBe(exact.loss);
  expect(rounded.table).not.toBe(exact.table);
  expect(await outputsOf('run')).toEqual(rounded);
  expect(await outputsOf('copy')).toEqual(exact);
});
