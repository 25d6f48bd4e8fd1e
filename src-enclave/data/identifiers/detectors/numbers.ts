// Detects ID numbers by their check digit or fixed format; numbers that are recognised by a label are handled in ./labelled-codes.ts.
// National numbers of several countries are validated by ../national-numbers.ts, and the others by ./checksums.ts.

import type { IdentifierClass } from '../identifier-class.ts';
import { isNational } from '../national-numbers.ts';
import { matchAtNumbers, matchesOf, type Detector } from '../subject.ts';
import { isDeaNumber, isIban, isKvnr, isLuhn, isMedicareNumber, isNhsNumber, isNpi, isVin } from './checksums.ts';
import { measured, publicCode } from './labelled-codes.ts';
import { labelBefore } from './labels.ts';

type NumberRule = {
  readonly name: string;
  readonly class: IdentifierClass;
  readonly pattern: RegExp;
  /** Validates the number, which is passed without separators. */
  readonly isValid: (compact: string) => boolean;
  readonly confidence: number;
  /** The minimum number of digits. Candidates with fewer are skipped. */
  readonly digits?: number;
  /**
   * If true, the number must be written with separators, unless a label of its class precedes it. A labelled number is accepted even if it
   * fails `isValid`.
   */
  readonly needsSeparators?: boolean;
};

const always = (): boolean => true;

const before = String.raw`(?<![A-Za-zÀ-ÖØ-öø-ɏ\d.,+\-/])`;
const after = String.raw`(?![A-Za-zÀ-ÖØ-öø-ɏ\d]|[.,]\d|-\d)`;
const ruled = (source: string): RegExp => new RegExp(`(?=[A-Z\\d])${before}${source}${after}`, 'yu');

const rules: readonly NumberRule[] = [
  {
    name: 'us-ssn',
    digits: 9,
    class: 'national-id',
    pattern: ruled(String.raw`\d{3}[- ]\d{2}[- ]\d{4}`),
    isValid: always,
    confidence: 0.9,
  },
  {
    name: 'nhs-number',
    digits: 10,
    class: 'national-id',
    pattern: ruled(String.raw`\d{3}[ -]?\d{3}[ -]?\d{4}`),
    isValid: isNhsNumber,
    confidence: 0.9,
    needsSeparators: true,
  },
  {
    name: 'uk-nino',
    digits: 6,
    class: 'national-id',
    pattern: ruled(String.raw`[A-CEGHJ-PR-TW-Z][A-CEGHJ-NPR-TW-Z] ?\d{2} ?\d{2} ?\d{2} ?[A-D]`),
    isValid: isNational('nino'),
    confidence: 0.95,
  },
  {
    name: 'fr-nir',
    digits: 12,
    class: 'national-id',
    pattern: ruled(String.raw`[1278] ?\d{2} ?(?:0[1-9]|1[0-2]|[2-9]\d) ?(?:\d{2}|2[AB]) ?\d{3} ?\d{3}(?: ?\d{2})`),
    isValid: isNational('nir'),
    confidence: 0.97,
  },
  {
    // A NIR in its usual digit groups is accepted without validation, because a mistyped number still points to a person.
    name: 'fr-nir in groups',
    digits: 13,
    class: 'national-id',
    pattern: ruled(String.raw`[12] \d{2} (?:0[1-9]|1[0-2]) (?:\d{2}|2[AB]) \d{3} \d{3} \d{2}`),
    isValid: always,
    confidence: 0.9,
  },
  {
    name: 'de-tax-id',
    digits: 11,
    class: 'national-id',
    pattern: ruled(String.raw`[1-9]\d ?\d{3} ?\d{3} ?\d{3}`),
    isValid: isNational('taxId'),
    confidence: 0.8,
  },
  {
    name: 'de-pension-number',
    digits: 11,
    class: 'national-id',
    pattern: ruled(String.raw`\d{2} ?\d{6} ?[A-Z] ?\d{3}`),
    isValid: isNational('pension'),
    confidence: 0.95,
  },
  {
    name: 'cn-resident-id',
    digits: 17,
    class: 'national-id',
    pattern: ruled(String.raw`[1-8]\d{5} ?(?:19|20)\d{2}(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01]) ?\d{3}[\dXx]`),
    isValid: always,
    confidence: 0.95,
  },
  {
    name: 'ch-ahv',
    digits: 13,
    class: 'national-id',
    pattern: ruled(String.raw`756\.?\d{4}\.?\d{4}\.?\d{2}`),
    isValid: isNational('ahv'),
    confidence: 0.95,
  },
  {
    name: 'be-national-number',
    digits: 11,
    class: 'national-id',
    pattern: ruled(String.raw`\d{2}\.\d{2}\.\d{2}-\d{3}\.\d{2}`),
    isValid: isNational('nationalRegister'),
    confidence: 0.95,
  },
  {
    name: 'it-codice-fiscale',
    digits: 7,
    class: 'national-id',
    pattern: ruled(String.raw`[A-Z]{6}\d{2}[A-EHLMPRST]\d{2}[A-Z]\d{3}[A-Z]`),
    isValid: always,
    confidence: 0.95,
  },
  {
    name: 'es-dni',
    digits: 7,
    class: 'national-id',
    pattern: ruled(String.raw`[XYZ]?\d{7,8}-?[A-HJ-NP-TV-Z]`),
    isValid: (text) => isNational('dni')(text) || isNational('nie')(text),
    confidence: 0.8,
  },
  {
    name: 'es-social-security',
    digits: 11,
    class: 'national-id',
    pattern: ruled(String.raw`\d{2}[ /-]\d{7,8}[ /-]\d{2}`),
    isValid: always,
    confidence: 0.8,
  },
  {
    name: 'ca-sin',
    digits: 9,
    class: 'national-id',
    pattern: ruled(String.raw`\d{3}[ -]\d{3}[ -]\d{3}`),
    isValid: isNational('insurance'),
    confidence: 0.7,
  },
  {
    name: 'de-kvnr',
    digits: 9,
    class: 'plan-number',
    pattern: ruled(String.raw`[A-Z] ?\d{3} ?\d{3} ?\d{3}`),
    isValid: isKvnr,
    confidence: 0.9,
  },
  {
    name: 'us-mbi',
    class: 'plan-number',
    pattern: ruled(String.raw`[1-9][A-Z][A-Z0-9]\d-?[A-Z][A-Z0-9]\d-?[A-Z]{2}\d{2}`),
    isValid: isMedicareNumber,
    confidence: 0.9,
  },
  {
    name: 'iban',
    class: 'account-number',
    pattern: ruled(String.raw`[A-Z]{2}\d{2}(?: ?[A-Z0-9]{4}){2,7}(?: ?[A-Z0-9]{1,3})?`),
    isValid: isIban,
    confidence: 0.98,
  },
  {
    name: 'payment-card',
    digits: 13,
    class: 'account-number',
    pattern: ruled(String.raw`[2-6]\d{3}(?<card>[ -]?)\d{4}\k<card>\d{4}\k<card>\d{1,7}`),
    isValid: isLuhn,
    confidence: 0.85,
  },
  {
    name: 'us-npi',
    digits: 10,
    class: 'licence-number',
    pattern: ruled(String.raw`[12]\d{9}`),
    isValid: isNpi,
    confidence: 0.6,
  },
  {
    name: 'us-dea',
    digits: 7,
    class: 'licence-number',
    pattern: ruled(String.raw`[A-Z][A-Z9]\d{7}`),
    isValid: isDeaNumber,
    confidence: 0.85,
  },
  {
    name: 'vin',
    class: 'vehicle-id',
    pattern: ruled(String.raw`[A-HJ-NPR-Z0-9]{17}`),
    isValid: isVin,
    confidence: 0.9,
  },
  {
    name: 'fr-plate',
    digits: 3,
    class: 'vehicle-id',
    pattern: ruled(String.raw`[A-HJ-NP-TV-Z]{2}-\d{3}-[A-HJ-NP-TV-Z]{2}`),
    isValid: always,
    confidence: 0.8,
  },
  {
    name: 'imei',
    digits: 15,
    class: 'device-id',
    pattern: ruled(String.raw`\d{2}[ -]?\d{6}[ -]?\d{6}[ -]?\d`),
    isValid: isLuhn,
    confidence: 0.6,
  },
  {
    name: 'udi',
    digits: 16,
    class: 'device-id',
    pattern: /\(01\)\d{14}(?:\((?:1[0137]|21|240)\)[A-Za-z0-9\-/.]{1,20})*/uy,
    isValid: always,
    confidence: 0.95,
  },
  {
    name: 'mac-address',
    digits: 1,
    class: 'device-id',
    pattern:
      /(?<![0-9A-Fa-f:-])[0-9A-Fa-f]{2}(?<mac>[:-])(?:[0-9A-Fa-f]{2}\k<mac>){4}[0-9A-Fa-f]{2}(?![0-9A-Fa-f:-])/uy,
    isValid: always,
    confidence: 0.95,
  },
  {
    name: 'uuid',
    class: 'other-code',
    pattern: /(?<![0-9A-Za-z-])[0-9A-Fa-f]{8}-(?:[0-9A-Fa-f]{4}-){3}[0-9A-Fa-f]{12}(?![0-9A-Za-z])/uy,
    isValid: always,
    confidence: 0.95,
  },
  {
    name: 'hash',
    class: 'other-code',
    pattern: /(?<![0-9A-Za-z])(?=[a-f]*\d)[0-9a-f]{32,128}(?![0-9A-Za-z])/uy,
    isValid: always,
    confidence: 0.8,
  },
  {
    name: 'long-number',
    digits: 8,
    class: 'other-code',
    pattern: ruled(String.raw`\d{8,30}`),
    isValid: always,
    confidence: 0.5,
  },
];

/** All patterns combined, as a pre-filter. Most numbers match none of them and need not be tested against each rule. */
const anyForm = new RegExp(rules.map((rule) => rule.pattern.source).join('|'), 'yu');

export const findFormedNumbers: Detector = ({ numbers, ...rest }, add) => {
  const formed = numbers.filter(({ start, digits }) => {
    anyForm.lastIndex = start;
    return digits > 2 && anyForm.test(rest.text);
  });
  if (formed.length === 0) return;
  const subject = { ...rest, numbers: formed };
  for (const rule of rules)
    matchAtNumbers(subject, rule.digits ?? 5, rule.pattern, (match, start) => {
      const found = match[0];
      const compact = found.replaceAll(/[\s.\-·•]/gu, '').toUpperCase();
      const isLabelled = labelBefore(subject, start) === rule.class;
      if (!isLabelled && !rule.isValid(compact)) return;
      if (rule.needsSeparators === true && compact === found && !isLabelled) return;
      add({
        class: rule.class,
        start,
        end: start + found.length,
        confidence: isLabelled ? 0.96 : rule.confidence,
        detector: rule.name,
      });
    });
};

/** Matches an unlabelled code of capitals and at least five digits: "RX4471902", "GJ-4471990". */
const bareCode =
  /(?<![\p{L}\d./-])(?=[A-Z\d-]*\d[A-Z\d-]*\d[A-Z\d-]*\d[A-Z\d-]*\d[A-Z\d/-]*\d)[A-Z]{1,4}-?\d[\dA-Z-]{1,18}(?:\/\d{2,6})?(?![\p{L}\d]|[./]\d)/uy;

/** Matches a mix of at least seven capitals and digits, such as "2241X07QF", but not a gene variant such as "G20210A". */
const mixedCode =
  /(?<![\p{L}\d./-])(?![ACGT]\d+[ACGT](?![A-Z\d]))(?=[A-Z\d]*\d[A-Z\d]*\d[A-Z\d]*\d[A-Z\d]*\d)(?=\d*[A-Z]+\d)(?=[A-Z\d]*\d[A-Z]+)[A-Z\d]{7,20}(?![\p{L}\d]|[./-]\d)/uy;

/**
 * Matches the case numbers of laboratories and courts, typically a year and a serial number: "25H08812", "B25.10882", "447/2025",
 * "END/2025/3318".
 */
const fileNumber =
  /(?<![\p{L}\d./-]|\d[ ,])(?:\d{2}[A-Z]{1,2}-?\d{4,8}|[A-Z]{1,2}\d{2}\.\d{4,6}|[A-Z]{2,5}\/20\d{2}\/\d{3,6}|(?:1[3-9]|[2-9]\d|\d{3,6})\/20\d{2}(?:-[A-Z])?|20\d{2}\/\d{3,6}|\d{4,6}\/[12]\d|\d{1,4}-\d{2,4}-\d{3,8}|\d{1,4}-\d{7,12})(?![\p{L}\d]|[./-]\d)/uy;

/**
 * Matches the prefix of a Latin American doctor's registration number: "MN 118402". It is used only for Spanish texts, because elsewhere
 * these letters can be a state.
 */
const registered = /(?<!\p{L})(?:MN|MP|RM|CMP)[.:]? $/u;

export const findBareCodes: Detector = (subject, add) => {
  if (subject.language === 4)
    matchAtNumbers(subject, 4, /\d{4,7}(?!\d)/uy, ({ 0: found }, start) => {
      if (!registered.test(subject.text.slice(Math.max(0, start - 6), start))) return;
      add({ class: 'licence-number', start, end: start + found.length, confidence: 0.8, detector: 'register' });
    });
  matchAtNumbers(subject, 6, fileNumber, ({ 0: found }, start) => {
    const end = start + found.length;
    if (!measured.test(subject.text.slice(end, end + 10)))
      add({ class: 'other-code', start, end, confidence: 0.52, detector: 'number of a file' });
  });
  matchAtNumbers(subject, 4, mixedCode, ({ 0: found }, start) => {
    if (!publicCode.test(found))
      add({ class: 'other-code', start, end: start + found.length, confidence: 0.53, detector: 'code by its form' });
  });
  matchAtNumbers(subject, 5, bareCode, ({ 0: found }, start) => {
    if (publicCode.test(found) || measured.test(subject.text.slice(start + found.length, start + found.length + 10)))
      return;
    add({ class: 'other-code', start, end: start + found.length, confidence: 0.55, detector: 'code by its form' });
  });
};

const chinesePlate =
  /[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼][A-Z][·• ]?(?=[A-Z]*\d)[A-Z\d]{5,6}(?![A-Z\d])/gu;
const plate =
  /(?<![\p{L}\d-])(?:[A-ZÄÖÜ]{1,3}[- ][A-Z]{1,2}[ -]?\d{1,4}[EH]?|[A-Z0-9]{2,4}[ -]?[A-Z0-9]{3,4})(?![\p{L}\d])/uy;

export const findPlates: Detector = (subject, add) => {
  matchAtNumbers(subject, 3, plate, ({ 0: found }, start) => {
    if (!/\d/.test(found) || labelBefore(subject, start) !== 'vehicle-id') return;
    add({ class: 'vehicle-id', start, end: start + found.length, confidence: 0.9, detector: 'plate by label' });
  });
  if (!subject.hasHan) return;
  for (const { 0: found, index: start } of matchesOf(chinesePlate, subject.text))
    add({ class: 'vehicle-id', start, end: start + found.length, confidence: 0.9, detector: 'cn-plate' });
};
