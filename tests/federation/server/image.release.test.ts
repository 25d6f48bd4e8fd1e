// The image of build/server/Containerfile, as far as it goes without a container engine: a server runs on what is copied into it.

import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startServer } from '../../support/federation/server-process.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../../..');
const recipe = readFileSync(join(root, 'build/server/Containerfile'), 'utf8');

/** What the recipe copies from the sources, in a folder of its own. */
function imageFolder(): string {
  const folder = temporaryFolder();
  for (const [, list = ''] of recipe.matchAll(/^COPY (?!--from)(.+) \S+$/gm))
    for (const path of list.split(' ')) cpSync(join(root, path), join(folder, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return folder;
}

describe('the image of a server', () => {
  it('names what it builds on by digest', () => {
    const bases = [...recipe.matchAll(/^ARG \w+=(.+)$/gm)].map(([, base = '']) => base);
    expect(bases).toHaveLength(2);
    for (const base of bases) expect(base).toMatch(/^docker\.io\/library\/[\w.:-]+@sha256:[0-9a-f]{64}$/);
  });

  it.each([
    ['a federated study', {}],
    ['a split study of the built-in model', { split: { cut: 3, format: 'fp16', noise: 0 } }],
  ] as const)('contains everything that the server of %s needs', async (_, split) => {
    const folder = temporaryFolder();
    const study = await makeStudyOnDisk(folder, {
      hospitals: ['ash', 'birch'],
      model: 'minilm-med',
      recipe: { ...sampleTerms().recipe, labels: ['false', 'true'], ...split },
    });
    const server = await startServer({ ...study, state: join(folder, 'state'), installation: imageFolder() });
    onTestFinished(async () => void (await server.end('SIGKILL')));
    expect(server.port).toBeGreaterThan(0);
  });
});
