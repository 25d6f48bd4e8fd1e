// The English texts for comparing the members' code. They are part of the texts in studies.ts.

export const members = {
  title: 'Members’ code',
  waits: 'This hospital is waiting for you to confirm the members’ code.',
  awaits: 'This hospital is waiting for {{names}} to join.',
  awaitsNext: 'To start without waiting, confirm the members’ code.',
  compared: 'Each of the other hospitals has read me this same code.',
  differs: 'If a code differs, do not confirm. Tell the other hospitals and your data protection officer.',
  compareFirst: 'Compare the code first.',
  confirm: 'Confirm code',
  trust: 'Trust the study office instead',
  trustRisk:
    'Without the comparison, the study office could pose as the other hospitals and read this hospital’s contribution.',
} as const;
