// The German messages that say how many patients have consented (../consent-share-messages.ts).

export const consentShare = {
  recorded_one: 'Einwilligung: {{usable}} von {{count}} Patienten',
  recorded_other: 'Einwilligung: {{usable}} von {{count}} Patienten',
  notRecorded: 'Einwilligung: nicht je Patient erfasst',
};
