// Names the built-in encoders (docs/decisions/0028-the-clinical-encoder-is-a-lora.md).

export const generalModel = 'minilm-med';
/** The general model with a LoRA merged in, which separates affirmed findings from denied, hypothetical and relatives' findings. */
export const clinicalModel = 'minilm-clinical';

export const isBuiltInModel = (name: string): boolean => name === generalModel || name === clinicalModel;
