// The model configurations the families understand, in one spelling of our own. A family's file reads config.json (of
// transformers 4 or 5) or GGUF metadata into one of four architectures; what tells families of one architecture apart
// is data here, so that the forward passes need no list of families.

/** A linear's short name on the command line: query, key, value, output. */
type AttentionModules = Readonly<Record<'q' | 'k' | 'v' | 'o', string>>;

type SharedConfig = {
  /** As config.json has it: `llama`, `qwen2`, `roberta`. */
  readonly modelType: string;
  readonly vocabSize: number;
  readonly hiddenSize: number;
  readonly layers: number;
  readonly heads: number;
  readonly keyValueHeads: number;
  readonly headDim: number;
  readonly intermediateSize: number;
  /** Most tokens of a text, a prefix included. */
  readonly maxPositions: number;
  readonly hiddenDropout: number;
  readonly padTokenId: number | null;
  readonly eosTokenIds: readonly number[];
  /** What a checkpoint of the bare model leaves out of the names of its weights: `bert.`, `model.`. */
  readonly weightPrefix: string;
  /** Name of the table of token embeddings, [vocabulary, hidden]. */
  readonly embeddingName: string;
  readonly attentionModules: AttentionModules;
};

/** Names of an encoder's modules: those of a layer follow `layer` and its number. */
export type EncoderNames = {
  readonly layer: string;
  readonly query: string;
  readonly key: string;
  readonly value: string;
  readonly attentionOutput: string;
  readonly attentionNorm: string;
  readonly widen: string;
  readonly narrow: string;
  readonly outputNorm: string;
  /** The masked-language head: a linear, its norm, and the bias of the vocabulary. */
  readonly transform: string;
  readonly transformNorm: string;
  readonly vocabularyBias: string;
  /** Reads the first token for classification; null where the family has none. */
  readonly pooler: string | null;
};

/**
 * What the classifier of an encoder's family has before its last linear, where that is not BERT's pooler: one hidden row a text, a
 * linear, an activation and sometimes a norm. Module names are those of transformers' ForSequenceClassification.
 */
export type OwnClassifier = {
  readonly reads: 'first' | 'mean';
  readonly dense: string;
  readonly hasDenseBias: boolean;
  readonly activation: 'tanh' | 'relu' | 'gelu' | 'gelu_tanh';
  readonly norm: { readonly module: string; readonly hasBias: boolean; readonly epsilon: number } | null;
  readonly output: string;
};

type EncoderTraits = {
  /** 0 for a family without segments. */
  readonly typeVocabSize: number;
  /** Null where the classifier reads the pooler. */
  readonly classifier: OwnClassifier | null;
};

/** How far two tokens are apart, as attention sees it beside or in place of the table of positions. */
export type RelativePositions =
  /** A number a head for each distance (MPNet): the table is [buckets, heads]. */
  | { readonly kind: 'bias'; readonly table: string; readonly buckets: number }
  /** A vector for each distance, compared with queries and with keys (DeBERTa): the table is [2·span, hidden]. */
  | {
      readonly kind: 'disentangled';
      readonly table: string;
      readonly norm: string | null;
      /** Distances of up to half of it have a row each, farther ones share one; null where all have their own. */
      readonly buckets: number | null;
      readonly span: number;
      readonly farthest: number;
      readonly comparesQueries: boolean;
      readonly comparesKeys: boolean;
    };

/** BERT and what came of it: post-norm. */
export type BertConfig = SharedConfig &
  EncoderTraits & {
    readonly architecture: 'encoder';
    readonly names: EncoderNames;
    /** Rows of the position table before that of the first token; null without such a table. */
    readonly positionOffset: number | null;
    readonly relativePositions: RelativePositions | null;
    readonly layerNormEpsilon: number;
    readonly activation: 'gelu' | 'gelu_tanh';
    readonly attentionDropout: number;
  };

/** ModernBERT: an encoder with norms before each part, rotary positions, and most layers seeing near tokens only. */
export type ModernBertConfig = SharedConfig &
  EncoderTraits & {
    readonly architecture: 'modernbert';
    readonly layerNormEpsilon: number;
    readonly activation: 'gelu' | 'gelu_tanh';
    readonly hasNormBias: boolean;
    readonly hasAttentionBias: boolean;
    readonly hasMlpBias: boolean;
    readonly hasHeadBias: boolean;
    readonly hasDecoderBias: boolean;
    /** By layer. */
    readonly isLocal: readonly boolean[];
    /** How far a token sees in a local layer, to each side. */
    readonly reach: number;
    readonly ropeTheta: { readonly local: number; readonly global: number };
  };

export type RopeScaling =
  | {
      readonly kind: 'llama3';
      readonly factor: number;
      readonly lowFrequencyFactor: number;
      readonly highFrequencyFactor: number;
      readonly originalMaxPositions: number;
    }
  /** Every frequency is divided by a factor of its own; `amplitude` multiplies cosines and sines (LongRoPE). */
  | { readonly kind: 'factors'; readonly factors: readonly number[]; readonly amplitude?: number };

/** Layers in which a token sees the last `window` tokens only, itself among them. Their positions are not scaled. */
type SlidingLayers = { readonly isSliding: readonly boolean[]; readonly window: number; readonly ropeTheta: number };

/** Llama and what came of it: pre-norm, rotary positions, grouped queries, SwiGLU. */
export type LlamaConfig = SharedConfig & {
  readonly architecture: 'rotary';
  readonly rmsNormEpsilon: number;
  readonly ropeTheta: number;
  readonly ropeScaling: RopeScaling | null;
  /** How many values of a head are rotated, from the first on. */
  readonly rotaryDim: number;
  /** Pairs that are rotated together lie side by side, not half a head apart. */
  readonly isRotaryInterleaved: boolean;
  /** Queries and keys of each head are normed before they are rotated. */
  readonly hasHeadNorms: boolean;
  readonly hasQueryKeyValueBias: boolean;
  readonly hasAttentionOutputBias: boolean;
  readonly hasMlpBias: boolean;
  /** `gate_up_proj` instead of `gate_proj` and `up_proj`. */
  readonly isGateUpFused: boolean;
  /** `qkv_proj` instead of `q_proj`, `k_proj` and `v_proj`. */
  readonly isQueryKeyValueFused: boolean;
  readonly isTied: boolean;
  /** Of the gate. */
  readonly activation: 'silu' | 'gelu_tanh';
  /** Multiplies the products of queries and keys. */
  readonly attentionScale: number;
  /** Multiplies the embeddings of tokens. */
  readonly embeddingScale: number;
  /** Added to the weights of every norm. */
  readonly normOffset: 0 | 1;
  /** What attention and MLP give is normed too, before it is added. */
  readonly hasOutputNorms: boolean;
  readonly sliding: SlidingLayers | null;
};

/** GPT-2: pre-norm, learned positions, one linear for queries, keys and values. */
export type Gpt2Config = SharedConfig & {
  readonly architecture: 'gpt2';
  readonly layerNormEpsilon: number;
  readonly activation: 'gelu' | 'gelu_tanh';
};

export type ModelConfig = BertConfig | ModernBertConfig | LlamaConfig | Gpt2Config;

/** Encoders read a text from both sides and write none. */
export function isEncoder(config: ModelConfig): config is BertConfig | ModernBertConfig {
  return config.architecture === 'encoder' || config.architecture === 'modernbert';
}
