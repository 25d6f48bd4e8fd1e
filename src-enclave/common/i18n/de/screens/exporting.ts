// The German translation of ../../en/screens/exporting.ts.

import type { exporting as english } from '../../en/screens/exporting.ts';
import type { Translation } from '../../message.ts';

export const exporting: Translation<typeof english> = {
  title: 'Exportformat wählen',
  label: 'Format',
  adapter: { title: 'Cloister oder PEFT', help: 'Nur der Adapter: eine kleine Datei, die ihr Basismodell benötigt.' },
  gguf: { title: 'Ollama oder llama.cpp', help: 'Das ganze Modell in einer GGUF-Datei (F16), mit Modelfile.' },
  smallGguf: {
    title: 'Ollama oder llama.cpp, halb so groß',
    help: 'Das ganze Modell in einer GGUF-Datei, auf 8 Bit quantisiert (Q8_0).',
  },
  ggufLora: { title: 'llama.cpp, nur Adapter', help: 'Eine GGUF-LoRA-Datei, die ihr Basismodell benötigt.' },
  safetensors: { title: 'transformers oder vLLM', help: 'Das ganze Modell als safetensors.' },
  onnx: {
    title: 'ONNX Runtime',
    help: 'Das ganze Modell. Das beiliegende Skript liefert dieselben Vorhersagen wie Cloister.',
  },
  classifier: {
    title: 'transformers',
    help: 'Das ganze Modell als safetensors. Vorhersagen können abweichen, da transformers Textfenster, Kalibrierung und Schwellenwert von Cloister nicht anwendet.',
  },
  withdrawn: {
    title: 'Trotz Widerruf exportieren?',
    logged:
      'Wenn Sie dieses Modell dennoch exportieren, wird das im Audit-Protokoll vermerkt, und die Modellkarte nennt den Widerruf.',
    confirm: 'Dennoch exportieren',
  },
  caution:
    'Ein Modell kann seine Trainingsdaten preisgeben, und andere Programme schwärzen keine Identifikatoren. Geben Sie das Modell mit Bedacht weiter.',
};
