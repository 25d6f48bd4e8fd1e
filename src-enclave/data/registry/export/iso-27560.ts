// Exports a consent as a consent record modelled on ISO/IEC TS 27560:2023, with the sections and field names listed in the W3C Data Privacy
// Vocabulary's guide. It is an exchange format and makes no claim of conformity.

import { duoTerms, type DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { Approval, Consent, StudyEntry } from '../../../common/schemas/datasets/records.ts';

type ConsentContext = {
  readonly consent: Consent;
  readonly study: StudyEntry;
  readonly approval: Approval | null;
  readonly card: DatasetCard;
};

export function toIso27560({ consent, study, approval, card }: ConsentContext): object {
  const terms = new Map<string, string>(Object.entries(duoTerms));
  return {
    record_header: {
      schema_version: 'ISO-27560-2023',
      record_id: consent.id,
      pii_principal_id: null,
      record_metadata: { dataset: card.dataset, version: card.version, content_sha256: card.contentSha256 },
    },
    pii_processing: {
      privacy_notice: study.purpose,
      language: 'en',
      purposes: [
        {
          purpose: study.title,
          purpose_type: consent.permittedUse.map(({ code, value }) => ({ code, name: terms.get(code) ?? code, value })),
          lawful_basis: consent.lawfulBasis,
          pii_information: card.columns
            .filter(({ use }) => use !== 'leave-out')
            .map(({ name, use }) => ({
              pii_type: name,
              pii_attribute_id: use,
              pii_optional: false,
              sensitive_pii_category: true,
            })),
          pii_controllers: [consent.hospital],
          collection_method: `import of ${card.source.fileName}`,
          processing_method: 'training of adapters on this computer',
          storage_locations: ['this computer, encrypted'],
          retention_period: consent.validUntil,
          processing_locations: study.uses.country === null ? [] : [study.uses.country],
          geographic_restrictions: consent.permittedUse
            .filter(({ code }) => code === 'DUO:0000022')
            .map(({ value }) => value),
          services: ['Cloister'],
          jurisdiction: study.uses.country,
          recipient_third_parties: [{ name: study.sponsor, receives: 'adapters and counts, but no patient records' }],
          withdrawal_method: 'cloister consent withdraw, or Studies › Consent and withdrawal',
          privacy_rights: ['withdrawal at any time'],
          codes_of_conduct: [],
          impact_assessment: null,
          ...(approval && { authority_party: approval.committee, authority_reference: approval.number }),
        },
      ],
    },
    party_identification: [
      { party_id: 'controller', party_role: 'PII controller', party_name: consent.hospital },
      { party_id: 'sponsor', party_role: 'third party', party_name: study.sponsor },
      ...(approval ? [{ party_id: 'committee', party_role: 'authority', party_name: approval.committee }] : []),
    ],
    event: [
      ...consent.signatures.map(({ name, role, atMs }) => ({
        event_time: new Date(atMs).toISOString(),
        validity_duration: consent.validUntil,
        entity_id: name,
        entity_role: role,
        event_type: 'explicit',
        event_state: 'consent given',
      })),
      ...(consent.withdrawnAtMs === null
        ? []
        : [
            {
              event_time: new Date(consent.withdrawnAtMs).toISOString(),
              validity_duration: null,
              entity_id: consent.hospital,
              entity_role: 'controller',
              event_type: 'explicit',
              event_state: 'consent withdrawn',
            },
          ]),
    ],
  };
}
