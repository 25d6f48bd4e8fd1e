// The checks of copied-disk.study.test.ts for the remaining training modes and protections.

import { rmSync } from 'node:fs';
import { z } from 'zod';
import { expect, it } from 'vitest';
import { expectNoTraceOfHer, withdrawDuringStudy } from '../support/canary-study.ts';
import { startCommand } from '../support/hospital-at-work.ts';

it.each([
  ['synchronous training', '--recommended --epochs 1', /member-key\.pem$/],
  ['synchronous training without secure aggregation', '--together steps --epochs 1', /linear\.0$/],
  ['rounds with secure aggregation', '--mode rounds --secure-aggregation --results pooled --compare-alone', /sums\.0$/],
  ['differential privacy in rounds', '--together rounds --epsilon 8', /noise-key$/],
  ['differential privacy in synchronous training', '--recommended --epsilon 8', /noise-key$/],
  ['shielded training with P-tuning v2', '--together rounds --shielded --adapter prefix', /training\.0$/],
  ['split training', '--cut 1 --epochs 8', /\.part$/],
  ['split training with SPF', '--cut 1 --epochs 8 --spf 0.5', /\.part$/],
])(
  '%s leaves neither the withdrawn patient nor the office’s model on the disk or in a round',
  async (_, flags, secret) => {
    const { rounds, withModel } = await expectNoTraceOfHer(
      await withdrawDuringStudy(`${flags} --model-for office`),
      secret,
    );
    expect(rounds.length).toBeGreaterThan(0);
    expect(withModel).toEqual([]);
  },
);

it('leaves no model anywhere if the server keeps it, and stops answering at the limit', async () => {
  const study = await withdrawDuringStudy('--cut 1 --epochs 8 --model-for server --query-limit 1');
  expect((await expectNoTraceOfHer(study, /\.part$/)).rounds).toEqual([]);
  const ask = async () =>
    (await study.start('ask office/send/ash.cloister-study fever --state ash', 'home').ended).last;
  const { classes } = z.object({ classes: z.array(z.object({ share: z.number() })).length(2) }).parse(await ask());
  for (const { share } of classes) expect(100 * share).toBeCloseTo(Math.round(100 * share), 3);
  expect((await ask()).message).toContain('daily limit');
});

it('does not continue to train embeddings after a patient withdraws, because two rounds would reveal her tokens', async () => {
  const study = await withdrawDuringStudy('--together rounds --targets embeddings');
  expect((await study.resume()).last).toMatchObject({ code: 'versions-too-close' });
});

it('tests a study’s model for memorisation, and lets a hospital leave without its passphrase', async () => {
  const study = await withdrawDuringStudy('--together rounds', 'pretraining');
  const { withModel } = await expectNoTraceOfHer(study, /training\.0$/);
  expect(withModel).toContain('study/SIMULATED-adapter/adapter_model.safetensors');
  const card = async (out: string) => {
    await study.succeeds(
      'export',
      'ash',
      '--format',
      'safetensors',
      '--out',
      out,
      '--allow-withdrawn',
      ...study.unlock,
    );
    return study.read(out, 'README.md');
  };
  const tested = /showed no memorisation in a test\. .* 40 training texts .* 16 unseen texts/;
  expect(await card('first')).toMatch(tested);
  rmSync(study.at('ash/SIMULATED-adapter/memorisation.json'));
  expect(await card('second')).toContain('has not been tested for memorisation');
  expect((await study.start('audit privacy ash', 'home').ended).last).toMatchObject({
    learned: 63,
    memorisation: { verdict: 'not-detected' },
  });
  expect(await card('third')).toMatch(tested);
  const logged = (await study.logged('adapter.exported')).map(({ ids }) => ids?.['memorisation']);
  expect(logged).toEqual(['not-detected', 'not-tested', 'not-detected']);
  const leave = 'leave office/send/ash.cloister-study --state ash'.split(' ');
  expect(await startCommand(study.at(), leave, 'home', { CLOISTER_PASSPHRASE_FILE: '' }).ended).toMatchObject({
    exitCode: 0,
  });
});
