import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cachedModel, isHubOffline } from '../../../../src-enclave/workflows/host/hub/hub-cache.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const commit = 'a'.repeat(40);
const id = { repo: 'org/name', revision: 'main', file: null };

function makeCache(names: readonly string[]): { readonly hub: string; readonly snapshot: string } {
  const hub = temporaryFolder();
  const model = join(hub, 'models--org--name');
  const snapshot = join(model, 'snapshots', commit);
  mkdirSync(snapshot, { recursive: true });
  mkdirSync(join(model, 'refs'));
  writeFileSync(join(model, 'refs', 'main'), commit);
  for (const name of names) writeFileSync(join(snapshot, name), '{}');
  return { hub, snapshot };
}

it('finds a complete model in HF_HUB_CACHE by branch and by commit', async () => {
  const { hub, snapshot } = makeCache(['config.json', 'tokenizer.json', 'model.safetensors']);
  const found = { path: snapshot, commit };
  expect(await cachedModel({ HF_HUB_CACHE: hub }, id)).toEqual(found);
  expect(await cachedModel({ HF_HUB_CACHE: hub }, { ...id, revision: commit })).toEqual(found);
  expect(await cachedModel({ HF_HUB_CACHE: hub }, { ...id, revision: 'v2' })).toBeNull();
  expect(await cachedModel({ HF_HOME: hub }, id)).toBeNull();
});

it('ignores a cached model that lacks weights or a tokenizer', async () => {
  for (const names of [
    ['config.json', 'tokenizer.json'],
    ['config.json', 'model.safetensors'],
  ])
    expect(await cachedModel({ HF_HUB_CACHE: makeCache(names).hub }, id)).toBeNull();
  const { hub, snapshot } = makeCache(['config.json', 'vocab.txt', 'a.safetensors']);
  writeFileSync(
    join(snapshot, 'model.safetensors.index.json'),
    '{"weight_map":{"x":"a.safetensors","y":"b.safetensors"}}',
  );
  expect(await cachedModel({ HF_HUB_CACHE: hub }, id)).toBeNull();
  writeFileSync(join(snapshot, 'b.safetensors'), '');
  expect(await cachedModel({ HF_HUB_CACHE: hub }, id)).not.toBeNull();
});

it('parses HF_HUB_OFFLINE as huggingface_hub does', () => {
  expect(['1', 'true', 'YES', 'on', '0', '', 'no'].map((value) => isHubOffline({ HF_HUB_OFFLINE: value }))).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
    false,
  ]);
});
