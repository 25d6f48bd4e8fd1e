// Detects ID numbers by the label before them: "MRN 00412", "Fallnummer: A-2231", "Fall-Nr.3059173301", "住院号：0034567". The labels are
// listed in ./labels.ts.

import type { IdentifierClass } from '../identifier-class.ts';
import { matchAtNumbers, type Detector, type Subject } from '../subject.ts';
import { labelBefore, labelBeforeLong } from './labels.ts';

const codeToken = /(?<![A-Za-zÀ-ÖØ-öø-ɏ\d])[A-Za-zÀ-ÖØ-öø-ɏ\d]+(?:[-/._][A-Za-zÀ-ÖØ-öø-ɏ\d]+)*/uy;
/** Matches IDs from registers of publications, clinical trials and genes, which do not identify people. */
export const publicCode = /^(?:NCT|PMC|PMID|ISRCTN|DRKS|rs|NM_|NP_|ENS|OMIM|GSE|chr|CD\d{1,3}$|IL-|HLA)/u;
export const measured = /^\s?(?:%|mg|µg|mcg|ml|mL|mmol|[npµm]?g\/|kg|cm|mm|bpm|years?|yrs?|patients|cases)/u;

export const findLabelledCodes: Detector = (subject, add) => {
  matchAtNumbers(subject, 3, codeToken, ({ 0: found }, from) => {
    // A separate group of capitals before the digits is part of the code, as in "Dossier PV 339417".
    const isPrefix = /^(?!ID$|NO$|NR$)[A-Z]{1,5}$/u.test(found) && labelBeforeLong(subject, from) !== null;
    if (!isPrefix && !/\d/.test(found)) return;
    const end = extendedEnd(subject, from + found.length);
    // The label may be attached to its number: "Aufn.-Nr.3059173", "nhc-3059173".
    const joined = /^\p{L}[\p{L}./-]*(?=\d{3}|(?<=\.)\d)/u.exec(found)?.[0].length ?? 0;
    for (const start of joined === 0 ? [from] : /^N[or]\./iu.test(found) ? [from + joined] : [from, from + joined]) {
      const identifierClass = classOf(subject, start, end);
      if (identifierClass === null || publicCode.test(found)) continue;
      // A short lot number belongs to a drug rather than an implant, and is not reported.
      const lot = /(?<!\p{L})(?:lot|lote|charge)[.:]? $/iu.exec(subject.text.slice(Math.max(0, start - 8), start));
      if (measured.test(subject.text.slice(end, end + 10)) || (lot !== null && end - start < 7)) return;
      const detector = `${identifierClass} by label`;
      return add({ class: identifierClass, start: start - (lot?.[0].length ?? 0), end, confidence: 0.91, detector });
    }
  });
};

function classOf(subject: Subject, start: number, end: number): IdentifierClass | null {
  const token = subject.text.slice(start, end);
  if (token.length < 4 || !/\d.*\d.*\d/u.test(token) || /^(?:19|20)\d\d$/u.test(token)) return null;
  if (token.replaceAll(/\D/gu, '').length <= 5) return labelBefore(subject, start);
  return labelBeforeLong(subject, start) ?? (isBehindAbbreviation(subject.text, start, end) ? 'other-code' : null);
}

/** Matches abbreviations that are followed by long numbers other than personal IDs, mostly laboratory counts. */
const counts =
  /^(?:PLT|PLAQ|THR|[WR]BC|B?-?HCG|AFP|CP?K|[DR]NA|A[DR]N|PCR|H[BCI]V|VI?[HL][BC]?|C[MV]V?|EBV|BKV|CFU|UFC|KBE|CEA|PMID|O?MIM)$/u;

/**
 * True for a long number after an unknown abbreviation and a colon, unless the number is round or has a unit. Every hospital has its own
 * abbreviations for IDs, so they cannot all be listed.
 */
function isBehindAbbreviation(text: string, start: number, end: number): boolean {
  const label = /(?<![\p{L}\d])(\p{Lu}[\p{Lu}.-]{1,7}) ?[:#]\s{0,3}$/u.exec(
    text.slice(Math.max(0, start - 14), start),
  )?.[1];
  const token = text.slice(start, end);
  if (label === undefined || counts.test(label) || !/\d{5}/u.test(token) || /^[\d .]+00$|\./u.test(token)) return false;
  return !/^ ?(?:[/x×*]|\p{L}{1,8}\/|[IU]{1,2}(?!\p{L})|copi|Kopien|cells)/u.test(text.slice(end, end + 12));
}

/** Returns the end of a labelled number, including any further groups of digits: "NHS no. 943 476 5919". */
function extendedEnd(subject: Subject, end: number): number {
  const groups =
    /^(?:[ -](?!\d{1,2}[./]\d{1,2}[./])(?:[A-Z]{0,2}\d{1,12}(?:[/.-]\d{1,12}){0,2}[A-Z]{0,2}(?![\p{L}\d]|[.,]\d)|[A-Z]{1,2}(?= ?\d)))+/u.exec(
      subject.text.slice(end, end + 40),
    );
  return end + (groups?.[0].length ?? 0);
}
