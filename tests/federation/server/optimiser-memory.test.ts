import { expect, it } from 'vitest';
import { OpenStudy } from '../../../src-enclave/federation/server/open-study.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { officeKey, studySecret, toyTerms } from './toy-study.ts';

async function openWithHeadOf(width: number): Promise<void> {
  const initialAdapter = new Map([['head', { shape: [1, width], values: new Float32Array(width) }]]);
  const terms = toyTerms({
    recipe: { labels: Array.from({ length: 2000 }, (_, at) => `C${at}`) },
    linear: { words: false, revision: 5, headTensors: ['head'], maxBytes: 1000 },
    initialAdapter: adapterHash(initialAdapter),
  });
  const files = { terms, initialAdapter, studySecret, officeKey, policyBytes: Buffer.from(simulatedPolicy) };
  const unused = () => Promise.reject(new TypeError('nobody connects'));
  const hosting = { makeEvidence: unused, onCard: unused, openServerLayers: unused, log: () => {}, pads: null };
  const study = await OpenStudy.open({ ...files, server: null }, temporaryFolder(), hosting);
  await study.close();
}

it('a server refuses a study whose linear stage does not fit into its memory', async () => {
  await openWithHeadOf(8);
  await expect(openWithHeadOf(4_000_000)).rejects.toThrow(/With 2,000 labels, .* needs at least 4\.2.TB of memory/);
});
