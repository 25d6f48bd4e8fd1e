// Text in the encodings that hospitals' programs have written over the years.

import { encode } from 'iconv-lite';
import { describe, expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import type { Encoding } from '../../../src-enclave/common/schemas/datasets/source-kinds.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, readAll, write } from './reading.ts';

const german = 'id,befund\n1,"Ödem rückläufig, Größe unverändert"\n2,Übelkeit gebessert\n3,Röntgen der Hüfte\n';
const chinese = 'id,病房,内容\n1,心内科,胸口疼痛三天\n2,骨科,膝关节肿胀\n';

describe('a file that does not declare its encoding', () => {
  it.each<[Encoding, string, string]>([
    ['windows-1252', 'latin1', german],
    ['macintosh', 'macroman', german],
    ['ibm850', 'cp850', german],
    ['gb18030', 'gb18030', chinese],
    ['windows-1250', 'win1250', 'id,text\n1,"Příznaky běžné, zánět žaludku"\n2,Čerstvý ústup potíží\n'],
    ['windows-1250', 'win1250', 'id,text\n1,"Tüdőgyulladás, erős köhögés"\n2,Szűrővizsgálat\n'],
    [
      'windows-1252',
      'latin1',
      'id,text\n1,"Später Schwäche, häufig à gauche"\n2,Fièvre élevée après März\n3,Ärztin: Käthe Zäch\n',
    ],
    ['windows-1252', 'latin1', 'id,text\n1,"Não há lesões, infecção"\n2,Operação às três\n'],
    ['windows-1252', 'latin1', 'id,text\n1,"Føler sig træt, har åndenød"\n2,Blodprøver\n'],
    ['windows-1252', 'win1252', 'id,text\n1,Dose 50 µg daily\n'],
    ['windows-1252', 'win1252', 'id,text\n1,Größe 5 × 3 cm\n'],
    ['windows-1251', 'win1251', 'id,ward,text\n1,cardiology,Боли в груди\n2,surgery,Шов сухой\n'],
  ])('is read as %s if that is most likely, with a note about the guess', async (encoding, name, text) => {
    const path = write(temporaryFolder(), 'letters.csv', encode(text, name));
    const report = await inspectSource(path);
    expect(report).toMatchObject({ encoding, notes: [{ code: 'encoding-guessed' }] });
    const plain = write(temporaryFolder(), 'letters.csv', text);
    expect(await fieldsIn(path)).toEqual(await fieldsIn(plain));
  });

  it.each<[Encoding, string, string]>([
    ['windows-1250', 'win1250', 'id,text\n1,Żółć i łokieć\n'],
    ['windows-1251', 'win1251', 'id,text\n1,Боль в колене\n'],
    ['shift-jis', 'shiftjis', 'id,text\n1,膝の痛み\n'],
    ['big5', 'big5', 'id,text\n1,膝蓋疼痛\n'],
    ['euc-kr', 'euckr', 'id,text\n1,무릎 통증\n'],
    ['iso-8859-15', 'iso885915', 'id,text\n1,Kosten: 5 €\n'],
  ])('is read as %s if the user chooses that', async (encoding, name, text) => {
    const path = write(temporaryFolder(), 'letters.csv', encode(text, name));
    expect(await fieldsIn(path, { encoding })).toEqual([{ id: '1', text: text.trim().split(',')[2] }]);
  });
});

describe('one invalid byte in a UTF-8 file', () => {
  const [before, after] = german.split('Röntgen');
  const slip = Buffer.concat([
    Buffer.from(`${before ?? ''}R`),
    Buffer.from([0xf6]),
    Buffer.from(`ntgen${after ?? ''}`),
  ]);

  it('is replaced and reported with its line, and leaves other characters intact', async () => {
    const { records, summary } = await readAll(write(temporaryFolder(), 'befunde.csv', slip));
    expect(records.map(({ fields }) => fields['befund'])).toEqual([
      'Ödem rückläufig, Größe unverändert',
      'Übelkeit gebessert',
      'R\uFFFDntgen der Hüfte',
    ]);
    expect(summary.notes).toEqual([
      expect.objectContaining({ code: 'wrong-letters', message: expect.stringContaining('on line 4.') }),
    ]);
  });

  it('is found in a large file that is read in chunks', async () => {
    const many = Buffer.concat([
      Buffer.from('id,befund\n'),
      Buffer.from('1,Übelkeit gebessert\n'.repeat(40_000)),
      Buffer.from('2,R'),
      Buffer.from([0xf6]),
      Buffer.from('ntgen\n'),
      Buffer.from('3,Größe unverändert\n'.repeat(40_000)),
    ]);
    const { records, summary } = await readAll(write(temporaryFolder(), 'befunde.csv', many));
    expect(records).toHaveLength(80_001);
    expect(new Set(records.map(({ fields }) => fields['befund']))).toEqual(
      new Set(['Übelkeit gebessert', 'R\uFFFDntgen', 'Größe unverändert']),
    );
    expect(summary.notes[0]?.message).toContain('on line 40,002.');
  });
});

it('normalises decomposed accents (NFD), as macOS stores them', async () => {
  const path = write(temporaryFolder(), 'letters.csv', 'id,text\n1,Größe\n'.normalize('NFD'));
  expect(await fieldsIn(path)).toEqual([{ id: '1', text: 'Größe' }]);
});
