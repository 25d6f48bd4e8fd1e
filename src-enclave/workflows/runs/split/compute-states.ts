// Computes the hidden states of all texts at the cut once, for reuse in every epoch. They are stored encrypted in the run's folder, under
// keys that exist only in memory, so they are computed again after a restart.

import { randomBytes } from 'node:crypto';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { HiddenStates, CutExamples } from '../../../federation/server/hidden-states.ts';
import { nameOfSealed, sealRecords } from '../../../security/storage/sealed-records.ts';
import { bytesOfStates, numberPeople, partsOf, type CutOptions } from '../../../ml/training/activations/cut-parts.ts';
import { computePart } from '../../../ml/training/activations/front-model.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { RunContext } from '../run-context.ts';

/** @param name The name under which the states are cached and their progress is reported. */
export async function* computeStates(
  context: Pick<RunContext, 'prepared' | 'signal' | 'progress'>,
  cache: HiddenStates,
  options: CutOptions,
  name: string,
  texts: readonly EncodedText[],
): AsyncGenerator<RunEvent, CutExamples, void> {
  const { prepared, signal } = context;
  const { session, initial } = prepared;
  const width = session.definition.config.hiddenSize;
  const totalBytes = bytesOfStates(texts, width, options.format);
  let doneBytes = 0;
  yield* context.progress({ kind: 'states', hospital: name, doneBytes, totalBytes });
  const key = randomBytes(32);
  const parts: string[] = [];
  const people = prepared.plan.privacy && numberPeople(texts);
  await cache.missing(name, { key, parts });
  for (const { texts: part } of partsOf({ trained: texts, heldOut: [] }, width, options.format)) {
    const { about, records } = await computePart(session, part, initial, { ...options, people }, signal);
    const sealed = sealRecords(key, about, records);
    parts.push(nameOfSealed(key, sealed));
    await cache.keep(name, { key, parts }, sealed);
    doneBytes += bytesOfStates(part, width, options.format);
    yield* context.progress({ kind: 'states', hospital: name, doneBytes, totalBytes });
  }
  return await cache.examples(new Map([[name, { key, parts }]]), options.cut);
}
