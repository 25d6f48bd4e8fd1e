// Discharge letters of four hospitals. The finding is a venous thromboembolism (deep vein thrombosis or pulmonary embolism) that was
// diagnosed in this stay. The label decides one sentence of a letter, which either affirms a clot or mentions one without affirming it.
// Everything else must be drawn without regard to the label, so that a model finds no shortcut.

import type { Random } from '../../src-enclave/common/base/random.ts';
import { Draft, oneOf, readPhrases, type Phrases } from './phrases.ts';
import type { Part, Row } from './rows.ts';

/** The number of letters, and of positive letters among them. */
const hospitals: Readonly<Record<string, Readonly<Record<Part, readonly [number, number]>>>> = {
  Ash: { train: [120, 36], val: [19, 6], test: [50, 15] },
  Birch: { train: [110, 41], val: [18, 7], test: [48, 18] },
  Cedar: { train: [95, 27], val: [15, 4], test: [42, 12] },
  Elm: { train: [75, 18], val: [12, 3], test: [36, 9] },
};

const kinds = ['affirmed', 'denied', 'contrast', 'family', 'prevented', 'hypothetical', 'earlier'] as const;
type Kind = (typeof kinds)[number];

/** Returns a hospital's phrases. Each hospital lacks a different quarter of the shared sentence frames. */
function phrasesOf(hospital: string, index: number): Phrases {
  const register = hospital === 'Elm' ? [] : ['clinical'];
  const phrases = new Map(readPhrases('ward', 'findings', ...register, hospital.toLowerCase()));
  const entriesOf = (name: string): string[] => phrases.get(name)?.entries ?? [];
  for (const kind of kinds) {
    const shared = [...entriesOf(kind), ...entriesOf(`clinical_${kind}`)].filter((_, at) => at % 4 !== index);
    phrases.set(kind, { fields: [], entries: [...shared, ...entriesOf(`own_${kind}`)] });
  }
  return phrases;
}

const withoutArticle = (finding: string): string => finding.replace(/^an? /, '');

/** Sets the fields that a sentence frame needs to mention a finding. */
export function setFinding(draft: Draft, it: string): Draft {
  const verbs = /\b(emboli|clots)\b/.test(it) ? { was: 'were', is: 'are' } : { was: 'was', is: 'is' };
  const remedy = draft.draw(
    /thrombo(sis|emb)|thrombus|embol|clot|DVT|PE|VTE/.test(it) ? 'clot_remedy' : 'other_remedy',
  );
  return draft.take('kin').set({ remedy, it, bare: withoutArticle(it), ...verbs });
}

function letter(phrases: Phrases, isPositive: boolean, random: Random): string {
  const draft = new Draft(phrases, random).take(oneOf(['woman', 'man'], random));
  draft.take('admission').take('illness').take('anticoagulation');
  const chance = (probability: number): boolean => random.uniform() < probability;

  const sentences: { readonly kind: Kind; readonly text: string }[] = [];
  const mention = (kind: Kind, it: string): void => {
    sentences.push({ kind, text: setFinding(draft, it).draw(kind) });
  };
  const clot = (kind: Kind, place: string): string =>
    draft.draw(['affirmed', 'denied'].includes(kind) && chance(0.3) ? `${place}_detail` : `${place}_clot`);

  const [site, otherSite] = chance(0.5) ? ['leg', 'lung'] : ['lung', 'leg'];
  draft.set({ test: `<${site}_test>` });
  if (chance(0.2)) {
    const [thrombosis, other] = [clot('affirmed', site), draft.draw(`${site}_other`)];
    draft.set({ absent: withoutArticle(isPositive ? other : thrombosis) });
    mention('contrast', isPositive ? thrombosis : other);
  } else {
    const unaffirmed = chance(0.65) ? 'denied' : oneOf(['family', 'prevented', 'hypothetical'] as const, random);
    const kind = isPositive ? 'affirmed' : unaffirmed;
    mention(kind, chance(0.12) ? draft.draw('any_clot') : clot(kind, site));
    mention(chance(0.65) ? 'affirmed' : 'denied', draft.draw(`${site}_other`));
  }
  if (chance(0.3)) mention('denied', draft.draw(`${site}_other`));

  // Further denials and warnings concern the other site, so that they cannot contradict an affirmed clot.
  draft.set({ test: `<${otherSite}_test>` });
  const further = random.shuffle<Kind>(['denied', 'family', 'prevented', 'hypothetical']);
  for (const kind of further.slice(0, oneOf([0, 1, 1, 2, 2], random))) {
    const isAnywhere = kind === 'family' || kind === 'prevented';
    mention(kind, clot(kind, isAnywhere ? oneOf(['leg', 'leg', 'lung', 'any'], random) : otherSite));
  }
  if (chance(0.08)) mention('earlier', clot('earlier', oneOf([site, otherSite], random)));
  if (chance(0.15)) mention('family', draft.draw('inherited'));
  if (chance(0.7)) mention(chance(0.6) ? 'affirmed' : 'denied', draft.take('ward_other').write('<other>'));

  const textsOf = (...wanted: readonly Kind[]): string[] =>
    random.shuffle(sentences.filter(({ kind }) => wanted.includes(kind)).map(({ text }) => text));
  const sections = {
    background: textsOf('family', 'earlier'),
    course: [...textsOf('prevented'), draft.draw(`${site}_symptom`), ...textsOf('affirmed', 'denied', 'contrast')],
    caution: textsOf('hypothetical'),
  };
  for (const [name, texts] of Object.entries(sections)) if (texts.length > 0) draft.set({ [name]: texts.join(' ') });
  return draft.write('<letter>');
}

/** Returns the shuffled rows of all hospitals. `writerOf` returns the function that writes one hospital's texts. */
export function hospitalRows(
  idPrefix: string,
  random: Random,
  writerOf: (phrases: Phrases, hospital: string) => (isPositive: boolean) => string,
): Row[] {
  const rows = Object.entries(hospitals).flatMap(([hospital, parts], index) => {
    const write = writerOf(phrasesOf(hospital, index), hospital);
    return (['train', 'val', 'test'] as const).flatMap((part) => {
      const [length, cases] = parts[part];
      return Array.from({ length }, (_, at) => ({
        part,
        cells: { hospital, letter: write(at < cases), thrombosis: at < cases ? 'yes' : 'no' },
      }));
    });
  });
  return random
    .shuffle(rows)
    .map(({ part, cells }, at) => ({ part, cells: { id: `${idPrefix}${1001 + at}`, ...cells } }));
}

/** The number of further patients at each hospital who have refused. */
const refusals: Readonly<Record<string, number>> = { Ash: 12, Birch: 11, Cedar: 9, Elm: 8 };

export function refusedLetters(random: Random): Pick<Row, 'cells'>[] {
  return Object.entries(refusals)
    .flatMap(([hospital, length], index) => {
      const phrases = phrasesOf(hospital, index);
      return Array.from({ length }, (_, at) => {
        const isPositive = at % 3 === 0;
        return { hospital, letter: letter(phrases, isPositive, random), thrombosis: isPositive ? 'yes' : 'no' };
      });
    })
    .map((cells, at) => ({ cells: { id: `L${2001 + at}`, ...cells } }));
}

export function letters(random: Random): Row[] {
  return hospitalRows('L', random, (phrases) => (isPositive) => letter(phrases, isPositive, random));
}
