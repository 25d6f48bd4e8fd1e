// The English reasons why the coordinator refused a hospital's message.

export const refusals = {
  late: 'The update arrived too late, so round {{round}} continued without it.',
  duplicate: 'Another update from this hospital has already been counted for round {{round}}.',
  'wrong-round': 'The server did not request this update in round {{round}}.',
  'wrong-plan': 'The message is based on different terms from the agreed ones.',
  malformed:
    'The message cannot be read or does not match the terms. Use the same version of Cloister at the hospital and on the server.',
  'not-finite': 'The update contains invalid numbers (NaN or infinity).',
  'unknown-participant': 'The study has no participant with this name.',
  left: 'This hospital has left the study.',
} as const;
