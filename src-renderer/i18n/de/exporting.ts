// Der Dialog, der fragt, in welcher Form ein trainiertes Modell mitgenommen wird.

import type { exporting as english } from '../en/exporting.ts';
import type { Texts } from '../texts.ts';

export const exporting: Texts<typeof english> = {
  title: 'Für welches Programm exportieren?',
  label: 'Format',
  adapter: { title: 'Cloister oder PEFT', help: 'Nur der Adapter. Klein; er braucht sein Basismodell.' },
  gguf: { title: 'Ollama oder llama.cpp', help: 'Das ganze Modell in einer GGUF-Datei (F16), mit Modelfile.' },
  smallGguf: { title: 'Ollama oder llama.cpp, halb so groß', help: 'Dasselbe, auf 8 Bit gerundet (Q8_0).' },
  ggufLora: { title: 'llama.cpp, neben dem Basismodell', help: 'Nur der Adapter, als GGUF-LoRA.' },
  safetensors: { title: 'transformers oder vLLM', help: 'Das ganze Modell als safetensors.' },
  onnx: { title: 'ONNX Runtime', help: 'Das ganze Modell. Mit dem beiliegenden Skript gibt es dieselben Antworten.' },
  classifier: {
    title: 'transformers',
    help: 'Das ganze Modell als safetensors. Antworten können dort abweichen: Fenster, Kalibrierung und Schwelle fehlen.',
  },
  caution:
    'Ein Modell kann verraten, woraus es gelernt hat, und andere Programme maskieren keine Identifikatoren. Geben Sie es mit Bedacht weiter.',
};
