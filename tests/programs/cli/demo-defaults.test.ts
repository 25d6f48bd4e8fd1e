// The protection flags of `simulate`, and the defaults of `npm run simulate`.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { sampleSimulation } from '../../../src-enclave/common/ipc/run-calls.ts';
import { isSecure } from '../../../src-enclave/common/wire/aggregation-rule.ts';
import { chosenOptions } from '../../../src-enclave/workflows/runs/plan/chosen-options.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const parse = (flags: GivenFlags) => parseSimulateOptions(flags, { cores: 1, storeRoot: '' });

it('leaves the mode open with the protection flags', () => {
  expect(parse({ secureAggregation: true, channel: 'pad', shielded: true })).toMatchObject({
    together: null,
    aggregate: { secure: true },
    channel: 'pad',
    shielding: 'book',
  });
});

it('gives the app’s demo the same options, without a time budget', () => {
  const out = temporaryFolder();
  // These say only how the settings were chosen. The command line arrives at synchronous training from the data.
  const origin = { demo: true, demoDefaults: null, given: null, secureAggregation: true, together: 'steps' };
  const inApp = optionsOf(sampleSimulation, out, { cores: 1, modelsFolder: '' });
  expect({ ...inApp, ...origin }).toEqual({ ...parse({ demo: true, out }), ...origin, budget: null });
});

it.each([
  [{}, true],
  [{ rounds: '2', batch: '4' }, true],
  [{ epsilon: '3' }, true],
  [{ method: 'shielded' }, true],
  [{ aggregate: 'secure' }, true],
  [{ adapter: 'prefix' }, true],
  [{ hospitals: '2' }, true],
  [{ hospitals: '1' }, false],
  [{ method: 'split' }, false],
  [{ aggregate: 'median' }, false],
  [{ batch: '8' }, false],
  [{ secureAggregation: false }, false],
])('keeps the mode of %j, and says so if that turns secure aggregation off', (flags, isOn) => {
  const options = parse({ demo: true, ...flags });
  const { together, batch } = parse(flags);
  expect(options).toMatchObject({ together, batch, sample: 'letters', model: 'minilm-notes', channel: 'pad' });
  expect(isSecure(options.aggregate)).toBe(isOn);
  expect(options.demoDefaults?.notes.join()).toMatch(isOn ? /^$/ : /^Secure aggregation is off: \S/);
});

it('lets the user’s sample, model and channel, and the linear extractor, override the demo defaults', () => {
  const own = { sample: 'pairs', model: 'minilm-med', channel: 'keystream' };
  const notes = [expect.stringContaining('One-time pads are off')];
  expect(parse({ demo: true, ...own })).toMatchObject({ ...own, demoDefaults: { notes } });
  expect(parse({ demo: true, task: 'fields', data: 'a.csv', text: 'a', label: 'b' }).model).toBe('minilm-med');
});

it('refuses a protection that was asked for and cannot be applied', () => {
  expect(() => parse({ demo: true, secureAggregation: true, hospitals: '1' })).toThrow(/hospitals/);
});

it('adds no protection to a run of an earlier release', async () => {
  const resume = temporaryFolder();
  const earlier = {
    ...parse({ secureAggregation: false }),
    secureAggregation: undefined,
    channel: undefined,
    shielded: undefined,
  };
  writeFileSync(join(resume, 'options.json'), JSON.stringify(earlier));
  const { options } = await chosenOptions(parse({ demo: true, resume }));
  expect([options.channel, isSecure(options.aggregate)]).toEqual(['keystream', false]);
  for (const flags of [{ secureAggregation: true }, { channel: 'pad' }, { shielded: true }])
    await expect(chosenOptions(parse({ ...flags, resume }))).rejects.toThrow(/differs from the value saved/);
});
