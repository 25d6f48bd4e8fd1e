// The files in which a sentence-transformers model declares its pooling. The hub download and the model store both keep them.

export const modulesFile = 'modules.json';

/** sentence-transformers saves each module in a folder named after its position and class. */
export const poolingFolder = /^\d{1,2}_Pooling$/;

/** @param path A path inside the model's folder, with forward slashes. */
export function isPoolingFile(path: string): boolean {
  const [folder = '', ...rest] = path.split('/');
  return path === modulesFile || (poolingFolder.test(folder) && rest.join('/') === 'config.json');
}
