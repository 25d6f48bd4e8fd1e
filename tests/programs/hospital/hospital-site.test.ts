import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hospitalSite, effectivePrivacy } from '../../../src-enclave/programs/hospital/hospital-site.ts';
import { privacyLossEpsilon } from '../../../src-enclave/security/privacy/privacy-loss.ts';
import type { WantedPrivacy } from '../../../src-enclave/common/schemas/dp/dp-plan.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { meanHead, tinySession, tinyTexts } from '../../ml/training/tiny-models.ts';
import { roundTrainer, type LocalRound, type Site } from '../../../src-enclave/federation/local/trainer.ts';
import { splitParameters, type ParameterLayout } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-hospital-site-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const asked = (privacy?: WantedPrivacy) => {
  const { recipe } = sampleTerms();
  return sampleTerms({ recipe: { ...recipe, epochs: 2, batch: 4, ...(privacy ? { privacy } : {}) } });
};

const zeros = (layout: ParameterLayout) => splitParameters(layout, new Float32Array(layout.length));

/** Returns a trainer that yields each round's settings instead of training. */
const reportingTrainer = (site: Site, layout: ParameterLayout) =>
  roundTrainer<LocalRound>(site, layout, async function* (round) {
    yield await Promise.resolve(round);
    return null;
  });

it('a hospital applies the stricter of the terms’ ε and its own, over all rounds together', async () => {
  const { definition } = tinySession('bert', meanHead(), { kind: 'head' });
  const terms = asked({ epsilon: 8, delta: 1e-4 });
  const [hospital = ''] = terms.hospitals;
  const model = { definition, train: tinyTexts(meanHead(), 20) };
  const site = hospitalSite({
    invitation: { terms, hospital },
    job: { privacy: { epsilon: 2, delta: 1e-3 } },
    model,
    folder,
  });
  const adapter = zeros(definition.layout);
  const rounds: LocalRound[] = [];
  const train = reportingTrainer(site, definition.layout);
  for (const round of [1, 2, 3]) for await (const local of train(round, 3, adapter)) rounds.push(local);
  await expect(train(4, 3, adapter).next()).rejects.toThrow('(ε) covers only 3');
  const [first, last] = [rounds[0]?.options, rounds[2]?.options];
  // 2 passes in steps of 4 of 20 people.
  expect(first?.privacy).toMatchObject({ steps: 10, sampleRate: 0.2 });
  expect(last?.privacy).toEqual(first?.privacy);
  const all = { noiseMultiplier: 0, sampleRate: 1, ...first?.privacy, steps: 30 };
  expect(privacyLossEpsilon([all], 1e-4)).toBeLessThanOrEqual(2);
  expect(privacyLossEpsilon([all], 1e-4)).toBeGreaterThan(1.99);
});

it.each([
  [4, 0],
  [5, 1],
] as const)('%i rows in batches of 4 get %i warm-up steps', async (rows, warmupSteps) => {
  const { definition } = tinySession('bert', meanHead(), { kind: 'head' });
  const terms = sampleTerms({ recipe: { epochs: 1, batch: 4, tuningPolicy: 5, warmupFraction: 0.06 } });
  const [hospital = ''] = terms.hospitals;
  const model = { definition, train: tinyTexts(meanHead(), rows) };
  const site = hospitalSite({ invitation: { terms, hospital }, job: {}, model, folder });
  const { value } = await reportingTrainer(site, definition.layout)(1, 3, zeros(definition.layout)).next();
  expect(value).toMatchObject({ options: { schedule: { warmupSteps } } });
});

it('a hospital cannot set its own ε in synchronous training', () => {
  expect(effectivePrivacy(asked(), {})).toBeNull();
  const together = changedTerms(asked(), { steps: {} });
  expect(() => effectivePrivacy(together, { privacy: { epsilon: 1, delta: 1e-5 } })).toThrow(
    /all hospitals share one differential privacy setting/,
  );
});
