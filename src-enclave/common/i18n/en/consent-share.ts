// The English messages that say how many patients have consented (../consent-share-messages.ts).

export const consentShare = {
  recorded_one: 'Consent: {{usable}} of {{count}} patient',
  recorded_other: 'Consent: {{usable}} of {{count}} patients',
  notRecorded: 'Consent: not recorded for each patient',
} as const;
