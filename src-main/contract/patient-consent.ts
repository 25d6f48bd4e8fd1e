// What the screens need in order to show patients' consent.

export { sayConsent } from '../../src-enclave/common/i18n/consent-share-messages.ts';
export {
  consentShareOf,
  consentShareOfFile,
  sampleConsentOf,
} from '../../src-enclave/common/schemas/datasets/consent-share.ts';
export {
  hospitalIdKind,
  ownIdKind,
  type PatientLookup,
} from '../../src-enclave/common/schemas/datasets/patient-consent.ts';
