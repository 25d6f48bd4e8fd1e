// The English messages about the hospitals' own keys and the code over them (common/schemas/study/members.ts).

export const members = {
  covers: 'The code covers the terms and the keys of {{hospitals, list}}',
  awaited: 'No key has arrived from {{hospitals, list}} yet. The code changes with each new key',
  changed:
    'The key of {{hospital}} has changed: {{keys}} keys were sent under that name. Ask that hospital whether it has joined from {{keys}} computers or folders. If it has not, somebody is posing as it',
  confirmed: 'This hospital has confirmed the code, and accepts no other key',
  known: 'Every hospital has the identity that you confirmed in an earlier study, so the code needs no comparison',
  awaiting: 'The hospitals so far are known. This hospital waits for the others, and contributes nothing until then',
  differ: 'The members differ from those that this hospital knows: {{changes, list}}',
  changes: {
    added: '{{hospital}} is new',
    changed: '{{hospital}} has another identity or a second key',
    missing: '{{hospital}} is missing',
  },
  acceptAbsence:
    'To continue with only the hospitals that it covers, confirm the code. They are known, so it needs no comparison',
  asked: 'This hospital contributes nothing until the code is confirmed',
  unconfirmed:
    'The code is not confirmed, so this hospital is trusting the study office, which could pose as the other hospitals and read this hospital’s contribution',
  waiting: 'The hospitals’ key exchange is waiting for {{hospitals, list}}',
  compare:
    'Compare all 60 digits with each of the other hospitals, by phone or in person, and not through the study office or the server’s operator',
} as const;
