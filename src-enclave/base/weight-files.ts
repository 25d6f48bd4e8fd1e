// What the weights in a model's folder are called, whole or in shards that an index lists; the first that is there is taken.

export const weightFileNames = [
  { whole: 'model.safetensors', index: 'model.safetensors.index.json', ending: '.safetensors' },
  { whole: 'pytorch_model.bin', index: 'pytorch_model.bin.index.json', ending: '.bin' },
] as const;

export function weightFilesAmong(has: (name: string) => boolean): (typeof weightFileNames)[number] | undefined {
  return weightFileNames.find(({ whole, index }) => has(whole) || has(index));
}
