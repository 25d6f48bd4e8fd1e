// The English messages of the checks of this computer, which the app and the terminal share.

export const machineChecks = {
  engine: {
    title: 'Compute engine',
    why: 'The compute engine does all calculations for training. If it is faulty, every result is unreliable.',
    proved: '{{engine}} matches the reference results, within rounding error.',
    caution: '{{engine}} works, but is slower than expected.',
    failed: '{{engine}} does not start, or its results differ from the reference.',
    'not-checked': 'The compute engine was not tested.',
    fix: 'Cloister’s compute engine fails its self-test. Please reinstall Cloister, and check whether security software blocks or modifies its native libraries.',
  },
  'tfjs-node': {
    title: 'Native TensorFlow',
    why: 'tfjs-node was set up on this computer, so the TensorFlow.js engine needs it. The default engine does not.',
    proved: 'tfjs-node can be loaded.',
    caution: 'tfjs-node cannot be loaded ({{cause}}).',
    failed: 'tfjs-node does not work.',
    'not-checked': 'tfjs-node was not tested.',
    fix: 'Please run “cloister tfjs-node install”, and check the variable CLOISTER_TFJS_NODE if it is set.',
  },
  memory: {
    title: 'Memory',
    why: 'When memory is low, the system terminates programs or becomes very slow.',
    proved: '{{freeBytes}} of {{totalBytes}} is free.',
    caution: 'Only {{freeBytes}} of {{totalBytes}} is free.',
    failed: 'Only {{freeBytes}} of {{totalBytes}} is free, which is too little for training.',
    'not-checked': 'The system does not report how much memory is free.',
    fix: 'Please close programs that use a lot of memory, or install more memory. Cloister needs at least 2 GB free.',
  },
  roots: {
    title: 'Roots of trust',
    why: 'Cloister uses the hardware manufacturers’ root keys to verify a server’s attestation.',
    proved: 'All {{keys}} root keys match those shipped with Cloister.',
    caution: 'A root key will need to be replaced soon.',
    failed: 'A root key is missing or has been modified. Study servers cannot be verified.',
    'not-checked': 'The root keys were not checked.',
    fix: 'Please reinstall Cloister, and check whether security software blocks or modifies files in its “assets” folder.',
  },
  evidence: {
    title: 'Attestation self-test',
    why: 'Unless a study is simulated or uses Flower, Cloister checks signed evidence of the server’s software (attestation) before it sends data.',
    proved: 'Cloister accepts a test attestation document from {{day}}, and does not mistake it for a genuine one.',
    caution: 'The test attestation document is accepted with warnings.',
    failed: 'Cloister evaluates the test attestation document incorrectly. Do not join a study until this is fixed.',
    'not-checked': 'The attestation self-test was not run.',
    fix: 'Please reinstall Cloister, and check whether security software blocks or modifies files in its “assets” folder.',
  },
} as const;
