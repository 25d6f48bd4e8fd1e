// Checks that this computer can do the work, with a minimal test of its CPU, memory, cryptographic primitives and engine. The engine test
// is passed in because the engine is expensive to load and should be loaded only deliberately.

import { describeBytes } from '../../../common/base/disk-space.ts';
import { failedPrimitives, knownAnswers } from '../../../security/channel/self-test.ts';
import { type Check, caution, codeOf, failed, fine, machineMessages, makeCheck, textsOf } from './check.ts';
import { type MemoryFacts, memoryFacts, type ProcessorFacts, processorFacts } from './machine-facts.ts';
import { threadsInMemory } from '../../../ml/engine/engine-threads.ts';

/** Returns the engine's name and whether its results match the reference. */
export type EngineTest = () => Promise<{ readonly name: string; readonly agrees: boolean }>;

const processorTexts = {
  id: 'processor',
  title: 'Processor',
  why: 'The processor determines how long training takes.',
} as const;
const primitivesTexts = {
  id: 'primitives',
  title: 'Cryptography',
  why: 'The encrypted connection to the server depends on these algorithms. A library that computes them incorrectly must not be trusted with patient data.',
} as const;

function processorFinding({ state, cores, model, avx2 }: ProcessorFacts, { totalBytes }: MemoryFacts) {
  const wide = { yes: ', with AVX2', no: ', without AVX2', unknown: '' }[avx2];
  const found = `${model === '' ? 'Unknown processor' : model}: ${cores} ${cores === 1 ? 'core' : 'cores'}${wide}`;
  const threads = threadsInMemory(totalBytes);
  const limit =
    threads < cores
      ? ` The memory limits the default number of threads to ${threads}, and a small model uses fewer.`
      : '';
  if (state === 'ok') return fine(`${found}.${limit}`);
  return caution(
    `${found}. Training works, but slowly.`,
    'Please give this computer at least 2 cores and, if it is a virtual machine, pass AVX2 through to it (CPU type "host").',
  );
}

function memoryFinding({ state, freeBytes, totalBytes }: MemoryFacts) {
  const sizes = { freeBytes: describeBytes(freeBytes), totalBytes: describeBytes(totalBytes) };
  if (state === 'ok') return fine(machineMessages.memory.proved(sizes));
  return caution(
    machineMessages.memory.caution(sizes),
    'Please close programs that use a lot of memory, or add memory to this computer or container. Cloister should have at least 2 GB free.',
  );
}

function primitivesFinding(broken: readonly string[]) {
  if (broken.length === 0)
    return fine(`${knownAnswers.map(({ name }) => name).join(', ')} pass their known-answer tests.`);
  return failed(
    `These algorithms are unavailable or failed their known-answer tests: ${broken.join(', ')}. Cloister will not connect to a server.`,
    `Please reinstall Cloister and Node.js from their official packages. Also check that no system-wide OpenSSL configuration (FIPS mode, OPENSSL_CONF) disables these algorithms: ${broken.join(', ')}.`,
  );
}

async function engineFinding(test: EngineTest) {
  const fix =
    'Please reinstall Cloister, and check whether security software is blocking or changing its native libraries (onnxruntime). On Windows, also check that the Visual C++ runtime is installed.';
  try {
    const { name, agrees } = await test();
    if (agrees) return fine(machineMessages.engine.proved({ engine: name }));
    return failed(`${name} runs, but its results differ from the reference results.`, fix);
  } catch (error) {
    // This covers any reason why the engine cannot run, such as a missing library, a worker that exited or a rejected model.
    return failed(`The compute engine failed to run (${codeOf(error)}).`, fix);
  }
}

type MachineFacts = {
  readonly processor: ProcessorFacts;
  readonly memory: MemoryFacts;
  readonly brokenPrimitives: readonly string[];
};

export async function checkMachine(engine: EngineTest, given?: MachineFacts): Promise<readonly Check[]> {
  const facts = given ?? {
    processor: processorFacts(),
    memory: await memoryFacts(),
    brokenPrimitives: failedPrimitives(),
  };
  return [
    await makeCheck(processorTexts, () => processorFinding(facts.processor, facts.memory)),
    await makeCheck(textsOf('memory'), () => memoryFinding(facts.memory)),
    await makeCheck(primitivesTexts, () => primitivesFinding(facts.brokenPrimitives)),
    await makeCheck(textsOf('engine'), () => engineFinding(engine)),
  ];
}
