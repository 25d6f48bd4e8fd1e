// Recognises the labels of an entity model that finds identifiers.

/** Maps the label names that hospitals use for their own models, in English, German, Spanish (MEDDOCAN) and French. */
const identifierLabels = [
  [/MAIL|CORREO|COURRIEL/u, 'email'],
  [/PHON|TELEF/u, 'phone'],
  [/(?:^| )(?:ID|IDNUM|IDENTIFIER|MRN|NUMBER|NUMMER|NUMERO|PHI|PII)(?: |$)/u, 'other-code'],
  [
    /(?:^| )(?:LOC|LOCATION|GPE|PLACE|HOSPITAL|CITY|STREET|ADDRESS|ZIP|ORT|ADRESSE|CALLE|TERRITORIO|LIEU)(?: |$)/u,
    'place',
  ],
  [
    /(?:^| )(?:PER|PERSON|PATIENT|STAFF|DOCTOR|ARZT|(?:SUR|FIRST|LAST|VOR|NACH)?NAME|NOMBRE|(?:PRE)?NOM)(?: |$)/u,
    'name',
  ],
  [/(?:^| )(?:DATE|DOB|FECHAS?)(?: |$)|DATUM/u, 'date'],
] as const;

/** Returns the identifier class that the label of a hospital's own model names, if there is one. */
export function classOfLabel(label: string): (typeof identifierLabels)[number][1] | undefined {
  const name = label.replaceAll(/[_-]/gu, ' ').toUpperCase();
  return identifierLabels.find(([pattern]) => pattern.test(name))?.[1];
}

export const namesIdentifiers = (label: string): boolean => classOfLabel(label) !== undefined;

/** True if most labels of an entity model name identifiers. */
export const areIdentifierLabels = (labels: readonly string[]): boolean =>
  2 * labels.filter(namesIdentifiers).length > labels.length;
