// A study whose server learns sums only, on real processes: one hospital is killed while it helps to add up, and nobody notices.

import { expect, it } from 'vitest';
import { runChaos } from '../support/federation/chaos.ts';
import { makeStudyOnDisk } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('gives three hospitals the same adapter with secure aggregation, although one is killed during the round', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), {
    hospitals: ['ash', 'birch', 'cedar'],
    minimumHospitals: 3,
    rounds: 1,
    aggregation: { rule: 'mean', clip: 2, secure: true },
  });
  // Then hospitals send their masked integers.
  const end = await runChaos(study, 'killed', [{ kind: 'kill-hospital', at: 60, hospital: 1 }]);
  expect(end.done).toEqual(['kill-hospital']);
  expect(new Set(end.adapters.values()).size).toBe(1);
  expect(end.adapters.size).toBe(3);
  expect([...end.counted].sort()).toEqual(['1 ash', '1 birch', '1 cedar']);
});
