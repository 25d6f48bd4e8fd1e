// The English texts of the dialog that asks in which format to export a trained model.

export const exporting = {
  title: 'Export for which program?',
  label: 'Format',
  adapter: { title: 'Cloister or PEFT', help: 'The adapter alone. Small; it needs its base model.' },
  gguf: { title: 'Ollama or llama.cpp', help: 'The whole model in one GGUF file (F16), with a Modelfile.' },
  smallGguf: { title: 'Ollama or llama.cpp, half the size', help: 'The same, rounded to 8 bits (Q8_0).' },
  ggufLora: { title: 'llama.cpp, beside its base model', help: 'The adapter alone, as a GGUF LoRA.' },
  safetensors: { title: 'transformers or vLLM', help: 'The whole model as safetensors.' },
  onnx: {
    title: 'ONNX Runtime',
    help: 'The whole model. Ask it through the script that comes with it to get the same answers.',
  },
  classifier: {
    title: 'transformers',
    help: 'The whole model as safetensors. Answers can differ there: it knows no windows, calibration or threshold.',
  },
  caution: 'A model can give away what it learned from, and other programs mask no identifiers. Pass it on with care.',
} as const;
