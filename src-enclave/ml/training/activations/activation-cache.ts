// Caches the hidden states that the frozen lower layers produce. They are computed once for each text and kept in memory for all epochs.

import { expectDefined } from '../../../common/base/expect.ts';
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

/** The cache's size limit. If the states would need more, nothing is cached and all layers are computed every time. */
const maxCacheBytes = 5e8;
const textsPerBatch = 16;

/** The states of long texts are stored in float16, which halves their memory. */
const formatOf = ({ within, windows }: EncodedText): StateFormat => ((within ?? windows) ? 'fp16' : 'fp32');

/**
 * Computes hidden states on demand and caches them. A text's states must not depend on which texts were requested earlier, so that a
 * resumed run is bit-identical. Only texts of the same padded length are therefore batched together, since their rows do not affect each
 * other.
 */
class CachedStates implements CutStates {
  readonly cut: number;
  readonly #front: ModelSession;
  /**
   * Maps each text that is not cached yet to the uncached texts of the same set (see `openSession`) and padded length. They will be needed
   * soon, so they are computed in the same batch.
   */
  readonly #missing = new Map<EncodedText, Set<EncodedText>>();
  readonly #known = new WeakMap<EncodedText, Uint8Array>();

  constructor(front: ModelSession, cut: number, parts: readonly (readonly EncodedText[])[]) {
    this.#front = front;
    this.cut = cut;
    for (const part of parts)
      for (const alike of Map.groupBy(part.flatMap(windowsOf), ({ ids }) => gridLength(ids.length)).values()) {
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
    const texts = [text, ...[...alike].slice(0, textsPerBatch - 1)];
    const { layout, config } = this.#front.definition;
    const states = await this.#front.hiddenStates(texts, textsPerBatch, this.cut, new Float32Array(layout.length));
    for (const [index, one] of texts.entries()) {
      alike.delete(one);
      this.#known.set(one, encodeStates(expectDefined(states[index], 'states'), config.hiddenSize, formatOf(one)));
    }
    await this.#forget(texts);
  }

  /** Marks texts as cached. Once all are, the session of the lower layers is released. */
  async #forget(texts: readonly EncodedText[]): Promise<void> {
    const wereMissing = texts.filter((text) => this.#missing.delete(text));
    if (wereMissing.length > 0 && this.#missing.size === 0) await this.#front.dispose();
  }
}

/** The cache computes the frozen layers without the adapter's values. P-tuning v2 has prefixes in those layers too, so it cannot use it. */
const canCache = ({ adapterConfig }: ModelDefinition, kept: number): boolean =>
  kept > 0 && adapterConfig.kind !== 'prefix';

/**
 * Opens a session for a model whose first `kept` layers (possibly 0) are frozen, with nothing trainable before them.
 * @param parts All texts that the session will be used on, grouped into sets that are requested together.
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
  if (!canCache(definition, kept) || bytes > maxCacheBytes) return new ModelSession(definition, executor);
  if (executor instanceof RemoteExecutor) return new ModelSession(definition, executor, { cut: kept, read: null });
  return new ModelSession(definition, executor, new CachedStates(new ModelSession(definition, executor), kept, parts));
}

/**
 * Wraps a session's executor so that other processes can use it together with its cached hidden states. They must freeze the same `kept`
 * layers and use a subset of the texts in `parts`.
 */
export function executorToLend(
  { definition, states }: ModelSession,
  executor: Executor,
  kept: number,
  parts: readonly (readonly EncodedText[])[],
): Executor {
  if (!canCache(definition, kept)) return executor;
  // The lender may have too many texts to cache although a borrower does not. In that case, only the requested texts are cached.
  const lent = states?.read ? states : new CachedStates(new ModelSession(definition, executor), kept, []);
  return withStates(executor, lent, parts.flat(), definition.config.hiddenSize);
}
