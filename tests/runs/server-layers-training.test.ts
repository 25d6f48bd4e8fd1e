// The server's training in a split study: stopped anywhere, it goes on to the same bits.

import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/base/random.ts';
import { adapterHash } from '../../src-enclave/federation/adapter-hash.ts';
import { floatTensor, readSafetensorsFile } from '../../src-enclave/model/weights/safetensors-file.ts';
import { studyFiles } from '../../src-enclave/protocol/study/study.ts';
import type { CutExamples } from '../../src-enclave/server/hidden-states.ts';
import { openServerLayers } from '../../src-enclave/runs/split/server-layers-training.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
import { makeStudyOnDisk } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { meanHead, tinyTexts } from '../training/tiny-models.ts';
import { classTarget, classOf } from '../../src-enclave/model/objectives/objective.ts';

it('ends with the same adapter whether it was stopped or not', async () => {
  const folder = temporaryFolder();
  const split = { cut: 1, format: 'fp32', noise: 0 } as const;
  const sparse = { ratio: 0.5, ranking: 'joint' } as const;
  const { terms, study } = await makeStudyOnDisk(folder, {
    rounds: 2,
    recipe: { ...sampleTerms().recipe, labels: ['false', 'true'], batch: 2, split, sparse },
  });
  const file = readSafetensorsFile(`${study}/${studyFiles.initialAdapter}`);
  const initial: NamedTensors = new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)]));
  const texts = tinyTexts(meanHead(), 50).map((text) => ({ ...text, target: classTarget(classOf(text) % 2) }));
  const states = texts.map((text, index) => {
    const random = createRandom(index, 'states');
    return Float32Array.from({ length: text.ids.length * 32 }, () => random.normal());
  });
  const examples: CutExamples = {
    counts: new Map([['ash', texts.length]]),
    texts,
    heldOut: texts.slice(0, 5),
    secret: new Uint8Array(32),
    states: {
      cut: split.cut,
      read: async (text) => await Promise.resolve(expectDefined(states[texts.indexOf(text)], 'states')),
    },
  };

  /** Trains both rounds; the process ends after each of the given steps of round 1. */
  const train = async (stops: readonly number[]): Promise<string> => {
    const state = temporaryFolder();
    const open = async () => await openServerLayers(terms, { storeRoot: `${folder}/store`, threads: 1, folder: state });
    for (const stop of stops) {
      const server = await open();
      for await (const { step } of server.train(examples, 1, initial)) if (step === stop) break;
      await server.close();
    }
    const server = await open();
    let adapter = initial;
    for (const round of [1, 2]) {
      const running = server.train(examples, round, adapter);
      let next = await running.next();
      while (next.done !== true) next = await running.next();
      ({ adapter } = next.value);
    }
    await server.close();
    return adapterHash(adapter);
  };
  expect(await train([21, 24])).toBe(await train([]));
});
