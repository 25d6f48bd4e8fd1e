// The English texts about shielded runs: the accelerator's cost, its state and what it can and cannot learn.

export const shielding = {
  methodHelp: 'One-time pads hide data from an untrusted accelerator; several times slower.',
  inStudy:
    'Each hospital starts with an accelerator on its own computer, and can choose another one. The server cannot check this.',
  slower: 'Slower than training without an accelerator.',
  whySlower:
    'With one accelerator, the hospital’s computer still multiplies the one-time pads, which is more work than training itself. A faster accelerator does not change this.',
  unknown:
    'On this computer the accelerator shares the processor, and the computation is done twice. On other computers a training step took 3 to 8 times as long. You can measure the slowdown on this computer.',
  measured:
    'Measured on {{date}}: a training step takes {{shielded}} s instead of {{plain}} s, {{ratio}} times as long. The accelerator shares this computer’s processor.',
  measure: 'Measure slowdown',
  again: 'Measure again',
  accelerator: 'Accelerator',
  state: {
    starting: 'The accelerator is starting. It receives only the model’s public weights.',
    working:
      'The accelerator is computing the frozen layers on values hidden by one-time pads. All its results so far passed verification.',
    waiting: 'The accelerator is idle while the run is paused.',
    none: 'No accelerator is running. Cloister starts one for each shielded run and stops it afterwards.',
  },
  study: {
    title: 'Where the frozen layers are computed',
    help: 'You can change this setting at any time. Training resumes from the last step.',
    places: {
      none: { title: 'This study’s isolated process', help: 'The fastest option on this computer.' },
      here: {
        title: 'An accelerator on this computer',
        help: 'A separate process that is not isolated. It sees only values hidden by one-time pads, and every result is verified.',
      },
      elsewhere: {
        title: 'An accelerator on your network',
        help: 'An untrusted computer that sees only values hidden by one-time pads. Run this command on it: cloister accelerator',
      },
    },
    address: 'Accelerator address',
    addressHelp:
      'Host name or IP address with port, such as gpu.hospital.example:7500. If the accelerator printed # and a fingerprint, include them for an encrypted connection.',
    noAddress: 'Enter the address with its port and, if it has one, its whole fingerprint.',
    same: 'This setting is already in use.',
    use: 'Apply',
    done: 'The new setting applies from the next training step.',
  },
  trust: 'Accelerator for shielded runs',
  trustHelp: 'a separate process that is not isolated',
  facts: {
    values: {
      title: 'Cannot read the data',
      text: 'Each value is hidden by a one-time pad, a random number that is added to it and used once. The accelerator sees uniformly random values, whatever the text says. The pads never leave the isolated process.',
    },
    results: {
      title: 'Cannot alter results undetected',
      text: 'Every result is verified. A wrong result stops the run and is recorded in the audit log. The chance of missing a wrong result is at most 1 in 2⁶⁴.',
    },
    shapes: {
      title: 'Can see sizes, counts and timing',
      text: 'The accelerator learns which model is used, the number and length of the texts in a batch, the number of steps, and when this hospital trains.',
    },
  },
} as const;
