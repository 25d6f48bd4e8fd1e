// Letters that LibreOffice writes as Word, RTF, OpenDocument, HTML and PDF, read by Cloister beside what LibreOffice and pdftotext
// make of the same files: who says what the page says, and whether Cloister lacks a word that they have.
//
//   node tests/bench/documents.ts [FOLDER]     FOLDER keeps the files; ends with 1 where Cloister is wrong without a note

import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { readAll } from '../data/readers/reading.ts';
import { flatDocument, writtenLetters } from './written-letters.ts';

const formats = ['docx', 'rtf', 'odt', 'html', 'pdf'] as const;
const say = (line: string): void => void process.stdout.write(`${line}\n`);
const spaced = (text: string): string => text.replaceAll(/[\s\u202A-\u202E]+/g, ' ').replaceAll('μ', 'µ');
const wordsOf = (text: string): readonly string[] => text.normalize('NFKC').match(/\p{L}{3,}/gu) ?? [];

async function compare(folder: string): Promise<number> {
  const letters = Object.entries(writtenLetters);
  const convert = (from: string, ending: string, filter: string, to: string): void => {
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile')).href}`;
    const files = letters.map(([name]) => join(from, `${name}.${ending}`));
    execFileSync('soffice', [profile, '--headless', '--convert-to', filter, '--outdir', to, ...files], {
      stdio: 'ignore',
    });
  };
  for (const [name, { body }] of letters) writeFileSync(join(folder, `${name}.fodt`), flatDocument(body));
  let untold = 0;
  for (const format of formats) {
    const [written, theirs] = [join(folder, format), join(folder, `${format}-text`)];
    convert(folder, 'fodt', format, written);
    if (format !== 'pdf') convert(written, format, 'txt:Text (encoded):UTF8', theirs);
    const right = { ours: 0, theirs: 0 };
    const whole = letters.filter(([, { lostIn = [] }]) => !lostIn.includes(format));
    for (const [name, { says, saysNot = [] }] of whole) {
      const [file, alone] = [join(written, `${name}.${format}`), join(folder, 'alone', `${name}-${format}`)];
      mkdirSync(alone, { recursive: true });
      copyFileSync(file, join(alone, `${name}.${format}`));
      const { records, summary } = await readAll(alone);
      const ours = spaced(records[0]?.fields['text'] ?? '');
      const other = spaced(
        format === 'pdf'
          ? execFileSync('pdftotext', ['-layout', file, '-']).toString()
          : readFileSync(join(theirs, `${name}.txt`), 'utf8'),
      );
      const isRight = (text: string): boolean =>
        says.every((part) => text.includes(part)) && !saysNot.some((part) => text.includes(part));
      right.ours += Number(isRight(ours));
      right.theirs += Number(isRight(other));
      const known = wordsOf(ours).join(' ');
      const lacking = wordsOf(other).filter((word) => !known.includes(word));
      if (isRight(ours) && lacking.length === 0) continue;
      const notes = summary.notes.map(({ code }) => code).join(', ');
      untold += Number(!isRight(ours) && notes === '');
      say(`  ${name}.${format}: ${isRight(ours) ? 'right' : 'WRONG'}, lacks [${lacking.join(' ')}], tells [${notes}]`);
      say(`    Cloister: ${ours.slice(0, 150)}\n    other:    ${other.slice(0, 150)}`);
    }
    say(
      `${format}: of ${whole.length} letters Cloister reads ${right.ours} right, ${format === 'pdf' ? 'pdftotext' : 'LibreOffice'} ${right.theirs}`,
    );
  }
  return untold;
}

const missing = Object.entries({ soffice: '--version', pdftotext: '-v' }).filter(
  ([program, flag]) => spawnSync(program, [flag]).error,
);
if (missing.length > 0) say(`Skipped: ${missing.map(([program]) => program).join(' and ')} not found.`);
else {
  const [kept] = process.argv.slice(2);
  const folder = kept === undefined ? mkdtempSync(join(tmpdir(), 'cloister-documents-')) : resolve(kept);
  mkdirSync(folder, { recursive: true });
  try {
    process.exitCode = (await compare(folder)) > 0 ? 1 : 0;
  } finally {
    if (kept === undefined) rmSync(folder, { recursive: true });
  }
}
