import { expect, it } from 'vitest';
import { CutFolder } from '../../../src-enclave/programs/hospital/cut-folder.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { meanHead, tinySession } from '../../ml/training/tiny-models.ts';

it('refuses more hidden states than a split study accepts, before it computes any', async () => {
  const folder = await CutFolder.open(temporaryFolder(), new Uint8Array(32), 'study');
  const text = { ids: new Uint16Array(2 ** 20), typeIds: [], target: classTarget(0) };
  const texts = { trained: Array.from({ length: 60_001 }, () => text), heldOut: [] };
  const options = { cut: 1, format: 'fp16', noise: 0, batchSize: 1 } as const;
  const filling = folder.fill(tinySession('bert', meanHead()), texts, new Float32Array(0), options);
  await expect(filling.next()).rejects.toThrow(/a split study accepts about .* Join with fewer rows/);
});
