import { execSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { shellWord } from '../../../src-enclave/programs/cli/train/run-to-end.ts';

it('passes paths through the shell of this system unchanged', () => {
  const paths = ['runs/one', 'runs\\one', 'C:\\My Projects\\Zoë\\', "St Mary's (R&D)"];
  const words = [process.execPath, '--print', 'JSON.stringify(process.argv.slice(1))', ...paths];
  const printed = execSync(words.map((word) => shellWord(word)).join(' '), { encoding: 'utf8' });
  expect(JSON.parse(printed)).toEqual(paths);
});

it.each([
  ['linux', 'runs/my run', "'runs/my run'"],
  ['win32', 'runs\\my run', '"runs\\my run"'],
  ['win32', "\\\\server\\c$\\Mary's", "'\\\\server\\c$\\Mary''s'"],
] as const)('on %s, quotes %s as %s', (platform, path, quoted) => {
  expect(shellWord(path, platform)).toBe(quoted);
});
