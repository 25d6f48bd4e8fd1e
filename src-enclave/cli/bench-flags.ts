// Defines the flags of `cloister bench` and `cloister accelerator`.

import { arithmeticFlag, output, modelFlag, type FlagGroup, threadsFlag } from './flags.ts';

export const benchFlags: readonly FlagGroup[] = [
  [
    'What is measured:',
    ['--model <name|path>', 'a Llama model to measure beside the built-in encoder', 'none'],
    ['--python <path>', 'a Python with torch, transformers and peft', 'python3'],
    ['--compile', 'also beside torch.compile, which takes minutes to begin'],
    ['--runs <n>', 'timed steps of each', '10'],
    ['--arithmetic <kind>', 'only float32, int16 or int8', 'all'],
    ['--threads <n>', 'processor threads of each side', '2'],
    ['--memory <setting>', 'low or speed', 'as in training'],
    ['--gpu', 'also on the GPU'],
    ['--accuracy', 'also train the embedded sample in each way'],
    ['--case <text>', 'only cases whose name holds this', 'all'],
  ],
  output,
];

export const benchWritingFlags: readonly FlagGroup[] = [
  [
    'What is measured:',
    ['--model <name|path>', 'a model that writes; llama.cpp needs a GGUF file'],
    ['--llama-bench <path>', "llama.cpp's own benchmark program", 'llama-bench'],
    ['--runs <n>', 'timed answers of each', '5'],
    ['--threads <n>', 'processor threads of each side', '2'],
  ],
  output,
];

export const benchShieldedFlags: readonly FlagGroup[] = [
  [
    'What is measured:',
    modelFlag,
    ['--batch <n>', 'texts in a step', '16'],
    ['--max-tokens <n>', 'tokens of each text', '128'],
    ['--steps <n>', 'steps of each kind', '5'],
    arithmeticFlag,
    threadsFlag,
  ],
  output,
];

export const acceleratorFlags: readonly FlagGroup[] = [
  [
    'Where it listens:',
    ['--listen <host:port>', 'address and port; port 0 is any free one'],
    ['--threads <n>', 'processor threads', 'all cores'],
  ],
  output,
];
