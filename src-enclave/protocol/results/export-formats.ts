// The forms in which a trained model can leave for other programs (docs/export.md).

import { z } from 'zod';

export const exportFormatSchema = z.enum(['gguf', 'gguf-lora', 'safetensors', 'onnx']);
export type ExportFormat = z.infer<typeof exportFormatSchema>;

export type Precision = 'f32' | 'f16' | 'bf16' | 'q8_0';

/** The usual one first. */
export const precisionsOf: Readonly<Record<ExportFormat, readonly [Precision, ...Precision[]]>> = {
  gguf: ['f16', 'q8_0', 'f32'],
  'gguf-lora': ['f32', 'f16'],
  safetensors: ['f32', 'bf16', 'f16'],
  onnx: ['f32'],
};

/** Without a precision, the usual one of the format. */
export const exportChoiceSchema = z.object({
  format: exportFormatSchema,
  precision: z.enum(['f32', 'f16', 'bf16', 'q8_0']).optional(),
});
export type ExportChoice = z.infer<typeof exportChoiceSchema>;

/** Of the app's calls. Left out: the adapter as it is, in PEFT's layout. */
export const exportedAs = { as: exportChoiceSchema.optional() };
