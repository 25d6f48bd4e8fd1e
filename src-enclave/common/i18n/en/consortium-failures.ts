// The English error messages about a consortium's offers and known hospitals.

export const consortiumFailures = {
  membersAbsent:
    '{{problem}}, so this hospital has stopped. To continue with the others, who are known, choose $t(controls.confirmCode).',
  membersAbsent_terminal:
    '{{problem}}, so this hospital has stopped. To continue with the others, who are known, run the command again with --members-code "{{code}}".',
  identityInTwoPlaces:
    '{{hospitals, list}} have presented the same identity, so this hospital has stopped. Each hospital needs its own data folder. If they have one each, somebody is posing as a hospital.',
  memberBookDamaged: 'The list of known hospitals is damaged. Restore the stored data from a backup.',
  memberBookBusy: 'Another program is changing the list of known hospitals. Try again.',
  consortiumUnknown: 'This hospital has not joined a study of that consortium.',
  deskResponseUnexpected:
    'The server sent an unexpected response. Use the same version of Cloister on this computer and on the server.',
  deskSilent: 'The server did not respond in time. Try again later.',
  serverLacksStudy: 'The server does not have this study yet. The study office must submit it.',
  firstStudyNotOffered:
    'This study has a server of its own, so it cannot be offered through an earlier one. Send the hospitals their invitation files.',
  adapterTooLargeToSubmit:
    'A running server accepts an adapter of at most {{limit}}. Choose a smaller adapter, or give the study a server of its own.',
  directoryDamaged: '{{path}} is damaged. Restore it from a backup, or from another study of this consortium.',
  consortiumOnFlower: 'A study on Flower cannot have further studies, and cannot be one. Create a separate study.',
  consortiumWithoutServer:
    'The earlier study has no server yet. Invite its hospitals first, or give this study a server of its own.',
  consortiumMixed:
    'Simulated and real studies cannot share a study office’s key, because a simulated study does not protect it.',
  consortiumOtherKind:
    'A study on the consortium’s server must have the same attestation as the earlier one. For another kind of server, give its address.',
  consortiumOtherSoftware:
    'This policy accepts software that the consortium’s server does not run. For a new image, give the study a server of its own.',
} as const;
