// `predict --per-patient` and `--redcap` with events, instances, codes and folders of letters.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { caseFile } from '../support/form-cases.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';

cacheAssertions();

async function trained(name: string, flags: string) {
  const folder = temporaryFolder();
  cpSync(caseFile(name, '.'), folder, { recursive: true });
  const here = async (line: string) => await cliHere(line.split(' '), folder, join(folder, 'store'));
  expect(await here(`train --task fields --text letter --out run ${flags}`)).toMatchObject({ exitCode: 0 });
  return {
    predict: async (more: string) =>
      (await here(`predict --adapter run --out out.csv --overwrite ${more}`)).lines.at(-1),
    rows: (): unknown => parse(readFileSync(join(folder, 'out.csv')), { columns: true, bom: true }),
    edit: (file: string, change: (text: string) => string) =>
      writeFileSync(join(folder, file), change(readFileSync(join(folder, file), 'utf8'))),
  };
}

const toRedcap = '--data new.csv --text letter --id record_id --per-patient last --redcap';

it('writes a row for each event and instance, with codes as they are', async () => {
  const { predict, rows, edit } = await trained(
    'redcap-project',
    '--data export.csv --schema dictionary.csv --label sex,shift',
  );
  const letters = async (heads: string, ...places: string[]) => {
    const lines = places.map(
      (place, at) =>
        `1,${place},This ${at ? 'male' : 'female'} patient weighs 70.5 kg. Denies tobacco. Pain is worse today.`,
    );
    edit('new.csv', () => [`record_id,${heads},letter`, ...lines].join('\n'));
    return await predict(toRedcap);
  };
  await letters('redcap_event_name', 'baseline_arm_1', 'month_6_arm_1');
  expect(rows()).toEqual([
    { record_id: '1', redcap_event_name: 'baseline_arm_1', sex: '1', shift: '-0.5' },
    { record_id: '1', redcap_event_name: 'month_6_arm_1', sex: '2', shift: '-0.5' },
  ]);
  await letters('redcap_repeat_instrument,redcap_repeat_instance', 'visit,1', 'visit,2.0');
  expect(rows()).toMatchObject([
    { redcap_repeat_instance: '1', sex: '1' },
    { redcap_repeat_instance: '2', sex: '2' },
  ]);
  await letters('redcap_repeat_instrument,redcap_repeat_instance', 'letters,1', 'letters,2');
  expect(rows()).toMatchObject([{ redcap_repeat_instrument: '', redcap_repeat_instance: '', sex: '2' }]);
  const byOtherId = toRedcap.replace('record_id', 'redcap_repeat_instance');
  expect(await predict(byOtherId)).toContain('redcap-id-renamed');
  expect(await letters('Event Name', 'Baseline')).toContain('Export the letters as raw data');
  expect(rows()).toEqual([{ record_id: '1', sex: '1', shift: '-0.5' }]);
});

it('takes the codes from a dictionary if the model has learned labels', async () => {
  const { predict, rows, edit } = await trained('redcap-project', '--data labels.csv --label sex,weight');
  edit('new.csv', (text) => text.split('\n').slice(0, 2).join('\n'));
  expect(await predict(toRedcap)).toContain('The options of sex have no REDCap codes');
  expect(await predict(`${toRedcap} --schema dictionary.csv`)).not.toContain('no REDCap codes');
  expect(rows()).toEqual([{ record_id: '81', redcap_event_name: 'baseline_arm_1', sex: '2', weight: '77,5' }]);
  edit('dictionary.csv', (text) => text.replace('Female', 'Woman'));
  expect(await predict(`${toRedcap} --schema dictionary.csv`)).toContain('does not fit its field');
});

it('sorts letter 10 after letter 2, and reports the order that it used', async () => {
  const { predict, rows } = await trained('last-letter-is-not-the-latest', '--data letters.csv --label weight_kg');
  expect(await predict('--data new --text text --id folder --per-patient last')).toContain('letters-ordered');
  expect(rows()).toMatchObject([{ id: 'p1', letters: '3', weight_kg: '80.5' }]);
});
