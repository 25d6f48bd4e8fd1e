// The English messages of the checks of this computer, which the app and the terminal share.

export const machineChecks = {
  engine: {
    title: 'Arithmetic engine',
    why: 'Training is arithmetic. A wrong result here would make every number wrong.',
    proved: '{{engine}} gives the results of the reference, within rounding.',
    caution: '{{engine}} answers, but not as fast as it should.',
    failed: '{{engine}} does not start, or its results differ from the reference.',
    'not-checked': 'The engine was not tried.',
    fix: 'Cloister’s arithmetic engine fails its self-test. Please install Cloister again, and check whether a security program holds back or changes its native files.',
  },
  memory: {
    title: 'Memory',
    why: 'When memory is short, the system ends programs, or becomes very slow.',
    proved: '{{freeBytes}} of {{totalBytes}} is free.',
    caution: 'Only {{freeBytes}} of {{totalBytes}} is free.',
    failed: '{{freeBytes}} of {{totalBytes}} is free: too little to train.',
    'not-checked': 'The system does not say how much is free.',
    fix: 'Please close programs on this computer that use much memory, or fit more. Cloister should have at least 2 GB free.',
  },
  roots: {
    title: 'Roots of trust',
    why: 'Cloister recognises a genuine server by these keys of the hardware makers.',
    proved: 'All {{keys}} keys are those that Cloister came with.',
    caution: 'A key will have to be replaced soon.',
    failed: 'A key is missing, or was changed. No server of a study can be checked.',
    'not-checked': 'The keys were not looked at.',
    fix: 'Please install Cloister again, and check whether a security program holds back or changes files of its folder “assets”.',
  },
  evidence: {
    title: 'Proof of a server',
    why: 'A server of a study proves what it runs before anything is sent to it.',
    proved: 'A test document of {{day}} is accepted, and is not taken for a genuine one.',
    caution: 'A test document is accepted with reservations.',
    failed: 'A test document is judged wrongly. No study can be joined.',
    'not-checked': 'No document was looked at.',
    fix: 'Please install Cloister again, and check whether a security program holds back or changes files of its folder “assets”.',
  },
} as const;
