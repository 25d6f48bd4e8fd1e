import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseSize } from '../../../src-enclave/programs/cli/study/pad-issue.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';
import { createPadBook } from '../../../src-enclave/security/channel/pad-book.ts';

async function pad(...args: readonly string[]) {
  const context = fakeContext();
  const exitCode = await runProgram(['pad', ...args, '--json'], context);
  return { exitCode, ...context.stdout.objects.at(-1) };
}

async function newBook() {
  const root = temporaryFolder();
  const sides = { a: join(root, 'a'), b: join(root, 'b') };
  await createPadBook(sides, 5000, new Date());
  return sides;
}

describe('cloister pad', () => {
  it('shows and destroys one side of a pad book', async () => {
    const { a, b } = await newBook();
    expect(await pad('inspect', b)).toMatchObject({ side: 'b', halfBytes: 5000 });
    expect(await pad('status', a)).toMatchObject({ side: 'a', left: { send: 5000, receive: 5000 } });
    expect(await pad('burn', a)).toMatchObject({ exitCode: 0 });
    expect([existsSync(a), existsSync(b)]).toEqual([false, true]);
  });

  it('exits with 2 for a folder without a pad book, and for a damaged book', async () => {
    const { a } = await newBook();
    expect(await pad('status', temporaryFolder())).toMatchObject({ exitCode: 2 });
    writeFileSync(join(a, 'book.json'), '{');
    expect(await pad('inspect', a)).toMatchObject({ exitCode: 2, code: 'run-invalid' });
  });

  it('refuses a size that is not a number of bytes', () => {
    expect(() => parseSize('much')).toThrow('--size must be from 1KB to 1TB');
  });

  it.each([
    ['1000', 1000],
    ['200MB', 200_000_000],
    ['1.5 gb', 1_500_000_000],
  ])('reads %s as a size', (text, bytes) => {
    expect(parseSize(text)).toBe(bytes);
  });
});
