import { foundConsortium, writeLetters } from '../../support/consortium-in-app.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { effortOf } from './effort.ts';

test('a hospital finds a further study of its consortium and joins it', async () => {
  test.setTimeout(240_000);
  await withApp(async ({ page, api, pick, home }) => {
    page.setDefaultTimeout(60_000);
    const press = async (name: string | RegExp) => await page.getByRole('button', { name }).click();
    const letters = writeLetters(home);
    const agree = async (): Promise<void> => {
      await page.getByText('Your own file').click();
      await pick(letters, async () => await press('Choose file…'));
      await page.getByText(/I am authorised/).click();
      await press(/^Agree and join/);
      await expect(page.getByText(/^Agreed\./).last()).toBeVisible();
    };
    const states = async () => (await api.office.list()).map(({ view }) => view?.hospitals[0]?.state);
    const patiently = { timeout: 90_000 };
    const { id } = await foundConsortium(api);
    const first = await api.office.takePart({ id, hospital: 'ash' });
    await page.evaluate((hash) => (window.location.hash = hash), `#/studies/${first.id}/terms`);
    await agree();
    await expect.poll(states, patiently).toEqual(['connected']);

    await press('New study in this consortium');
    await page.getByLabel('Title', { exact: true }).fill('Falls');
    await page.getByLabel('Purpose', { exact: true }).fill('To find falls.');
    await page.getByLabel('Label 1', { exact: true }).fill('chest');
    await page.getByLabel('Label 2', { exact: true }).fill('skin');
    await press('Review terms');
    await press('Create study');
    await expect(page.getByText('The server holds an offer for ash.')).toBeVisible(patiently);
    await expect.poll(states, patiently).toEqual(['connected', 'invited']);

    await page.evaluate(() => (window.location.hash = '#/studies'));
    const effort = await effortOf('joining an offered study', page, async () => {
      await press('Check for new studies');
      await agree();
    });
    expect(effort).toEqual({ clicks: 5, fields: 0 });
    await expect.poll(states, patiently).toEqual(['connected', 'connected']);
  });
});
