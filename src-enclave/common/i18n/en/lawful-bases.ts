// The English names of the legal bases for using data, for the app and the report for a journal.

export const lawfulBases = {
  'gdpr-consent': 'GDPR Art. 6(1)(a) with 9(2)(a), individual patient consent',
  'gdpr-public-interest': 'GDPR Art. 6(1)(e) with 9(2)(j), public interest and research',
  'gdpr-legitimate-interest': 'GDPR Art. 6(1)(f) with 9(2)(j), legitimate interest and research',
  'gdpr-research': 'National research law under GDPR Art. 9(2)(j)',
  'hipaa-authorization': 'HIPAA, individual patient authorisation',
  'hipaa-waiver': 'HIPAA, waiver by a review board',
  'hipaa-limited-data-set': 'HIPAA, limited data set',
  'hipaa-deidentified': 'HIPAA, de-identified data',
  'public-data': 'Public data',
} as const;
