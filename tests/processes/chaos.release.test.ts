import { expect, test } from 'vitest';
import { faultSchedule, runChaos } from '../support/federation/chaos.ts';
import { makeStudyOnDisk, type StudyChanges } from '../support/federation/study-on-disk.ts';
import { isSoak, soakSample } from '../support/soak.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const schedules = Array.from({ length: Number(process.env['CLOISTER_SCHEDULES'] ?? 200) }, (_, index) => index + 1);
/** Two seeds whose schedules have every kind of fault between them, one for each way; many with CLOISTER_SOAK. */
const seedsOf = (seed: number): readonly number[] => (isSoak ? soakSample(schedules) : [seed]);
const choices = isSoak ? {} : { hospitals: ['ash', 'birch', 'cedar'], rounds: 3 };
const secure = { rule: 'mean', clip: 2, secure: true } as const;
const measured: StudyChanges = { steps: { fitted: [] }, deadlineSeconds: 600, deadlineFactor: 4 };
const ways: readonly (readonly [string, readonly number[], StudyChanges])[] = [
  ['rounds', seedsOf(25), {}],
  ['steps', seedsOf(47), { steps: { fitted: [] } }],
  ...(isSoak ? [['steps with measured deadlines', seedsOf(47), measured] as const] : []),
  // In `.ci/run`, secure-study.study.test.ts covers this.
  ...(isSoak
    ? [['rounds that hide each part', seedsOf(25), { aggregation: secure, minimumHospitals: 3 }] as const]
    : []),
];

test.each(ways)(
  'despite injected faults, a study in %s ends with a bit-identical adapter and counts no contribution twice',
  async (_, seeds, way) => {
    const study = await makeStudyOnDisk(temporaryFolder(), { ...choices, ...way });
    const [{ hospitals }, { rounds }] = [study.terms, study.terms.recipe.federation];
    const expected = Array.from({ length: rounds }, (_round, round) =>
      hospitals.map((name) => `${round + 1} ${name}`),
    ).flat();
    const undisturbed = await runChaos(study, 'undisturbed', []);
    expect([...undisturbed.counted].sort()).toEqual(expected.toSorted());
    const [adapter] = undisturbed.adapters.values();
    expect(new Set(undisturbed.adapters.values())).toEqual(new Set([adapter]));
    const struck = new Map<string, number>();
    for (const seed of seeds) {
      const faults = faultSchedule(seed, hospitals.length, undisturbed.messages);
      const end = await runChaos(study, `seed-${seed}`, faults);
      for (const kind of end.done) struck.set(kind, (struck.get(kind) ?? 0) + 1);
      expect(new Set(end.adapters.values()), `seed ${seed}: ${JSON.stringify(faults)}`).toEqual(new Set([adapter]));
      expect(end.steps).toBe(undisturbed.steps);
      // A server that is killed between writing and logging has counted what it did not log; never twice.
      expect(new Set(end.counted).size, `seed ${seed}`).toBe(end.counted.length);
      expect(expected).toEqual(expect.arrayContaining([...end.counted]));
    }
    process.stdout.write(`chaos: ${seeds.length} schedules, faults ${JSON.stringify(Object.fromEntries(struck))}\n`);
  },
  7_200_000,
);
