// Defines the flags and help examples of `cloister export`.

import { type FlagGroup, jsonFlag, passphraseFlag } from './flags.ts';

export const exportFlags: readonly FlagGroup[] = [
  [
    'What to write:',
    [
      '--format <format>',
      'gguf (llama.cpp, Ollama), gguf-lora (llama.cpp), safetensors (transformers, vLLM), onnx (encoders)',
    ],
    ['--precision <type>', 'gguf: f16, q8_0, f32; gguf-lora: f32, f16; safetensors: f32, bf16, f16', 'the first'],
    ['--model <name>', 'base model; without an adapter it is exported as it was published', 'the adapter’s'],
  ],
  ['To check for withdrawals:', passphraseFlag],
  ['Output:', ['--out <path>', 'a new folder, or a .gguf file'], jsonFlag],
];

export const exportExamples = `
Examples:
  $ cloister export runs/notes --format gguf --precision q8_0 --out notes
      one file for llama-server, and a Modelfile for ollama create
  $ cloister export runs/delirium --format onnx --out delirium
      a classifier for ONNX Runtime, and a script that asks it as Cloister does
`;
