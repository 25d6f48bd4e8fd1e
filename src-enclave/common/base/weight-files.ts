// The file names of a model's weights, either as one file or as shards listed in an index. The first format that is present is used.

export const weightFileNames = [
  { whole: 'model.safetensors', index: 'model.safetensors.index.json', ending: '.safetensors' },
  { whole: 'pytorch_model.bin', index: 'pytorch_model.bin.index.json', ending: '.bin' },
] as const;

export function weightFilesAmong(has: (name: string) => boolean): (typeof weightFileNames)[number] | undefined {
  return weightFileNames.find(({ whole, index }) => has(whole) || has(index));
}
