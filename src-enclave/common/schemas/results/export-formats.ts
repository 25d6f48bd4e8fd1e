// The formats in which a trained model can be exported for other programs (see docs/predict-and-export.md#export-a-model).

import { z } from 'zod';

export const exportFormatSchema = z.enum(['gguf', 'gguf-lora', 'safetensors', 'onnx']);
export type ExportFormat = z.infer<typeof exportFormatSchema>;

export type Precision = 'f32' | 'f16' | 'bf16' | 'q8_0';

/** The precisions that each format supports, with the default first. */
export const precisionsOf: Readonly<Record<ExportFormat, readonly [Precision, ...Precision[]]>> = {
  gguf: ['f16', 'q8_0', 'f32'],
  'gguf-lora': ['f32', 'f16'],
  safetensors: ['f32', 'bf16', 'f16'],
  onnx: ['f32'],
};

/** An export format and its precision. If the precision is absent, the format's default is used. */
export const exportChoiceSchema = z.object({
  format: exportFormatSchema,
  precision: z.enum(['f32', 'f16', 'bf16', 'q8_0']).optional(),
});
export type ExportChoice = z.infer<typeof exportChoiceSchema>;

/** The optional fields of the app's export calls. */
export const exportedAs = {
  /** If absent, the adapter is exported in PEFT's layout. */
  as: exportChoiceSchema.optional(),
  /** True if the user has decided to export a model although it learned from data that has since been withdrawn. */
  allowsWithdrawn: z.boolean().optional(),
};
