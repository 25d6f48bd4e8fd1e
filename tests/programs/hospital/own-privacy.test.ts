import { expect, it } from 'vitest';
import { ownPrivacyIn } from '../../../src-enclave/programs/hospital/hospital-privacy-setting.ts';
import { noiseKeyIn } from '../../../src-enclave/security/privacy/noise-key.ts';
import type { TimedEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const told = { round: 1, step: 1, steps: 2, loss: 0, learningRate: 1, gradientNorm: 1, tokens: 1, seconds: 1 };
const trained: TimedEvent = { atMs: 1, event: { kind: 'step', ...told } };

function hospital() {
  const [path, events] = [temporaryFolder(), new Array<TimedEvent>()];
  const start = (epsilon?: number) =>
    ownPrivacyIn(
      { path, earlierEvents: () => Promise.resolve(events) },
      { given: epsilon === undefined ? undefined : { epsilon, delta: 1e-5 }, ofTerms: undefined },
    );
  return { path, start, train: () => events.push(trained) };
}

it('keeps its ε if the flag is left out, and refuses another ε once it has trained', async () => {
  const { start, train } = hospital();
  await start(2);
  await start(1);
  train();
  expect(await start()).toEqual({ epsilon: 1, delta: 1e-5 });
  expect(await start(1)).toEqual({ epsilon: 1, delta: 1e-5 });
  await expect(start(8)).rejects.toThrow('started the study with ε = 1');
});

it('refuses an ε after it has trained without differential privacy', async () => {
  const { start, train } = hospital();
  expect(await start()).toBeNull();
  train();
  await expect(start(1)).rejects.toThrow('started the study without differential privacy');
});

it('asks for the ε again if the folder is from a release that did not store it', async () => {
  const { path, start, train } = hospital();
  await noiseKeyIn(path);
  train();
  await expect(start()).rejects.toThrow('Pass the same --epsilon again');
  await start(1);
  expect(await start()).toMatchObject({ epsilon: 1 });
});
