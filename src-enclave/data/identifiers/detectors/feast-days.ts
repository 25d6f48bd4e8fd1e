// Detects dates that are given as a holiday: "Christmas Day", "1. Weihnachtstag", "lundi de Pâques 2019", "Nochebuena". A holiday without a
// specific day or a year ("before Christmas") is not reported.

import { matchesOf, type Detector } from '../subject.ts';
import { feastWords } from './months.ts';

const day = [
  String.raw`(?:christmas|xmas|new year['’]?s) (?:day|eve)|boxing day|(?:labou?r|memorial|columbus|independence|veterans|valentine['’]?s) day|halloween|easter (?:sunday|monday)|good friday`,
  String.raw`(?:[12]\.\s?)?weihnachts(?:feier)?tag|heiligabend|(?<=(?:an|zu|seit|vor|nach) )silvester|neujahr(?:stag)?|karfreitag|(?:oster|pfingst)(?:sonn|mon)tag|rosenmontag|aschermittwoch|gründonnerstag|palmsonntag|fronleichnam|allerheiligen`,
  '(?:jour|veille|nuit|lendemain) de noël|(?:dimanche|lundi) de (?:pâques|pentecôte)|toussaint|assomption',
  '(?:día|noche) de (?:navidad|reyes|año nuevo)|nochebuena|nochevieja|(?:domingo|lunes) de pascua|(?:jueves|viernes) santo|domingo de ramos|miércoles de ceniza|todos los santos',
].join('|');
const feast = 'christmas|xmas|thanksgiving|easter|weihnachten|ostern|pfingsten|silvester|noël|pâques|navidad';
const year = String.raw`,? (?:of |del? )?(?:19|20)\d{2}(?!\d)`;
const feastDay = new RegExp(String.raw`(?<!\p{L})(?:(?:${day})(?!\p{L})(?:${year})?|(?:${feast})${year})`, 'giu');

export const findFeastDays: Detector = ({ text, keywords }, add) => {
  for (const { text: word, start } of keywords) {
    if (!feastWords.has(word.toLowerCase())) continue;
    const from = Math.max(0, start - 16);
    for (const { 0: found, index } of matchesOf(feastDay, text.slice(from, start + 36)))
      add({
        class: 'date',
        start: from + index,
        end: from + index + found.length,
        confidence: 0.9,
        detector: 'feast day',
      });
  }
};
