// Detects the values of form fields by their labels: the words after "Surname:" are a name and those after "Localidad:" a place, even if no
// word list has them. Addresses are handled in ./streets.ts and ID numbers in ./labelled-codes.ts.

import { isDrug, isTermNoun } from '../gazetteer/medical-words.ts';
import { isRegion } from '../gazetteer/regions.ts';
import type { IdentifierClass } from '../identifier-class.ts';
import type { Detector } from '../subject.ts';
import { inList } from '../tagger/lexicon.ts';
import { titles } from './people-words.ts';
import { nameWord, particles } from './proper-names.ts';
import { listsOf } from './tagged.ts';

type Field = {
  readonly class: IdentifierClass;
  /** Matches the field's label as a lookbehind from the colon. */
  readonly label: RegExp;
  readonly value: RegExp;
  readonly isValue: (value: string) => boolean;
};

const labelled = (source: string): RegExp => new RegExp(String.raw`(?<=(?<!\p{L})(?:${source})(?:\(s\))? ?)`, 'iuy');
/** Requires the label to start a line or a field, which excludes "Drug name:". */
const first = String.raw`(?<=^|[\n\t.,;|/] *|  )`;
/** A lookahead for the end of the field or the start of the next label. */
const ends = String.raw`(?= ?(?:[.,;|()\n\t]|$)|  | N\.?[º°]| [\p{L}.-]+(?: \p{Ll}+){0,3} ?:)`;
const words = new RegExp(
  String.raw`(?:${particles} )*${nameWord}(?:,? (?:${particles} )*${nameWord}){0,5}${ends}`,
  'uy',
);

const unfilled =
  /^(?:unknown|none|not|no|n|unbekannt|keine?|nicht|inconnue?|non|desconocid[oa]|sin|anonym\p{L}*|anónim[oa])(?!\p{L})/iu;
const keysOf = (value: string): readonly string[] => value.toLowerCase().split(/,? /u);
const isName = (value: string): boolean => keysOf(value).every((key) => !isDrug(key) && !titles.has(key));

const isOnly = (key: string, list: number): boolean => (listsOf({ key }) & (list | inList.ordinary)) === list;

const fields: readonly Field[] = [
  {
    class: 'name',
    label: labelled(
      `(?:sur|fore|(?:last|first|middle|family|given|maiden|patient(?:['’]s)?) )names?|(?:nach|vor|zu|familien|geburts|patienten)namen?|prénoms?|nom (?:de naissance|de famille|d['’]usage|du patient)|apellidos?|nombre (?:completo|del? (?:la )?paciente)|${first}(?:name|nom|nombre)`,
    ),
    value: words,
    isValue: isName,
  },
  {
    // These labels can also be followed by a department, so the value is checked against the name lists.
    class: 'name',
    label: labelled('médic[oa](?: responsable)?|facultativ[oa]|remitido por|médecin(?: traitant)?|paciente'),
    value: new RegExp(String.raw`${nameWord}(?: (?:${particles} )*${nameWord}){1,4}${ends}`, 'uy'),
    isValue: (value) =>
      isName(value) &&
      !keysOf(value).some(isTermNoun) &&
      (isOnly(keysOf(value)[0] ?? '', inList.given) ||
        keysOf(value)
          .slice(1)
          .every((key) => isOnly(key, inList.family))),
  },
  {
    class: 'place',
    label: labelled(
      'city|town|county|hometown|birthplace|place of (?:birth|residence)|(?:wohn|geburts|heimat)ort|landkreis|ville|commune|lieu de (?:naissance|résidence)|localidad|municipio|provincia|ciudad|lugar de (?:nacimiento|residencia)',
    ),
    value: new RegExp(
      String.raw`${nameWord}(?:(?:,? |\/)(?:${particles} )*${nameWord}){0,5}(?: \p{Ll}+(?=\.?\n))?${ends}`,
      'uy',
    ),
    isValue: (value) => !isRegion(value.toLowerCase()),
  },
  {
    class: 'place',
    label: labelled(String.raw`zip(?: code)?|post(?:al )?code|plz|postleitzahl|code postal|código postal|c\.?p\.?`),
    value: /[A-Z]?-?\d{4,7}[A-Z]{0,3}(?![\p{L}\d]|[.,]\d| ?\p{L}{1,4}\/)/uy,
    isValue: () => true,
  },
  {
    // A mistyped value in a date field, such as "23/010/1990", still counts as a date.
    class: 'date',
    label: labelled(String.raw`dob|date of \p{L}+|\p{L}*datum|date d(?:e |['’])\p{L}+|fecha(?: de \p{L}+)?`),
    value: /\d{1,4}[./-]{1,2}\d{1,3}[./-]{0,2}\d{2,5}(?!\d)/uy,
    isValue: (value) => !/^(?:19|20)\d\d[/-](?:19|20)\d\d$/u.test(value),
  },
];

const anyLabel = new RegExp(fields.map(({ label }) => label.source).join('|'), 'iuy');

export const findFields: Detector = ({ text }, add) => {
  for (let colon = text.indexOf(':'); colon !== -1; colon = text.indexOf(':', colon + 1)) {
    anyLabel.lastIndex = colon;
    if (!anyLabel.test(text)) continue;
    const start = colon + (/^:[ \t]*/u.exec(text.slice(colon, colon + 24))?.[0].length ?? 1);
    for (const { class: name, label, value, isValue } of fields) {
      label.lastIndex = colon;
      if (!label.test(text)) continue;
      value.lastIndex = start;
      const found = value.exec(text)?.[0];
      if (found === undefined || unfilled.test(found) || !isValue(found)) continue;
      const confidence = name === 'date' ? 0.5 : 0.93;
      add({ class: name, start, end: start + found.length, confidence, detector: `${name} in a field` });
    }
  }
};
