// Defines the findings of the identifier check and their classes, which follow the 18 categories (A to R) of HIPAA Safe Harbor, 45 CFR
// 164.514(b)(2)(i). Ages above 89 belong to category C but have their own class, because they are generalised differently from dates.
// A finding never contains the matched text. It may be counted and shown as offsets, and nothing else about it may be stored.

/** The version recorded in every report. Increase it whenever a change to a detector or a gazetteer changes what is found. */
export const identifierCheckVersion = '3.5.0';
/** The version that redacted laboratory terms such as "P.C.R.". */
export const versionRedactingTests = '3.4.0';
/** The version that redacted words such as "Male" before an age. */
export const versionRedactingDescriptions = '3.3.0';
/** The version that did not search a text for the values of its row's identifier columns, and redacted words of speech. */
export const versionWithoutOwnIdentifiers = '3.1.0';

/** True if a model's training texts were searched for the values of their rows' identifier columns. */
export const redactsOwnIdentifiers = (masking?: { readonly version?: string | undefined } | null): boolean =>
  Boolean(masking) && masking?.version !== versionWithoutOwnIdentifiers;

export const identifierClasses = [
  'name',
  'place',
  'date',
  'age',
  'phone',
  'fax',
  'email',
  'national-id',
  'record-number',
  'plan-number',
  'account-number',
  'licence-number',
  'vehicle-id',
  'device-id',
  'url',
  'ip-address',
  'biometric-id',
  'face-photo',
  'other-code',
] as const;

export type IdentifierClass = (typeof identifierClasses)[number];

/** The category letter in 45 CFR 164.514(b)(2)(i) for each class. */
export const safeHarborLetters: Readonly<Record<IdentifierClass, string>> = {
  name: 'A',
  place: 'B',
  date: 'C',
  age: 'C',
  phone: 'D',
  fax: 'E',
  email: 'F',
  'national-id': 'G',
  'record-number': 'H',
  'plan-number': 'I',
  'account-number': 'J',
  'licence-number': 'K',
  'vehicle-id': 'L',
  'device-id': 'M',
  url: 'N',
  'ip-address': 'O',
  'biometric-id': 'P',
  'face-photo': 'Q',
  'other-code': 'R',
};

export type Finding = {
  readonly class: IdentifierClass;
  /** `start` and `end` are offsets in UTF-16 code units; `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  /** The detector's confidence, in (0, 1]. It is not a probability. */
  readonly confidence: number;
  readonly detector: string;
};
