// The English reasons why the coordinator refused a hospital's message.

export const refusals = {
  late: 'It came too late: round {{round}} went on without it.',
  duplicate: 'Another contribution to round {{round}} has been counted already.',
  'wrong-round': 'Nobody had asked for it in round {{round}}.',
  'wrong-plan': 'It follows terms other than those agreed to.',
  malformed: 'It cannot be read, or does not fit the terms. Use the same version of Cloister on both sides.',
  'not-finite': 'It has values that are not numbers.',
  'unknown-participant': 'No participant has that name.',
  left: 'This hospital has left the study.',
} as const;
