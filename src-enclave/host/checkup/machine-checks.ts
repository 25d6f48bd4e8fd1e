// Checks that this computer can do the work, with a minimal test of its CPU, memory, cryptographic primitives and engine. The engine test
// is passed in because the engine is expensive to load and should be loaded only deliberately.

import { describeBytes } from '../../base/disk-space.ts';
import { failedPrimitives, knownAnswers } from '../../channel/self-test.ts';
import { type Check, caution, codeOf, failed, fine, machineWords, makeCheck, textsOf } from './check.ts';
import { type MemoryFacts, memoryFacts, type ProcessorFacts, processorFacts } from './machine-facts.ts';

/** Returns the engine's name and whether its results match the reference. */
export type EngineTest = () => Promise<{ readonly name: string; readonly agrees: boolean }>;

const processorTexts = { id: 'processor', title: 'Processor', why: 'It decides how long a round takes.' } as const;
const primitivesTexts = {
  id: 'primitives',
  title: 'Cryptography',
  why: 'The channel rests on these. A library that computes something else must not be trusted with a record.',
} as const;

function processorFinding({ state, cores, model, avx2 }: ProcessorFacts) {
  const wide = { yes: ', with AVX2', no: ', without AVX2', unknown: '' }[avx2];
  const found = `${model === '' ? 'A processor whose name the system does not say' : model}: ${cores} ${cores === 1 ? 'core' : 'cores'}${wide}`;
  if (state === 'ok') return fine(`${found}.`);
  return caution(
    `${found}. Training works, but slowly.`,
    'Please give this computer at least 2 cores and, if it is a virtual machine, pass AVX2 through to it (CPU type "host").',
  );
}

function memoryFinding({ state, freeBytes, totalBytes }: MemoryFacts) {
  const sizes = { freeBytes: describeBytes(freeBytes), totalBytes: describeBytes(totalBytes) };
  if (state === 'ok') return fine(machineWords.memory.proved(sizes));
  return caution(
    machineWords.memory.caution(sizes),
    'Please close programs on this computer that use much memory, or fit more: Cloister should have at least 2 GB free.',
  );
}

function primitivesFinding(broken: readonly string[]) {
  if (broken.length === 0)
    return fine(`${knownAnswers.map(({ name }) => name).join(', ')} give the answers of their standards.`);
  return failed(
    `${broken.join(', ')}: not the answer of the standard, or none. Cloister will not connect.`,
    `Please install Cloister and Node.js again from their makers' packages. A system-wide OpenSSL configuration (FIPS mode, OPENSSL_CONF) may also switch algorithms off; these are missing: ${broken.join(', ')}.`,
  );
}

async function engineFinding(test: EngineTest) {
  const fix =
    'Please install Cloister again, and check whether a security program holds back or changes its native files (onnxruntime); on Windows, whether the Visual C++ runtime is installed.';
  try {
    const { name, agrees } = await test();
    if (agrees) return fine(machineWords.engine.proved({ engine: name }));
    return failed(`${name} runs, and its results differ from the reference.`, fix);
  } catch (error) {
    // This covers any reason why the engine cannot run, such as a missing library, a worker that exited or a rejected model.
    return failed(`The engine does not run (${codeOf(error)}).`, fix);
  }
}

export async function checkMachine(
  engine: EngineTest,
  facts = { processor: processorFacts(), memory: memoryFacts(), brokenPrimitives: failedPrimitives() },
): Promise<readonly Check[]> {
  return [
    await makeCheck(processorTexts, () => processorFinding(facts.processor)),
    await makeCheck(textsOf('memory'), () => memoryFinding(facts.memory)),
    await makeCheck(primitivesTexts, () => primitivesFinding(facts.brokenPrimitives)),
    await makeCheck(textsOf('engine'), () => engineFinding(engine)),
  ];
}
