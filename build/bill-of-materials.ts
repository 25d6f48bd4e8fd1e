// Describes a packed app in CycloneDX 1.5 (https://cyclonedx.org/docs/1.5/json/). `npm sbom` supplies the identifiers, licences and hashes,
// but its selection is wrong for the app, which bundles development dependencies and leaves out some of the others.

import { execSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extractFile, listPackage, statFile } from '@electron/asar';
import { z } from 'zod';
import { sha256Hex } from '../src-enclave/common/base/digest.ts';
import { windowsParts } from './windows-parts.ts';

/** The file in `dist` in which the build lists the packages that its bundles contain. */
export const bundledListName = 'bundled-packages.json';

/** Other fields are dropped: npm's scope describes the checkout, and its external references can name a private registry. */
const componentSchema = z.object({
  'bom-ref': z.string(),
  type: z.string(),
  name: z.string(),
  version: z.string(),
  purl: z.string(),
  hashes: z.array(z.unknown()).optional(),
  licenses: z.array(z.unknown()).optional(),
});
const npmBillSchema = z.object({
  specVersion: z.string(),
  metadata: z.object({ component: componentSchema }),
  components: z.array(componentSchema),
});

/** Returns NAME@VERSION for the contents of a package.json. */
export function packageId(description: Buffer): string {
  const { name, version } = z.object({ name: z.string(), version: z.string() }).parse(JSON.parse(String(description)));
  return `${name}@${version}`;
}

/** Lists the packages in an app's archive, without the native parts that were removed from beside it. */
export function archivedPackages(archive: string): readonly string[] {
  return listPackage(archive, { isPack: false })
    .map((path) => path.slice(1))
    .filter((path) => /node_modules\/(?:@[^/]+\/)?[^/]+\/package\.json$/.test(path.replaceAll('\\', '/')))
    .filter((path) => !statFile(archive, path).unpacked || existsSync(join(`${archive}.unpacked`, path)))
    .map((path) => packageId(extractFile(archive, path)));
}

/** Lists the programs and libraries of a platform's app that are not npm packages of their own. */
export function platformComponents(platform: string): readonly object[] {
  return (platform === 'win32' ? windowsParts : []).map(({ type, name, version, files, licence }) => ({
    type,
    name,
    version,
    description: `Installed as ${files.join(' and ')}.`,
    licenses: [{ license: licence }],
  }));
}

/**
 * @param shipped NAME@VERSION of every package in the app.
 * @throws Error if package-lock.json lacks one of them.
 */
export function billOfMaterials(
  root: string,
  shipped: readonly string[],
  electronVersion: string,
  platform: string,
): object {
  const printed = execSync('npm sbom --sbom-format cyclonedx --package-lock-only --include dev --include optional', {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 100_000_000,
  });
  const { specVersion, metadata, components } = npmBillSchema.parse(JSON.parse(printed));
  const packages = [...new Set(shipped)].toSorted().map((id) => {
    const component = components.find(({ name, version }) => `${name}@${version}` === id);
    if (component === undefined) throw new Error(`The app contains ${id}, which package-lock.json lacks. Run npm ci.`);
    return component;
  });
  const electron = {
    type: 'framework',
    name: 'electron',
    version: electronVersion,
    purl: `pkg:npm/electron@${electronVersion}`,
    licenses: [{ license: { id: 'MIT' } }],
  };
  const models = [
    {
      name: 'minilm-med',
      file: 'model.safetensors',
      description: 'Derived from sentence-transformers/all-MiniLM-L6-v2.',
    },
    { name: 'minilm-clinical', file: 'adapter_model.safetensors', description: 'A LoRA for minilm-med.' },
    { name: 'minilm-notes', file: 'adapter_model.safetensors', description: 'A LoRA for minilm-med.' },
    { name: 'assertion', file: 'weights.safetensors', description: 'A LoRA and a token classifier for minilm-med.' },
  ].map(({ name, file, description }) => ({
    type: 'machine-learning-model',
    name,
    description,
    hashes: [{ alg: 'SHA-256', content: sha256Hex(readFileSync(join(root, 'assets/models', name, file))) }],
    licenses: [{ license: { id: 'Apache-2.0' } }],
  }));
  return {
    bomFormat: 'CycloneDX',
    specVersion,
    version: 1,
    metadata: {
      timestamp: new Date().toISOString(),
      component: { ...metadata.component, type: 'application', name: 'cloister' },
    },
    components: [electron, ...platformComponents(platform), ...models, ...packages],
  };
}
