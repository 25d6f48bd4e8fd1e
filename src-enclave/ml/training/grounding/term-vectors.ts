// Represents words and short phrases by the built-in encoder's vectors, to tell clinical terms from other words and to find synonyms.

import { expectDefined } from '../../../common/base/expect.ts';
import { sharedWhileBusy } from '../../../common/base/shared-while-busy.ts';
import { dot, meanOf } from '../../../common/base/sums.ts';
import { generalModel } from '../../../common/options/built-in-models.ts';
import { WasmExecutor } from '../../engine/wasm/wasm-executor.ts';
import { embeddedModels } from '../../model/built-in.ts';
import { openCheckpoint } from '../../model/checkpoint.ts';
import { ModelDefinition } from '../../model/model-definition.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { ModelSession } from '../model-session.ts';

type Term = {
  /** It has unit length. */
  readonly vector: readonly number[];
  /** True for a disease, a symptom, a body part or a treatment. */
  readonly isClinical: boolean;
};

/** Examples of clinical words, and of other words in notes. */
const examples = [
  `pneumonia fracture diabetes tumour infection pain nausea rash swelling bleeding seizure anaemia arthritis depression asthma stenosis
    lesion biopsy appendectomy antibiotics insulin smoking kidney lung abdomen`,
  `the with patient history presents reports states today recent significant noted following previous normal negative office visit year
    approximately including evaluation otherwise unremarkable discussed`,
].map((words) => words.split(/\s+/));
/** How much more similar a clinical word is to the first examples than to the others. */
const minClinicalLead = 0.03;
/** The encoder knows little about a long word that its vocabulary must cut into pieces. In a note, such a word is usually a technical term. */
const minTechnical = { letters: 8, pieces: 3 };
const maxTermTokens = 32;

class TermEncoder {
  readonly #checkpoint = openCheckpoint(embeddedModels()[generalModel]);
  readonly #executor = new WasmExecutor(weightSource(this.#checkpoint.weights), { threads: 1 });
  readonly #session = new ModelSession(
    new ModelDefinition(
      this.#checkpoint.config,
      { kind: 'head' },
      { kind: 'classification', pooling: 'mean', classes: 1, module: 'classifier', dropout: 0 },
    ),
    this.#executor,
  );
  /** The vectors of the examples, once they are needed. */
  readonly #groups: (readonly Term['vector'][])[] = [];

  #idsOf(text: string): readonly number[] {
    return this.#checkpoint.tokenizer().encode(text, { addSpecialTokens: true, maxTokens: maxTermTokens }).ids;
  }

  async #vectors(texts: readonly string[]): Promise<readonly (readonly number[])[]> {
    const encoded = texts
      .map((text) => this.#idsOf(text))
      .map((ids) => ({ ids, typeIds: ids.map(() => 0), target: classTarget(0) }));
    const vectors = await this.#session.vectors(encoded, new Float32Array(this.#session.definition.layout.length));
    return vectors.map((vector) => {
      const norm = Math.hypot(...vector);
      return Array.from(vector, (value) => value / norm);
    });
  }

  async terms(texts: readonly string[]): Promise<ReadonlyMap<string, Term>> {
    if (this.#groups.length === 0) for (const words of examples) this.#groups.push(await this.#vectors(words));
    const vectors = await this.#vectors(texts);
    const specialTokens = this.#idsOf('').length;
    return new Map(
      texts.map((text, at) => {
        const vector = expectDefined(vectors[at], 'vector');
        const [clinical = 0, other = 0] = this.#groups.map((group) => meanOf(group.map((one) => dot(one, vector))));
        const pieces = this.#idsOf(text).length - specialTokens;
        const isTechnical = text.length >= minTechnical.letters && pieces >= minTechnical.pieces;
        return [text, { vector, isClinical: isTechnical || clinical - other > minClinicalLead }];
      }),
    );
  }

  async close(): Promise<void> {
    await this.#executor.dispose();
    this.#checkpoint.close();
  }
}

const withEncoder = sharedWhileBusy(
  () => new TermEncoder(),
  async (encoder) => await encoder.close(),
);

/** @throws Failure model-missing, model-corrupt. */
export async function termsOf(texts: readonly string[]): Promise<ReadonlyMap<string, Term>> {
  return texts.length === 0
    ? new Map()
    : await withEncoder(async (encoder) => await encoder.terms([...new Set(texts)]));
}
