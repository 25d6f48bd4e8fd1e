// Detects a day and a month without a year, such as "8.12.", "12/8" or "el 3-12". The context distinguishes them from a blood pressure, a
// visual acuity, a score, a dose, a fraction or a laboratory value.

import { matchAtNumbers, withNumbers, type NumberStart, type Subject } from '../subject.ts';
import { inList } from '../tagger/lexicon.ts';
import { open, rangeStartBefore } from './before-date.ts';
import { isDayAndMonth, weekdayBefore } from './months.ts';
import { listsOf } from './tagged.ts';

const dayMonth = new RegExp(
  String.raw`${open}(\d{1,2})([./])\s?(\d{1,2})(\.?)(?![\d/]|[.,]\d|-\d{1,6}(?![\d./])|\s?%|\s?(?:mg|ml|mm|cm|kg|g|mmol|mmHg|cmH2O|points?|of|Uhr)(?!\p{L}))`,
  'yu',
);
const dashedDay = /(?<![\p{L}\d.,/-])(\d{1,2})-(\d{1,2})(?![\d/]|[.,-]\d|\s?(?:%|veces|días|años|meses|horas|mg|ml))/uy;
const dashedBefore = /(?<!\p{L})(?:on|since|el|del|día|previst[ao]|cita|control|revisión)\s$/u;

const separators = new Set(Array.from('./-', (sign) => sign.charCodeAt(0)));
const canBeDay = ({ run, next }: NumberStart): boolean => (run === 1 || run === 2) && separators.has(next);

/**
 * Matches words that mark the following pair of numbers as a date: "on 3/12", "am 12.3.", "le 12/03", "el 12/3", "RDV 4/12", "tomorrow
 * 21/11".
 */
const dateWord =
  /(?:^|[^\p{L}])(?:on|since|until|till|thru|as of|dated?|dob|born|admitted|discharged|seen|from|to|by|before|after|(?:night|week|morning|evening) of|expir(?:es|y)|review(?:ed)?|appointment|clinic|visit|beginning|commencing|today|tomorrow|yesterday|tonight|am|vom|seit|bis|einschließlich|den|ab|zum|heute|morgen|(?:vor)?gestern|übermorgen|termin|kontrolle|visite|le|du|au|depuis|né|née|aujourd['’]hui|demain|(?:avant-)?hier|ce jour|rdv|rendez-vous|consultation|contrôle|séance|prévue?|geb|geboren|el|del|al|desde|hasta|día|fecha|hoy|mañana|(?:ante)?ayer|noche|tarde|cita|sesión|revisión|control|turno|visita|ingreso|alta)[\s.:(*]{0,4}$|(?<!\p{L})(?:today|tomorrow|heute|morgen|gestern|demain|hier|hoy|mañana|ayer|noche),\s$/iu;
/** Matches a time of day after a pair of numbers, which marks the pair as a date: "29/11 23:12", "5/12 at 4pm". */
const clockBehind =
  /^,?\s(?:à\s|at\s|um\s|a las\s)?\d{1,2}(?:(?::|h)\d{2}|\s?(?:h|Uhr|[ap]\.?m)(?!\p{L}))|^ (?:(?:[ap]m|[AP]M)(?=[.,;)]|$)|(?:[01]\d|2[0-3])[0-5]\d(?!\d))/u;
const germanDateWord =
  /(?:^|[^\p{L}])(?:[Aa]m|[Vv]om|[Ss]eit|[Bb]is|den|dem|[Aa]b|[Zz]um|geb\.|[Ww]iedervorstellung|WV|[Kk]ontrolle|[Tt]ermin|OP|[Ee]ntlassung|[Aa]ufnahme|[Dd]atum|[Ww]echsel|Fadenzug|Besuch|Gespräch|Sprechstunde|ET|[Nn]ächste[rs]? \p{L}+)[:\s]\s?$|(?:^|[\n.;(])\s{0,3}$/u;

/**
 * Matches the name of a measurement that is also written as two numbers with a slash (a pressure, a visual acuity, a score or a lymph node
 * count), followed by any earlier values of a series.
 */
const measure =
  /(?<!\p{L})(?:[tp]\.?a\.?|r\.?r\.?|b\.?p\.?|artérielle|arterial|tensi[oó]n(?:e?s)?|pressions?|pressures?|blutdruck|druck|va|av|od|og|oi|os|vision|visión|visus|acuity|acuité|agudeza|allred|scores?|schober|barthel|glasgow|gcs|apgar|bishop|womac|index|puntuación|punktzahl|titr?er?|título|mo?ca|mms[et]?|norton|tinetti|phq-?9|gad-?7|epds|p?N[0-3][abc]?|eva|evn|nrs|vas|pain|schmerz(?:en)?|dolor|douleurs?|power|strength|kraft(?:grad)?|fuerza|force|reflex(?:es)?|nodes|ratio|dose|grade|stage|cycles?|zyklus|ciclos?|iop|pio|tensio|standing|lying|sitting|supine|stehen|liegen|sitzen|debout|couchée?|assise?|bett|zimmer|bed|room|lit|chambre|cama|de pie|tumbad[oa]|sentad[oa])(?:\s(?:à|a|de|of|was|is|at|bei|von|war|fue|était))?\s?[:=]?,?\s?\(?(?:\d{1,2}\/\d{1,2}(?:,|;|\s(?:et|puis|y|luego|and|then|und|dann|to|à|a|auf))\s)*$/iu;

/**
 * Matches an event that is usually followed by its date: "Flu shot 10/15", "Blutabnahme 8.12.", "Empreintes prises 12/11", "echo (3/6)".
 */
const event = new RegExp(
  String.raw`(?<!\p{L})(?:${[
    '(?:re-?checks?|repeat)(?: \\p{L}{2,6})?|flu|shot|jab|vaccine|scan|ultrasound|x-?ray|mri|ct|echo|egd|ogd|dexa|dxa|ecg|eeg|emg|tte|colonoscopy|gastroscopy|endoscopy|biopsy|bloods|labs|staples|sutures|stitches|surgery|orif|session|appt|f\\/?u|rtc|return|call back|follow-?up|adm|dis|died|period|lmp|edd|edc|received|reported|phoned|scheduled|(?:booked|listed|planned) for|out|off',
    '\\p{L}*impfung|blutabnahme|labor|mrt|sono|röntgen|ögd|(?:kolo|gastro)skopie|biopsie|fäden|ex|untersuchung|aufnahme|entlassung|wiedervorstellung|aufn\\.?|entl\\.?|verstorben|regel|periode|blutung',
    'gripp?e|scanner|irm|écho|radio|bilan|vaccin|coloscopie|fibroscopie|prises?|entrée?|sortie?|décédée?|règles|ddr|dpa|reçue?|validée?|prélevée?|à (?:re)?voir',
    'intervención|intervention|analítica|tac|rm|rx|eco|ecografía|(?:colono|gastro)scopia|biopsia|vacuna|puntos|curas?|fallecid[oa]|llamad[oa]|regla|fur|fum|fpp|recibid[oa]|informad[oa]',
  ].join('|')})(?: (?:was|is|war|ist|am|le|el))?\s?[:=]?\s?\(?$`,
  'iu',
);
/** Matches a word that marks the preceding pair as a fraction, as in "Biopsy 3/12 cores". */
const partOf = /^\s(?:cores?|nodes?|samples?|pieces?|doses?|positive|negative|of|de|positiv|negativ)(?!\p{L})/iu;

/** Matches a past participle that is usually followed by a date: "resited 4/10", "gewechselt 1.10.", "posée 3/9", "retirada 9/10". */
const done = new RegExp(
  String.raw`(?<!\p{L})(?:${[
    '(?:re-?)?(?:inserted|fitted|sited|issued|collected|started|stopped|changed|removed|cancelled|booked|sent|faxed|typed|dictated|signed|called|ordered|delivered|given|taken|done|performed|repeated|dispensed|vaccinated|referred|operated)|rang',
    'gelegt|gewechselt|gezogen|entfernt|eingesetzt|angelegt|abgesetzt|begonnen|bestellt|geliefert|(?:re)?operiert|geimpft|telefoniert|verlegt|abgesagt|verschoben|durchgeführt|entnommen|diktiert|zementiert|rezementiert',
    '(?:re-?)?(?:(?:pos|chang|tir|enlev|envoy|command|livr|annul|appel|opér|transfér|arrêt|commenc|début|scell|vaccin)ée?s?|faite?s?|vue?s?)',
    '(?:re)?(?:(?:retirad|cambiad|repetid|enviad|pedid|entregad|anulad|operad|trasladad|iniciad|suspendid|tomad|cementad|vacunad)[oa]s?|puest[oa]s?|hech[oa]s?|vist[oa]s?)',
  ].join('|')})\s$`,
  'iu',
);
/** True for a common fraction, as in "Given 1/2". */
const isCommonFraction = (first: number, second: number): boolean => first < second && second < 5;

/**
 * Matches words that introduce a duration in clinical shorthand: "Review in 2/12" means in two months. Likewise, 2/52 is two weeks and 5/7
 * is five days.
 */
const span = /(?<!\p{L})(?:in|for|x|every|past|at|aged?)\s$/iu;

/** Matches German prepositions after which a day and a month need no final dot: "am 10.02 gezogen", "Rezept v. 31.10". */
const germanDay = /(?<!\p{L})(?:[Aa]m|[Vv]om|v\.|[Zz]um|[Aa]b|[Bb]is|[Ss]eit)\s$/u;

/**
 * Matches what typically follows a date: punctuation, a preposition, a conjunction or a capitalised word. A fraction is instead followed by
 * the thing that it counts.
 */
const followsDate =
  /^(?:$|[.,;:)|\n]|\s(?:[(@]|w\/|with|at|by|for|and|to|thru|through|until|if|mit|bei|um|und|avec|à|chez|et|con|a las|y|por|para|\p{Lu}))/u;

/**
 * Matches words about pressures or eyesight. In such a sentence all pairs of numbers are taken as measurements: "Holter : moyenne 13/8,
 * nuit 11/6".
 */
const measures =
  /(?<!\p{L})(?:[tp]\.?a\.?|r\.?r\.?|b\.?p\.?|mapa|holter|tensi\p{L}+|pressi\p{L}+|presión|chiffres|blutdruck|ipap|bi-?pap|c-?pap|peep|niv|visus|acuité|agudeza|acuity|visual|visuelle)(?!\p{L})/iu;

/** Matches the name of a clinical score, as in "Barthel 7/20 rising to 12/20". */
const score = /(?<!\p{L})(?:barthel|scores?|mmse?t?|moca|phq|bdi|gad|punkte?|points|puntos)(?!\p{L})/iu;

/** True if the pair is a measurement, the dose of a combination tablet ("valsartan 20/5") or a house number. */
function isMeasured({ first, second, before, sentence }: Pair): boolean {
  const word = /(\p{L}+)\s$/u.exec(before)?.[1]?.toLowerCase() ?? '';
  const isDose = Number(first) % 5 === 0 && Number(second) % 5 === 0 && (listsOf({ key: word }) & inList.drug) !== 0;
  return isDose || measures.test(sentence) || /(?:\+\/-|±|address:?|house|flat|door|n[or]\.?|#)\s?$/iu.test(before);
}

/**
 * True if the numbers suggest a date rather than a fraction. Either only one of them can be the month ("Home 3/14", "wound check 24/1", "C2
 * 20/1"), or the first is larger than the second ("Cut up 12/8"). The second rule skips a leading 6, since 6/5 is a visual acuity.
 */
function isDateNotFraction(first: number, second: number, pair: Pair): boolean {
  const { before, behind } = pair;
  const isMore = first > second && first !== 6;
  return (
    !isMeasured(pair) &&
    (first > 12 !== second > 12 || isMore) &&
    /(?:\p{Ll}{2,}|(?<!\p{L})(?:li|re|bds)\.|[,;|(%]|\d[.,]\d+|(?<!\p{L})(?:\p{Lu}\d+){1,2})\s?$/u.test(before) &&
    followsDate.test(behind)
  );
}

/**
 * True if the final dot belongs to a date because the sentence continues after it: "Wiegen 6.1. in Ihringen", "1.3.: 62 kg". Section
 * numbers such as "Punkt 2.1. des Protokolls" are excluded.
 */
const isOrdinal = (before: string, behind: string): boolean =>
  /^\.(?:[:,;)]|\s\p{Ll})/u.test(behind) && !/(?:punkt|abschnitt|kapitel|ziffer|nr\.?|section|§)\s$/iu.test(before);

/**
 * Matches a full German-style date. German uses a decimal comma ("4,1"), so if no number in such a text has a decimal point, "14.1." at the
 * end of a sentence is a date.
 */
const dottedDate = /(?<!\d)\d{1,2}\.\d{1,2}\.(?:20)?\d{2}(?!\d)/u;
const pointed = /(?<![\d.])\d{1,3}\.\d{1,2}(?![\d.]| Uhr)/u;
const value =
  /(?<!\p{L})(?:[Kk]alium|[Nn]atrium|Hb|CRP|INR|TSH|pH|BZ|[Kk]rea\p{L}*|HbA1c|\p{L}*(?:[Ww]ert|[Gg]ewicht|[Tt]emperatur|zyten|phile)|Faktor|Laktat|Score|Grad|Stadium|[Tt]emp\.?|[Vv]on|[Aa]uf)\s?$/u;

/** Matches a half or quarter tablet in a dosing schedule such as "Marcumar 1/2-1-1/2". */
const isHalf = /^[13]\/[24]\.?$/u;

type Place = { readonly start: number; readonly end: number };

/**
 * Collects pairs of numbers and recognises series of dated entries. If one pair is a date, so are the others in the same context: the same
 * word or a measured value after it ("5/1 INR 2.1, 12/1 INR 3.4"), or the same kind of counter before it ("C2 20/1, C3 3/2", "day 7 9/12,
 * day 21 23/12").
 */
class Entries {
  readonly #found: (Place & { readonly word: string; readonly isDate: boolean })[] = [];

  note(place: Place, before: string, behind: string, isDate: boolean): void {
    const counted = /(?<!\p{L})((?:\p{Lu}\d+){1,2}|\p{L}{2,} \d{1,2}) $/u.exec(before)?.[1]?.replaceAll(/\d+/gu, '#');
    const measured = /^\.? \d+[.,]\d/u.test(behind) || /\d \($|\d[.,]\d+ $/u.test(before) ? '#' : undefined;
    this.#found.push({ ...place, word: counted ?? measured ?? /^\.? (\p{Lu}\p{L}+)/u.exec(behind)?.[1] ?? '', isDate });
  }

  dates(): readonly Place[] {
    const words = new Set(this.#found.flatMap(({ word, isDate }) => (isDate && word !== '' ? [word] : [])));
    return this.#found.filter(({ word, isDate }) => isDate || words.has(word));
  }
}

/** True if the pair ends a clause about an appointment, as in "Next visit with Carys, 11/12." */
function isOfVisit(text: string, start: number, end: number): boolean {
  const before = text.slice(Math.max(0, start - 60), start);
  return visit.test(before) && /^(?:\.|.(?:$|[.;,)\n]))/u.test(text.slice(end - 1, end + 1));
}
const visit =
  /(?<!\p{L})(?:next|visit|review|appointment|clinic|follow-?up|due|nächste[rs]?|termin|kontrolle|prochaine?|visite|rdv|rendez-vous|próxim[oa]|cita|revisión|control)(?!\p{L})[^.\n]{0,40}$/iu;

type Pair = {
  /** The first number as written, with any leading zero. */
  readonly first: string;
  readonly second: string;
  /** True if a dot follows the pair. That dot may also be the end of the sentence. */
  readonly hasDot: boolean;
  readonly before: string;
  /** The sentence up to the pair. */
  readonly sentence: string;
  /** The text after the second number, including the dot if there is one. */
  readonly behind: string;
};

/** True if a pair with a slash, such as "12/8", is a date. */
function isSlashedDay(pair: Pair, isVisit: boolean): boolean {
  const { first, second, before, behind } = pair;
  const [left, right] = [Number(first), Number(second)];
  return (
    (first.length === 2 && second.length === 2 && left > 12) ||
    // Counts have no leading zero, so "Lap chole 7/09" is a date.
    first.startsWith('0') ||
    second.startsWith('0') ||
    (event.test(before) && (followsDate.test(behind) || !(isCommonFraction(left, right) || partOf.test(behind)))) ||
    (done.test(before) && followsDate.test(behind) && !isCommonFraction(left, right)) ||
    /^\s?:/u.test(behind) ||
    // A fraction's numerator does not exceed its denominator.
    (left > 12 && right <= 12 && !isMeasured(pair)) ||
    isDateNotFraction(left, right, pair) ||
    isVisit ||
    (/(?:^|\n)\s*$/u.test(before) && /^\s(?:\p{Lu}|\d)|^[:,]/u.test(behind)) ||
    dateWord.test(before)
  );
}

/** True if a pair with two dots, such as "8.12.", is a date. */
const isDottedDay = ({ first, second, before, behind }: Pair, hasCommas: () => boolean): boolean =>
  (first.length === 2 && second.length === 2 && Number(second) <= 12) ||
  event.test(before) ||
  done.test(before) ||
  isOrdinal(before, behind) ||
  germanDateWord.test(before) ||
  dateWord.test(before) ||
  (!value.test(before) && hasCommas());

/**
 * True if a dotted pair without a final dot is a date: "Am 10.02 gezogen", "reçu 12.08,". One of the numbers must have two digits.
 * Measurements are rarely written that way, especially in a text that uses decimal commas.
 */
const isUnclosedDay = ({ first, second, before, behind }: Pair, text: string): boolean =>
  // The day has two digits and starts an entry or follows a preposition: "; 17.3: 62 kg", "ab 22.9 geplant", "ordonnance du 19.5".
  (first.length === 2 &&
    ((behind.startsWith(':') && /(?:^|[;.,(\n])\s?$/u.test(before)) ||
      germanDay.test(before) ||
      romanceDay.test(before))) ||
  (second.length === 2 &&
    (weekdayBefore.test(before) ||
      behind.startsWith(':') ||
      // "Auch 16.06 und 23.06" holds dates if other dates in the text use dots and no value has a decimal point.
      (first.length === 2 && /\p{Ll}{2,}\s$/u.test(before) && dottedDay.test(text) && !pointedValue.test(text)) ||
      // Measurements have no leading zero, so "(03.24)" is a date. "at 09.15" is a time.
      (first.startsWith('0') && !timeBefore.test(before)) ||
      germanDay.test(before) ||
      (first.length === 2 &&
        (event.test(before) ||
          (followsDate.test(behind) &&
            /\p{Ll}{2,}\s$/u.test(before) &&
            !value.test(before) &&
            commaValue.test(text))))));
const dottedDay = /(?<![\d.])\d{1,2}\.\d{1,2}\.(?!\d)/u;
const pointedValue = /(?<![\d.])(?:\d\.\d+|\d{1,3}\.(?!0[1-9]|1[0-2])\d+)(?![\d.])/u;
const romanceDay = /(?<!\p{L})(?:[Ll]e|[Dd]u|[Ee]l|del)\s$/u;
const timeBefore =
  /(?:^|[^\p{L}])(?:at|from|to|till|until|by|um|von|bis|gegen|ab|à|de|vers|a las?|sobre las|[-–])\s?$/iu;
const commaValue = /(?<![\d,])\d{1,3},\d{1,2}(?![\d,])/u;

/**
 * Matches wording from a medical history that says when something was diagnosed or done: "ED 11/18", "dx 8/21", "Z.n. Apoplex 3/98", "s/p
 * CABG 4/09".
 */
const history =
  /(?<!\p{L})(?:(?:E[DM]|PD|Progress|Erst(?:diagnose|manifestation)|[Dd]x|[Dd]iagnos\p{L}+|[Ss]eit|[Ss]ince|[Dd]epuis|[Dd]esde|[Zz]uletzt|OP|[Rr]ezidiv|[Ii]m|Stand)[.:]? \(?|(?:Z\. ?n\.|St\. ?p\.|Zustand nach|[Ss]\/[Pp]|[Hh]\/o)[^\n;]{2,60}[ (]|(?:tomie|therapie|[Ii]nfarkt|[Ii]mplantation|[Rr]esektion|[Oo]peration|TEP|Radiatio|CT|MRT) \(?)$/u;
const countedBehind =
  /^ ?(?:m[gl]|µg|g|mm|cm|IE|Punkte?n?|Pkt|points?|LK|Lymphknoten|nodes?|packs?|Stanzen|cores?|pos\p{L}*|Tage?n?|days?)(?!\p{L})/u;

/** True if two numbers with a slash are a month and a two-digit year in a medical history. */
export function isMonthOfHistory({ text, language }: Subject, start: number, end: number): boolean {
  const before = text.slice(Math.max(0, start - 70), start);
  const behind = text.slice(end, end + 14);
  // In English notes, "2/52" means two weeks.
  if (measure.test(before.slice(-24)) || countedBehind.test(behind) || (language === 1 && text.endsWith('/52', end)))
    return false;
  // German writes days with dots, so a pair with a slash at the start of a line is a month and a year.
  return history.test(before) || (language === 2 && /(?:^|\n)[\s•*-]*$/u.test(before) && /^:? +\p{L}/u.test(behind));
}

export function findDaysAndMonths(whole: Subject, put: (start: number, end: number) => void): void {
  const subject = withNumbers(whole, canBeDay);
  const { text, language } = subject;
  const entries = new Entries();
  let known: boolean | null = null;
  const hasCommas = (): boolean =>
    (known ??= (language === 2 || (language === 0 && dottedDate.test(text))) && !pointed.test(text));
  matchAtNumbers(subject, 2, dayMonth, (match, start) => {
    const [written, first = '', separator, second = '', dot = ''] = match;
    if (!isDayAndMonth(Number(first), Number(second))) return;
    const undotted = start + written.length - dot.length;
    const before = text.slice(Math.max(0, start - 24), start);
    const sentence = /[^.\n]*$/u.exec(text.slice(Math.max(0, start - 80), start))?.[0] ?? '';
    const behind = text.slice(undotted, undotted + 14);
    const pair = { first, second, hasDot: dot !== '', before, sentence, behind };
    if (measure.test(before) || (isHalf.test(written) && (/\d-$/u.test(before) || behind.startsWith('-')))) return;
    const isSlashed = separator === '/';
    if (isSlashed && Number(second) > 12 && sentence.includes(`/${second}`) && score.test(sentence)) return;
    if (written.startsWith('24/7') || (isSlashed && /^\s(?:pain|schmerz|douleur|dolor|LK\b|Lymphkn)/iu.test(behind)))
      return;
    if (isSlashed && ['7', '12', '52'].includes(second) && span.test(before)) return;
    const isJoined = (isSlashed || pair.hasDot) && (weekdayBefore.test(before) || rangeStartBefore(before) !== '');
    const isDate =
      isJoined ||
      clockBehind.test(behind.slice(dot.length)) ||
      (isSlashed
        ? isSlashedDay(pair, isOfVisit(text, start, start + written.length))
        : pair.hasDot
          ? isDottedDay(pair, hasCommas)
          : isUnclosedDay(pair, text));
    // A final dot is part of the date in "8.12.", but after "8/12" it only ends the sentence.
    const place = { start, end: isSlashed ? undotted : start + written.length };
    // A dotted pair directly after another number may be a value, as in "16.00 5.1".
    if (isSlashed || isDate || !/\d $/u.test(before)) entries.note(place, before, behind, isDate);
  });
  for (const { start, end } of entries.dates()) put(start, end);
  matchAtNumbers(subject, 2, dashedDay, ({ 0: found, 1: first, 2: second }, start) => {
    const before = text.slice(Math.max(0, start - 16), start);
    // A hyphen usually marks a range, so the pair is a date only with a clear cue: "el 3-12", "Mo 11-08".
    const isDate =
      (dashedBefore.test(before) && followsDate.test(text.slice(start + found.length, start + found.length + 14))) ||
      (second?.length === 2 &&
        ((first?.startsWith('0') === true && Number(second) > 12) || weekdayBefore.test(before)));
    if (isDate && isDayAndMonth(Number(first), Number(second))) put(start, start + found.length);
  });
}
