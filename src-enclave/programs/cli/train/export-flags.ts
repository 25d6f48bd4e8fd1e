// Defines the flags and help examples of `cloister export`.

import type { Examples } from '../command-help.ts';
import { allowWithdrawnFlag, type FlagGroup, jsonFlag, passphraseFlag } from '../flags.ts';

export const exportFlags: readonly FlagGroup[] = [
  [
    'Export:',
    [
      '--format <format>',
      'gguf (llama.cpp, Ollama), gguf-lora (llama.cpp), safetensors (transformers, vLLM), onnx (encoders)',
    ],
    [
      '--precision <type>',
      'gguf: f16, q8_0, f32; gguf-lora: f32, f16; safetensors: f32, bf16, f16',
      'the first listed for the format',
    ],
    [
      '--model <name>',
      'base model; without an adapter, it is exported with its published weights',
      'the adapter’s base model',
    ],
    ['--allow-unusable', 'export a model although its test showed that it is not usable; the audit log records this'],
  ],
  [
    'Withdrawal check:',
    passphraseFlag,
    allowWithdrawnFlag,
    [
      '--unchecked',
      'if the stored data is locked, skip the checks for withdrawals and earlier word lists; the audit log records this',
    ],
  ],
  ['Output:', ['--out <path>', 'new folder or .gguf file to write'], jsonFlag],
];

export const exportExamples: Examples = [
  [
    'export runs/notes --format gguf --precision q8_0 --out notes',
    'export a GGUF file for llama-server, with a Modelfile for ollama create',
  ],
  [
    'export runs/delirium --format onnx --out delirium',
    'export a classifier for ONNX Runtime, with a script that reproduces Cloister’s predictions',
  ],
];
