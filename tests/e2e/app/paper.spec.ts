// The report for a journal of a real run: typed text survives a crash of the enclave and a restart, and reaches the exported files.

import { mkdtemp, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { enclavePid, expect, test, withApp } from './app-fixture.ts';
import { addTinyModel, tinyModel, untilState } from './tiny-runs.ts';

test('a report is written, survives a crash and is exported', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const choice = { model: tinyModel, hospitals: 2, rounds: 1, data: 'alike', local: false };
      const { id } = await app.api.runs.start(simulationChoiceSchema.parse(choice));
      await untilState(app, id, 'finished');
      const press = (name: string) => app.page.getByRole('button', { name, exact: true }).click();
      const abstract = () => app.page.getByRole('textbox', { name: 'Abstract' });
      const open = async (): Promise<void> => {
        await app.page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await press('Report');
      };
      await open();
      await expect(app.page.getByRole('img', { name: 'Figure 2.' })).toHaveJSProperty('naturalWidth', 600);
      await abstract().pressSequentially('<b>Before</b> & ');
      await expect(app.page.getByText('All changes are saved.', { exact: true })).toBeVisible();
      process.kill(await enclavePid(app), 'SIGKILL');
      await abstract().pressSequentially('after');
      await expect(app.page.getByText('All changes are saved.', { exact: true })).toBeVisible();

      await app.relaunch();
      await open();
      await expect(abstract()).toHaveValue('<b>Before</b> & after');
      const exported = async (button: string, name: string): Promise<string> => {
        const target = await app.saveTo(await mkdtemp(join(app.home, 'saved-')), () => press(button));
        await expect.poll(() => readdir(join(target, name)).catch(() => [])).toContain('SIMULATED-figure-2-curves.svg');
        return join(target, name);
      };
      await app.page.getByRole('textbox', { name: 'Title' }).fill('Effusion');
      const word = await exported('Export Word file', 'SIMULATED-report-effusion');
      expect((await readFile(join(word, 'SIMULATED-report.docx'))).includes('word/document.xml')).toBe(true);
      const html = await exported('Export HTML', 'SIMULATED-report-effusion');
      expect(await readFile(join(html, 'SIMULATED-report.html'), 'utf8')).toContain(
        '&lt;b&gt;Before&lt;/b&gt; &amp; after',
      );
    },
    { prepare: addTinyModel },
  );
});
