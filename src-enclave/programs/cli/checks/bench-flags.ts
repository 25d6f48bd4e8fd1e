// Defines the flags of `cloister bench` and `cloister accelerator`.

import { arithmeticFlag, output, modelFlag, type FlagGroup, threadsFlag } from '../flags.ts';

export const benchFlags: readonly FlagGroup[] = [
  [
    'Benchmark:',
    ['--model <name|path>', 'Llama model to benchmark in addition to the built-in encoder', 'none'],
    ['--python <path>', 'Python interpreter with torch, transformers and peft installed', 'python3'],
    ['--compile', 'also compare with torch.compile, which takes minutes to start'],
    ['--runs <n>', 'number of timed steps per case', '10'],
    ['--arithmetic <kind>', 'benchmark only float32, int16 or int8', 'all'],
    ['--threads <n>', 'number of CPU threads for each implementation', '2'],
    ['--memory <setting>', 'memory mode: low, medium or speed', 'same as training'],
    ['--gpu', 'also benchmark on the GPU'],
    ['--accuracy', 'also train on the built-in sample in each mode and report accuracy'],
    ['--case <text>', 'run only the cases whose name contains this text', 'all'],
  ],
  output,
];

export const benchWritingFlags: readonly FlagGroup[] = [
  [
    'Benchmark:',
    ['--model <name|path>', 'generative model; llama.cpp requires a GGUF file'],
    ['--llama-bench <path>', "path to llama.cpp's benchmark program", 'llama-bench'],
    ['--runs <n>', 'number of timed responses per implementation', '5'],
    ['--threads <n>', 'number of CPU threads for each implementation', '2'],
  ],
  output,
];

export const benchShieldedFlags: readonly FlagGroup[] = [
  [
    'Benchmark:',
    modelFlag,
    ['--batch <n>', 'number of texts per step', '16'],
    ['--max-tokens <n>', 'number of tokens per text', '128'],
    ['--steps <n>', 'number of timed steps per mode', '5'],
    arithmeticFlag,
    threadsFlag,
  ],
  output,
];

export const acceleratorFlags: readonly FlagGroup[] = [
  [
    'Options:',
    ['--listen <host:port>', 'address to listen on; port 0 picks a free port'],
    ['--key <file>', 'encrypt connections with this private key, which is created if it is missing', 'not encrypted'],
    ['--threads <n>', 'number of CPU threads', 'by cores and memory'],
  ],
  output,
];
