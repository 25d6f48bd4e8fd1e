// The largest size of a pad book, against the sums of a linear stage with a large vocabulary and against the server's plan of steps.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { padUseOf } from '../../../src-enclave/common/schemas/study/pad-use.ts';
import { padBytesAtMost } from '../../../src-enclave/ml/recipe/pad-need.ts';
import { steppingPlan } from '../../../src-enclave/ml/training/federated/stepping-plan.ts';
import { fitLinearStage } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { maxSumBytes } from '../../../src-enclave/ml/training/linear/fit-vocabulary.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import type { Fit } from '../../../src-enclave/ml/training/linear/sums.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { initialAdapter, linearRows, linearTask, shapes, toyEncoder, width } from '../../support/linear-rows.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';

const smallTerms = async () => (await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] })).terms;
const steps = { leastRows: 4, passes: 3, fitted: [], rates: {} };

it('covers a linear stage with a vocabulary of 14,000 words, within a factor of four', async () => {
  const shape = shapes.binary;
  const random = createRandom(1, 'words');
  const word = (): string => String.fromCodePoint(...Array.from({ length: 5 }, () => 97 + random.integer(26)));
  const texts = Array.from({ length: 20 }, () => Array.from({ length: 700 }, word).join(' '));
  const train = linearRows(shape, 100).map((row, at) => ({ ...row, source: [texts[at % texts.length] ?? ''] }));
  let sent = 0;
  function* counted(): Fit<void> {
    const fit = fitLinearStage(linearTask(shape), initialAdapter(shape), true);
    for (let next = fit.next(); next.done !== true; next = fit.next(yield next.value)) sent += 4 * next.value.length;
  }
  await new LinearSite({ ...shape, train, encoder: toyEncoder }).run(counted());
  const terms = changedTerms(await smallTerms(), { steps });
  const linear = { words: true, maxBytes: maxSumBytes({ outputs: 2, width, words: true }) };
  const added = padBytesAtMost(changedTerms(terms, { steps: { ...steps, linear } }), 50) - padBytesAtMost(terms, 50);
  expect(added).toBeGreaterThan(sent);
  expect(added).toBeLessThan(4 * sent);
});

it('covers the planned steps with two restarts and a doubled last round, for any number of rows', async () => {
  const small = await smallTerms();
  const open = ['epochs', 'batch'] as const;
  const recipe = { ...small.recipe, batch: 16 };
  const terms = changedTerms(small, {
    recipe,
    rounds: 3,
    adapterBytes: 1e7,
    steps: { ...steps, fitted: [...open], restarts: 2 },
  });
  const plan = steppingPlan({ task: 'pair', rounds: 3, passes: 3, batch: 16, open });
  for (let rows = 5; rows < 50_000; rows = Math.ceil(1.1 * rows))
    for (const known of [{ isLong: false }, { isLong: true, maxEpochs: 6 }]) {
      const ofRound = plan.lengthFor(2 * rows, { rounds: 3, ...known }).steps;
      expect(padBytesAtMost(terms, rows)).toBeGreaterThan(6 * ofRound * padUseOf(terms).bytes);
    }
});
