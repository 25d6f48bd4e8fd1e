// A withdrawal finds its person however the key is written and the file encoded, or does not say "Done".

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { encode } from 'iconv-lite';
import { describe, expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { typedText } from '../../../src-enclave/data/readers/typed-text.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { createVault } from '../../../src-enclave/security/storage/vault.ts';
import { write, type Content } from '../../data/readers/reading.ts';
import { shortRows } from '../../support/cli-data.ts';
import { passphrase, prepareStore, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const marked = (text: string, encoding: string): Buffer => encode(text, encoding, { addBOM: true });

function commandLine(passphraseFile: Content = passphrase) {
  const folder = temporaryFolder();
  const file = (name: string, content: Content): string => write(folder, name, content);
  const environment = { CLOISTER_PASSPHRASE_FILE: file('pass.txt', passphraseFile) };
  const home = join(folder, 'home');
  const cloister = async (...words: readonly string[]) => {
    const context = fakeContext({ dataRoot: home, environment, nowMs: Date.UTC(2026, 11, 1) });
    return { exitCode: await runProgram(words, context), out: context.stdout };
  };
  return { folder, home, file, cloister };
}

it.each(['utf8', 'utf16le', 'utf16be', 'utf32le', 'utf32be'])(
  'reads a text file in %s with a byte order mark',
  async (encoding) => {
    expect(await typedText(marked('Müller-1\r\n', encoding))).toBe('Müller-1\r\n');
  },
);

it('reports unmatched IDs first, on the terminal, in --json and on the certificate', async () => {
  const { folder, home, file, cloister } = commandLine(marked(`${passphrase}\r\n`, 'utf16le'));
  prepareStore(home);
  const keys = ['Ørn-é', 'Иванов-7', ...Array.from({ length: 28 }, (_, at) => `P-${4100 + 37 * at}`)];
  const rows = shortRows(30).map((row, at) => [keys[at], ...row.split(',').slice(1)].join(','));
  const answers = JSON.stringify(questionAnswers({ permission: { when: 'later' } }));
  const table = file('data.csv', ['pid,chq,faq,entails', ...rows].join('\n'));
  expect((await cloister('import', table, '--answers', file('a.json', marked(answers, 'utf16le')))).exitCode).toBe(0);
  const withdraw = async (list: Content, ...more: readonly string[]) =>
    await cloister('consent', 'withdraw', '--keys', file('keys.txt', list), '--yes', ...more);

  const slip = marked('P-4100\r\n\r\nP-4173\r\n', 'utf16le');
  const refused = await withdraw(slip, '--require-match', '--json');
  expect(refused.exitCode).toBe(2);
  expect(Object.entries(refused.out.objects[0] ?? {})[2]).toEqual([
    'unmatched',
    [{ key: 'P-4173', place: 3, near: ['P-4137', 'P-4174'] }],
  ]);

  const certificate = join(folder, 'certificate.json');
  expect((await withdraw(slip, '--out', certificate)).out.lines.slice(0, 3)).toEqual([
    '1 ID matches no patient:',
    '  line 3: "P-4173". Did you mean "P-4137" or "P-4174"?',
    'Only partly done. Excluded from all future use: 1 row from 1 patient.',
  ]);
  const written = readFileSync(certificate, 'utf8');
  expect(JSON.parse(written)).toMatchObject({
    certificate: { id: 'WC-0001', unmatched: { keys: 1, first: [{ place: 3, nearKeys: 2 }] } },
  });
  expect(written).not.toContain('P-41');
  const verified = await cloister('consent', 'verify', file('copy.json', marked(written, 'utf16le')));
  expect([verified.exitCode, verified.out.lines[0]]).toEqual([0, '1 ID in the list matched no patient:']);

  expect((await withdraw('nobody\n')).out.text).not.toContain('Done');
  expect((await withdraw('P-4100\n')).out.lines[0]).toBe(
    'No row was excluded: these patients have no rows in use, or have consented since.',
  );
  const misread = await withdraw(encode('P-4174\r\nИванов-7\r\n', 'cp866'), '--json');
  expect(misread.out.objects.at(-1)).toMatchObject({
    code: 'data-invalid',
    message: expect.stringMatching(/^Nothing was changed\. The list was read as .* line 2\. Save the list as UTF-8/),
  });
  expect((await withdraw(encode('Иванов-7\r\n', 'cp1251'))).out.lines.slice(0, 2)).toEqual([
    expect.stringContaining('Windows-1251'),
    'Done. Excluded from all future use: 1 row from 1 patient.',
  ]);
  for (const list of ['Ørn-é', '"P-4137"\r\u001A'])
    expect((await withdraw(list, '--require-match')).out.lines[0]).toBe(
      'Done. Excluded from all future use: 1 row from 1 patient.',
    );
});

describe('stored data opens', () => {
  const words = 'sieben grüne Nägel';
  it.each([
    ['with a file in a code page', words, encode(`${words} \r\n`, 'cp850').subarray(0, words.length)],
    ['where an earlier release took the mark for a part of the passphrase', `\uFEFF${words}`, marked(words, 'utf8')],
  ])('%s', async (_, chosen, content) => {
    const { home, cloister } = commandLine(content);
    (await createVault(home, { passphrase: chosen, keystore: noKeystore })).close();
    expect((await cloister('dataset', 'list')).exitCode).toBe(0);
  });
});
