// Computes the hidden states of all texts at the cut once, for reuse in every epoch. They are stored encrypted in the run's folder, under
// keys that exist only in memory, so they are computed again after a restart.

import { randomBytes } from 'node:crypto';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { HiddenStates, CutExamples, Offer } from '../../../federation/server/hidden-states.ts';
import { nameOfSealed, sealRecords } from '../../../security/storage/sealed-records.ts';
import { bytesOfStates, numberPeople, partsOf, type CutOptions } from '../../../ml/training/activations/cut-parts.ts';
import { computePart } from '../../../ml/training/activations/front-model.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { RunContext } from '../run-context.ts';

type Sent = { readonly offer: Offer; readonly bytes: number; readonly examples: number };

/**
 * @param hospitals The training texts of each hospital, by hospital name.
 * @param heldOutOf Returns the validation texts of the hospital with this index.
 */
export async function* computeStates(
  context: Pick<RunContext, 'prepared' | 'signal' | 'progress'>,
  cache: HiddenStates,
  split: Omit<CutOptions, 'batchSize'>,
  batchSize: number,
  hospitals: ReadonlyMap<string, readonly EncodedText[]>,
  heldOutOf: (place: number) => readonly EncodedText[] = () => [],
): AsyncGenerator<RunEvent, CutExamples & { readonly sent: ReadonlyMap<string, Sent> }, void> {
  const { prepared, signal } = context;
  const { session, initial } = prepared;
  const width = session.definition.config.hiddenSize;
  const bytesOf = (texts: readonly EncodedText[]): number => bytesOfStates(texts, width, split.format);
  const totalBytes = bytesOf([...hospitals.values()].flatMap((texts, place) => [...texts, ...heldOutOf(place)]));
  const sent = new Map<string, Sent>();
  let doneBytes = 0;
  for (const [place, [hospital, texts]] of [...hospitals].entries()) {
    yield* context.progress({ kind: 'states', hospital, doneBytes, totalBytes });
    const key = randomBytes(32);
    const parts: string[] = [];
    const options = { ...split, batchSize, people: (prepared.plan.privacy ?? split.linear) && numberPeople(texts) };
    let bytes = 0;
    await cache.missing(hospital, { key, parts });
    for (const { texts: part, isHeldOut } of partsOf(
      { trained: texts, heldOut: heldOutOf(place) },
      width,
      split.format,
    )) {
      const { about, records } = await computePart(session, part, initial, { ...options, isHeldOut }, signal);
      const sealed = sealRecords(key, about, records);
      parts.push(nameOfSealed(key, sealed));
      await cache.keep(hospital, { key, parts }, sealed);
      bytes += sealed.length;
      doneBytes += bytesOf(part);
      yield* context.progress({ kind: 'states', hospital, doneBytes, totalBytes });
    }
    sent.set(hospital, { offer: { key, parts }, bytes, examples: texts.length });
  }
  const offers = new Map([...sent].map(([hospital, { offer }]) => [hospital, offer]));
  return { sent, ...(await cache.examples(offers, split.cut)) };
}
