// The German counterpart of ../en/lawful-bases.ts.

export const lawfulBases = {
  'gdpr-consent': 'Art. 6 Abs. 1 lit. a i. V. m. Art. 9 Abs. 2 lit. a DSGVO, Einwilligung jedes Patienten',
  'gdpr-public-interest':
    'Art. 6 Abs. 1 lit. e i. V. m. Art. 9 Abs. 2 lit. j DSGVO, öffentliches Interesse und Forschung',
  'gdpr-legitimate-interest':
    'Art. 6 Abs. 1 lit. f i. V. m. Art. 9 Abs. 2 lit. j DSGVO, berechtigtes Interesse und Forschung',
  'gdpr-research': 'Nationales Forschungsrecht nach Art. 9 Abs. 2 lit. j DSGVO',
  'hipaa-authorization': 'HIPAA, Einwilligung jedes Patienten',
  'hipaa-waiver': 'HIPAA, Befreiung durch eine Ethikkommission',
  'hipaa-limited-data-set': 'HIPAA, eingeschränkter Datensatz',
  'hipaa-deidentified': 'HIPAA, de-identifizierte Daten',
  'public-data': 'Öffentliche Daten',
};
