import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { builtProgram } from '../../support/built-programs.ts';
import { freePort } from '../../support/free-port.ts';
import { expect, test, withApp } from './app-fixture.ts';

const flags = [
  '--title Wards --office Northfield --purpose Research --hospitals ash,birch,cedar,elm,oak --simulated',
  '--task classification --labels no,yes --recommended --no-words --closed --minimum 4',
  '--epsilon 2.5 --delta 0.0000001 --max-tokens 64 --expected-rows 9000 --seed 7',
].flatMap((line) => line.split(' '));

async function prepare(home: string): Promise<void> {
  const words = ['study', join(home, 'wards'), ...flags, '--server', `ws://127.0.0.1:${await freePort()}`];
  execFileSync(process.execPath, [builtProgram('cloister'), ...words], {
    env: { ...process.env, CLOISTER_HOME: home },
  });
}

test(
  'a study from the command line is repeated with the same terms',
  { tag: '@release' },
  async () =>
    await withApp(
      async ({ page, api }) => {
        const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
        const allTerms = async () => (await api.office.list()).flatMap(({ study }) => study?.terms ?? []);
        await expect.poll(allTerms).toHaveLength(1);
        const id = (await api.office.list())[0]?.id ?? '';
        // “Repeat the study” leads here. The button appears only after training, which three-months.spec.ts covers.
        await page.evaluate((hash) => (window.location.hash = hash), `#/new-study/study/${id}`);
        await page.getByText('Use the consortium and server of Wards').click();
        await page.getByLabel('Server address').fill(`ws://127.0.0.1:${await freePort()}`);
        await expect(page.getByRole('checkbox', { name: 'δ of differential privacy: 0.0000001' })).toBeChecked();

        const hospitals = page.getByLabel('Training hospitals', { exact: true });
        await hospitals.fill('ash\nbirch\ncedar');
        await expect(page.getByRole('checkbox', { name: 'contributing hospitals: 4' })).not.toBeChecked();
        await page.getByText('Seed: 7').click();
        await press('Review terms');
        await expect(page.getByText(/^Before: .*Seed 7/)).toBeVisible();
        await press('Back to form');
        await hospitals.fill('ash\nbirch\ncedar\nelm\noak');
        await page.getByText('Seed: 7').click();

        await press('Review terms');
        await expect(page.getByText('The study has the same settings as the earlier one.')).toBeVisible();
        await press('Create study');
        await expect.poll(allTerms).toHaveLength(2);
        const [earlier, repeated] = (await allTerms()).toSorted((one, other) => one.id.length - other.id.length);
        expect(repeated?.title).toMatch(/^Wards \(\d{4}-\d\d-\d\d\)$/);
        expect({ ...repeated, id: 'wards', title: 'Wards' }).toEqual(earlier);
      },
      { prepare },
    ),
);
