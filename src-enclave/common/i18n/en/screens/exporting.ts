// The English texts of the dialog that asks in which format to export a trained model.

export const exporting = {
  title: 'Choose an export format',
  label: 'Format',
  adapter: { title: 'Cloister or PEFT', help: 'Only the adapter: a small file that requires its base model.' },
  gguf: { title: 'Ollama or llama.cpp', help: 'The full model in one GGUF file (F16), with a Modelfile.' },
  smallGguf: {
    title: 'Ollama or llama.cpp, half the size',
    help: 'The full model in one GGUF file, quantised to 8 bits (Q8_0).',
  },
  ggufLora: { title: 'llama.cpp, adapter only', help: 'A GGUF LoRA file that requires its base model.' },
  safetensors: { title: 'transformers or vLLM', help: 'The full model as safetensors.' },
  onnx: {
    title: 'ONNX Runtime',
    help: 'The full model. Use the included script to get the same predictions as in Cloister.',
  },
  classifier: {
    title: 'transformers',
    help: 'The full model as safetensors. Predictions may differ, because transformers does not apply Cloister’s text windows, calibration or threshold.',
  },
  withdrawn: {
    title: 'Export despite a withdrawal?',
    logged: 'If you export this model anyway, the audit log records that, and the model card names the withdrawal.',
    confirm: 'Export anyway',
  },
  caution:
    'A model can reveal its training data, and other programs do not redact identifiers. Share the model with care.',
} as const;
