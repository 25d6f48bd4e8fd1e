// A study whose figures could isolate a hospital: two hospitals have an ε of their own and so no baseline, one of three allows
// figures by its name, and a fourth is too small to contribute.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeSmallData } from '../support/cli-data.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const range = (start: number, length: number): number[] => Array.from({ length }, (_, at) => start + at);

it('reveals no single hospital’s results, and warns hospitals before they train', async () => {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  writeSmallData(folder, { train: 200, validation: 0, test: 0 });
  const own = { ash: '--epsilon 3', birch: '--epsilon 3 --show-own', cedar: '', dahlia: '' };
  const hospitals = Object.entries(own).map(([name, flags], at) => {
    const split = { train: range(50 * at, 20), val: [], test: range(50 * at + 20, name === 'dahlia' ? 3 : 30) };
    writeFileSync(join(folder, `${name}.json`), JSON.stringify(split));
    const data = `--data data.csv --text chq --pair faq --label entails --threads 1 --split ${name}.json`;
    return [name, `${data} ${flags}`.trim().split(' ')] as const;
  });
  const how = '--licence MIT --max-tokens 16 --rounds 1 --adapter head --secure-aggregation --results by-hospital';
  const { view, events } = await runStudyHere({
    folder,
    study: ['--model', model, ...how.split(' ')],
    hospitals: Object.fromEntries(hospitals),
  });

  const [results] = view.counts ?? [];
  expect(results).toMatchObject({ hospitals: ['ash', 'birch', 'cedar'], byHospital: [] });
  expect(results?.pooled?.model.examples).toBe(90);
  expect(results?.pooled).not.toHaveProperty('baseline');
  // Every bin has whole groups of five rows, so every tenth of the calibration has too.
  expect(new Set(results?.pooled?.model.calibration?.map(({ rows }) => rows % 5))).toEqual(new Set([0]));
  const warned = Object.keys(own).map((name) => {
    const [beforeTraining = ''] = JSON.stringify(events.get(name)).split('"connecting"');
    return beforeTraining.match(/hospital-too-small|counts-outside-epsilon/g);
  });
  expect(warned).toEqual([['counts-outside-epsilon'], ['counts-outside-epsilon'], null, ['hospital-too-small']]);
});
