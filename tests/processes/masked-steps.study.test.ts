// Whole runs in steps under masks, with a tiny model in this process.

import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { runProgram } from '../../src-enclave/programs/cli/program.ts';
import { privacyLossEpsilon } from '../../src-enclave/security/privacy/privacy-loss.ts';
import { resolveRunOptions, simulateSchema } from '../../src-enclave/common/options/run-options.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { planSchema } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { simulateHere } from '../support/simulate-here.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { fakeContext } from '../programs/cli/support/fake-context.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

it('takes the DP-SGD steps that ε was planned for under secure aggregation, and resumes to a bit-identical adapter', async () => {
  const folder = temporaryFolder();
  writeSmallData(folder, { train: 36, validation: 0, test: 8 });
  const choices = {
    data: join(folder, 'data.csv'),
    split: join(folder, 'split.json'),
    model: await writeTinyModel(join(folder, 'tiny')),
    task: 'pair',
    text: 'chq',
    pair: 'faq',
    label: 'entails',
    maxTokens: 16,
    threads: 1,
    local: false,
    hospitals: 3,
    partition: 'iid',
    together: 'steps',
    epsilon: 3,
    rounds: 2,
    epochs: 1,
  };
  async function run(place: object, isEnough: (event: RunEvent) => boolean = () => false): Promise<RunEvent[]> {
    const surroundings = { cores: 1, storeRoot: join(folder, 'models'), given: [] };
    const options = resolveRunOptions('simulate', simulateSchema.parse({ ...choices, ...place }), surroundings);
    const events: RunEvent[] = [];
    for await (const event of simulateHere(options, new AbortController().signal)) {
      events.push(event);
      if (isEnough(event)) break;
    }
    return events;
  }
  const [first, second] = [join(folder, 'first'), join(folder, 'second')];
  await run({ out: first }, (event) => event.kind === 'step' && event.step === 20);
  cpSync(first, second, { recursive: true });
  const events = await run({ resume: first });
  await run({ resume: second }, (event) => event.kind === 'step' && event.step === 27);
  await run({ resume: second });
  expect(adapterDigest(second)).toBe(adapterDigest(first));
  expect(existsSync(join(first, 'noise-key'))).toBe(false);

  const { privacy, recipe } = planSchema.parse(JSON.parse(readFileSync(join(first, 'plan.json'), 'utf8')));
  expect(recipe.federation).toMatchObject({ mode: 'steps', aggregation: { secure: true } });
  expect(recipe.federation?.steps?.head).toBeUndefined();
  const party = expectDefined(privacy?.parties['hospital-2'], 'party');
  expect(events.findLast((event) => event.kind === 'step')).toMatchObject({ step: party.steps, steps: party.steps });
  expect(privacyLossEpsilon([party], privacy?.delta ?? 0)).toBeCloseTo(3, 1);
  const losses = events.flatMap((event) => (event.kind === 'contribution' || event.kind === 'round' ? event.loss : []));
  expect(losses).toEqual([0, 0, 0, 0]);
});

it('checks the protections of a study, and says what the server can see', async () => {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const about = '--title T --office O --purpose P --licence MIT --simulated --max-tokens 16'.split(' ');
  let made = 0;
  async function study(flags: string, hospitals = 'ash,birch,cedar') {
    const name = `study-${made++}`;
    const asked = [
      'study',
      join(folder, name),
      ...about,
      '--model',
      model,
      '--hospitals',
      hospitals,
      ...flags.split(' '),
    ];
    const context = fakeContext({ dataRoot: join(folder, 'store') });
    await runProgram(asked, context);
    const file = join(folder, name, 'study.json');
    const terms = existsSync(file) ? termsSchema.parse(JSON.parse(readFileSync(file, 'utf8'))) : null;
    return { terms, said: `${context.stdout.text}${context.stderr.text}`.replaceAll(/\s+/g, ' ') };
  }
  expect((await study('--together steps', 'ash')).said).toContain(
    'The server sees each hospital’s gradients. Secure aggregation would hide that, but needs at least 2 hospitals.',
  );
  const { terms, said } = await study('--together steps --epsilon 3');
  expect(terms).toMatchObject({
    minimumHospitals: 3,
    recipe: { dpSgd: {}, federation: { mode: 'steps', aggregation: { secure: true } } },
  });
  expect(terms?.recipe.restarts).toBeNull();
  expect(said).not.toContain('The server sees each');
  expect((await study('--together steps --epsilon 3', 'ash')).said).toMatch(/Secure aggregation needs three hospitals/);
  expect((await study('--together steps --epsilon 3 --batch 8')).said).toMatch(
    /--batch cannot be combined with --epsilon/,
  );
});
