// Hidden states behind layers that stay as they are: computed once for each text, and kept in memory for every pass over it.

import { expectDefined } from '../../base/expect.ts';
import { groupBy } from '../../base/group-by.ts';
import type { Executor } from '../../engine/executor.ts';
import { RemoteExecutor } from '../../engine/remote/remote-executor.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { gridLength } from '../batching/collate.ts';
import type { CutStates } from './cut-states.ts';
import type { EncodedText } from '../batching/encode.ts';
import { withStates } from './shared-activations.ts';
import { ModelSession } from '../model-session.ts';
import { bytesPerToken, decodeStates, encodeStates, type StateFormat } from './state-bytes.ts';
import { windowsOf } from '../batching/windows.ts';

/** For more than this, all layers are computed each time. */
const mostBytes = 5e8;
const together = 16;

/** Long texts are held in half the memory. */
const formatOf = ({ within, windows }: EncodedText): StateFormat => ((within ?? windows) ? 'fp16' : 'fp32');

/**
 * What a text's states are must not depend on which texts were asked for before it, so that a run that goes on has the same bits: texts
 * of one grid length are computed together, where every row is by itself.
 */
class KeptStates implements CutStates {
  readonly cut: number;
  readonly #front: ModelSession;
  /** Each with those of its part and its length: they are wanted soon after it. */
  readonly #missing = new Map<EncodedText, Set<EncodedText>>();
  readonly #known = new WeakMap<EncodedText, Uint8Array>();

  constructor(front: ModelSession, cut: number, parts: readonly (readonly EncodedText[])[]) {
    this.#front = front;
    this.cut = cut;
    for (const part of parts)
      for (const alike of groupBy(part.flatMap(windowsOf), ({ ids }) => gridLength(ids.length)).values()) {
        const wanted = new Set(alike);
        for (const text of alike) this.#missing.set(text, wanted);
      }
  }

  readonly read = async (text: EncodedText): Promise<Float32Array> => {
    if (!this.#known.has(text)) await this.#compute(text);
    const { hiddenSize } = this.#front.definition.config;
    return decodeStates(expectDefined(this.#known.get(text), 'states'), hiddenSize, formatOf(text));
  };

  async #compute(text: EncodedText): Promise<void> {
    const alike = this.#missing.get(text) ?? new Set();
    alike.delete(text);
    const texts = [text, ...[...alike].slice(0, together - 1)];
    const { layout, config } = this.#front.definition;
    const states = await this.#front.hiddenStates(texts, together, this.cut, new Float32Array(layout.length));
    for (const [index, one] of texts.entries()) {
      alike.delete(one);
      this.#known.set(one, encodeStates(expectDefined(states[index], 'states'), config.hiddenSize, formatOf(one)));
    }
    await this.#forget(texts);
  }

  /** Once nothing is missing, nobody needs the lower layers. */
  async #forget(texts: readonly EncodedText[]): Promise<void> {
    const wereMissing = texts.filter((text) => this.#missing.delete(text));
    if (wereMissing.length > 0 && this.#missing.size === 0) await this.#front.dispose();
  }
}

/**
 * A session for a model whose first `kept` layers stay as they are (0: none), and nothing in front of them is trained.
 * @param parts All that it is going to be asked about, together what is asked for together.
 */
export function openSession(
  definition: ModelDefinition,
  executor: Executor,
  kept: number,
  parts: readonly (readonly EncodedText[])[],
): ModelSession {
  const { hiddenSize } = definition.config;
  const bytes = parts
    .flat()
    .reduce((sum, text) => sum + text.ids.length * bytesPerToken(formatOf(text), hiddenSize), 0);
  if (kept === 0 || bytes > mostBytes) return new ModelSession(definition, executor);
  if (executor instanceof RemoteExecutor) return new ModelSession(definition, executor, { cut: kept, read: null });
  return new ModelSession(definition, executor, new KeptStates(new ModelSession(definition, executor), kept, parts));
}

/** A session's executor as it is lent to those who open a session with the same `kept` layers, on some of the same `parts`. */
export function executorToLend(
  { definition, states }: ModelSession,
  executor: Executor,
  kept: number,
  parts: readonly (readonly EncodedText[])[],
): Executor {
  if (kept === 0) return executor;
  // All texts together may be too many to keep where a borrower's are not: then only those are that are asked for.
  const lent = states?.read ? states : new KeptStates(new ModelSession(definition, executor), kept, []);
  return withStates(executor, lent, parts.flat().flatMap(windowsOf), definition.config.hiddenSize);
}
