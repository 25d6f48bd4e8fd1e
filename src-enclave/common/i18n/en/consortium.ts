// The English texts about a consortium's offers and known hospitals.

export const consortium = {
  problems: {
    unreadable: 'An offer from {{name}} cannot be decrypted or verified. Ask the study office for an invitation file.',
    expired: 'The offer of {{name}} has expired. Ask the study office to offer the study again.',
    beforeRestore:
      'The offer of {{name}} is older than the restore of this hospital’s data, so it may have been used. Ask the study office to offer the study again.',
    otherServer:
      'The offer of {{name}} names another server or other software, and was refused. Such a study needs an invitation file.',
    ownRevoked:
      'This hospital’s identity has been revoked, so it gets no offers. Replace the identity, and ask the study office for an invitation file.',
    memberRevoked: '{{name}} has revoked its identity. Its next study needs a comparison of the members’ code.',
  },
} as const;
