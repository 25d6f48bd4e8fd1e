// The English texts about shielded runs: the accelerator's cost, its state and what it can and cannot learn.

import { defineTexts } from '../texts.ts';

export const shielding = defineTexts({
  method: 'Shielded',
  methodHelp:
    'As federated, but an accelerator that nobody needs to trust computes the frozen layers. It sees only numbers under one-time masks. Slower.',
  slower: 'Slower than training without an accelerator',
  unknown:
    'On this computer the accelerator shares the processor, and the arithmetic is done twice. Elsewhere a step took 3 to 8 times as long. Measure it to know.',
  measured:
    'Measured here on {{date}}: a training step takes {{shielded}} s instead of {{plain}} s, {{ratio}} times as long. The accelerator shares the processor of this computer.',
  measure: 'Measure here',
  again: 'Measure again',
  accelerator: 'Accelerator',
  state: {
    starting: 'It is being started. It is given the public weights of the model and nothing else.',
    working: 'It computes the frozen layers and sees numbers under one-time masks. Every answer so far was right.',
    waiting: 'It waits while the run is paused.',
    none: 'None is running. One is started for each shielded run, and ends with it.',
  },
  study: {
    title: 'Who computes the frozen layers',
    help: 'You can change it at any time; the training goes on from its last step.',
    places: {
      none: { title: 'The isolated process of this study', help: 'The fastest on this computer.' },
      here: {
        title: 'An accelerator on this computer',
        help: 'A process outside of the wall. It sees only numbers under one-time masks, and every answer is checked. Slower.',
      },
      elsewhere: {
        title: 'An accelerator in your network',
        help: 'The same on another computer, which nobody needs to trust. On it runs: cloister accelerator',
      },
    },
    address: 'Address of the accelerator',
    addressHelp: 'Name or IP address and port, as in gpu.hospital.example:7500',
    noAddress: 'Enter the address with its port.',
    same: 'This is what is used now.',
    use: 'Use from now on',
    done: 'It is used from the next step on.',
  },
  trust: 'The accelerator of a shielded run',
  trustHelp: 'a process outside of the wall',
  facts: {
    values: {
      title: 'Learns nothing about the data',
      text: 'It sees each number with a random one added that is used once: uniform noise, whatever the text says. The masks never leave the isolated process.',
    },
    results: {
      title: 'Cannot change a result',
      text: 'Every answer is checked. A wrong one ends the run, and the audit log names the layer. It would be missed once in 2⁶⁴ times.',
    },
    shapes: {
      title: 'Learns shapes, counts and times',
      text: 'The model, how many texts are in a batch and how long they are, how many steps there are, and when this hospital computes.',
    },
  },
});
