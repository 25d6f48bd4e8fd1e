// Our own representation of model configurations. Each family's file parses config.json (from transformers 4 or 5) or GGUF metadata into
// one of four architectures. Differences between families of one architecture are expressed as data, so the forward passes need no list of
// families.

/** Maps the command line's short names for the query, key, value and output projections to module names. */
type AttentionModules = Readonly<Record<'q' | 'k' | 'v' | 'o', string>>;

type SharedConfig = {
  /** The `model_type` in config.json, e.g. `llama`, `qwen2` or `roberta`. */
  readonly modelType: string;
  readonly vocabSize: number;
  readonly hiddenSize: number;
  readonly layers: number;
  readonly heads: number;
  readonly keyValueHeads: number;
  readonly headDim: number;
  readonly intermediateSize: number;
  /** The maximum number of tokens in a text, including any prefix. */
  readonly maxPositions: number;
  readonly hiddenDropout: number;
  readonly padTokenId: number | null;
  readonly eosTokenIds: readonly number[];
  /** The prefix that a checkpoint of the bare model omits from its weight names, e.g. `bert.` or `model.`. */
  readonly weightPrefix: string;
  /** The name of the token embedding table, [vocabulary, hidden]. */
  readonly embeddingName: string;
  readonly attentionModules: AttentionModules;
};

/** The names of an encoder's modules. Per-layer names are appended to `layer` and the layer's number. */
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
  /** The masked-language-model head: a linear layer, its norm, and the vocabulary bias. */
  readonly transform: string;
  readonly transformNorm: string;
  readonly vocabularyBias: string;
  /** The pooler, which reads the first token for classification. Null if the family has none. */
  readonly pooler: string | null;
};

/**
 * Describes an encoder family's classifier if it does not use BERT's pooler. It takes one hidden vector per text and applies a dense layer,
 * an activation and sometimes a norm before the output layer. Module names are those of transformers' ForSequenceClassification.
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
  /** The number of segment types, or 0 if the family has no segment embeddings. */
  readonly typeVocabSize: number;
  /** Null if the classifier uses the pooler. */
  readonly classifier: OwnClassifier | null;
};

/** Relative position encoding in attention, used in addition to or instead of absolute position embeddings. */
export type RelativePositions =
  /** One bias per head for each distance bucket (MPNet). The table is [buckets, heads]. */
  | { readonly kind: 'bias'; readonly table: string; readonly buckets: number }
  /** One vector per distance, which is multiplied with queries and keys (DeBERTa). The table is [2·span, hidden]. */
  | {
      readonly kind: 'disentangled';
      readonly table: string;
      readonly norm: string | null;
      /** Distances up to half this number have their own rows, and larger ones share rows. Null if every distance has its own. */
      readonly buckets: number | null;
      readonly span: number;
      readonly farthest: number;
      readonly comparesQueries: boolean;
      readonly comparesKeys: boolean;
    };

/** BERT and its descendants, which are post-norm encoders. */
export type BertConfig = SharedConfig &
  EncoderTraits & {
    readonly architecture: 'encoder';
    readonly names: EncoderNames;
    /** The index of the first token's row in the position embedding table. Null if there is no such table. */
    readonly positionOffset: number | null;
    readonly relativePositions: RelativePositions | null;
    readonly layerNormEpsilon: number;
    readonly activation: 'gelu' | 'gelu_tanh';
    readonly attentionDropout: number;
  };

/** ModernBERT: a pre-norm encoder with rotary positions and local attention in most layers. */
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
    /** Whether each layer uses local attention. */
    readonly isLocal: readonly boolean[];
    /** The number of tokens on each side that a token attends to in a local layer. */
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
  /** Each frequency is divided by its own factor, and `amplitude` multiplies the cosines and sines (LongRoPE). */
  | { readonly kind: 'factors'; readonly factors: readonly number[]; readonly amplitude?: number };

/** Layers with sliding-window attention: a token attends to the last `window` tokens, including itself. RoPE scaling is not applied. */
type SlidingLayers = { readonly isSliding: readonly boolean[]; readonly window: number; readonly ropeTheta: number };

/** Llama and its descendants: pre-norm, rotary positions, grouped-query attention and SwiGLU. */
export type LlamaConfig = SharedConfig & {
  readonly architecture: 'rotary';
  readonly rmsNormEpsilon: number;
  readonly ropeTheta: number;
  readonly ropeScaling: RopeScaling | null;
  /** The number of leading dimensions of each head that are rotated. */
  readonly rotaryDim: number;
  /** True if the two values of a rotated pair are adjacent, rather than half a head apart. */
  readonly isRotaryInterleaved: boolean;
  /** True if each head's queries and keys are normalised before rotation. */
  readonly hasHeadNorms: boolean;
  readonly hasQueryKeyValueBias: boolean;
  readonly hasAttentionOutputBias: boolean;
  readonly hasMlpBias: boolean;
  /** `gate_up_proj` instead of `gate_proj` and `up_proj`. */
  readonly isGateUpFused: boolean;
  /** `qkv_proj` instead of `q_proj`, `k_proj` and `v_proj`. */
  readonly isQueryKeyValueFused: boolean;
  readonly isTied: boolean;
  /** The activation of the MLP's gate. */
  readonly activation: 'silu' | 'gelu_tanh';
  /** The factor applied to the dot products of queries and keys. */
  readonly attentionScale: number;
  /** The factor applied to the token embeddings. */
  readonly embeddingScale: number;
  /** The constant added to the weights of every norm. */
  readonly normOffset: 0 | 1;
  /** The names of a layer's later norms. Some families normalise the outputs of attention and the MLP before adding them. */
  readonly norms: { readonly attentionOutput?: string; readonly mlpInput: string; readonly mlpOutput?: string };
  /** The factors on the first layer's input (with a prompt's virtual tokens), on each addition to the residual stream, and on the logits. */
  readonly multipliers?: Readonly<Record<'input' | 'residual' | 'logits', number>>;
  /** Whether each layer uses rotary positions. By default, all do. */
  readonly isRotated?: readonly boolean[];
  readonly sliding: SlidingLayers | null;
};

/** GPT-2: pre-norm, learned positions, and one fused linear layer for queries, keys and values. */
export type Gpt2Config = SharedConfig & {
  readonly architecture: 'gpt2';
  readonly layerNormEpsilon: number;
  readonly activation: 'gelu' | 'gelu_tanh';
};

export type ModelConfig = BertConfig | ModernBertConfig | LlamaConfig | Gpt2Config;

/** Returns whether the model is a bidirectional encoder, which cannot generate text. */
export function isEncoder(config: ModelConfig): config is BertConfig | ModernBertConfig {
  return config.architecture === 'encoder' || config.architecture === 'modernbert';
}
