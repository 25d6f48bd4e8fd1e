// Determines which disclosures (common/schemas/study/disclosures.ts) a frame contains. Every field of every message is declared here, so a new
// message or field does not compile until somebody has decided what it discloses. The check parses the frames themselves instead of
// trusting the code that sends them.

import type { CountTopic } from '../../common/schemas/study/count-terms.ts';
import type { Disclosure, DisclosureKind } from '../../common/schemas/study/disclosures.ts';
import { countFrameBody, countMessageSchema, type CountMessage } from '../../common/wire/count-messages.ts';
import { federationMessageSchema, messageIn, type FederationMessage } from '../../common/wire/federation-messages.ts';
import { keyMessageIn } from '../../common/wire/key-messages.ts';
import { isAboutWords } from '../../common/wire/linear-sums.ts';
import { noStatesKey, splitMessageSchema, type CutText, type SplitMessage } from '../../common/wire/split-messages.ts';
import { readFrameHeader } from '../../common/wire/tensor-frame.ts';
import { openRecords } from '../../security/storage/sealed-records.ts';
import { partAboutSchema } from '../../ml/training/activations/cut-parts.ts';

export type Content = Pick<Disclosure, 'kind' | 'protection'> & { readonly topic?: CountTopic };

/** A message from the server that asks the hospital to compute something from its rows. */
export type Question = Extract<FederationMessage, { kind: 'announce' | 'step' | 'linear-question' }>;

type FrameContext = {
  readonly isSplit: boolean;
  readonly isSecure: boolean;
  readonly hasNoise: boolean;
  /** The server's last question on this connection. It determines what the masked integers of secure aggregation represent. */
  readonly question: Question | null;
};

export const clear = (kind: DisclosureKind): Content => ({ kind, protection: 'clear' });
const summed = (kind: DisclosureKind): Content => ({ kind, protection: 'secure-sum' });

/** Control data (names, hashes, keys and round numbers), which reveals nothing about patients. */
const control = clear('presence');

/** Returns what the response to a question would disclose. */
export function contentAskedFor(question: Question, { isSecure }: Pick<FrameContext, 'isSecure'>): Content {
  if (question.kind === 'announce') return isSecure ? summed('adapter') : clear('adapter');
  if (question.kind === 'linear-question') {
    const { query } = question;
    if (query.kind === 'validation') return summed('validation-sums');
    return summed(query.kind === 'histogram' ? 'score-histograms' : isAboutWords(query) ? 'word-sums' : 'linear-sums');
  }
  const kind = question.sum?.isCount ? 'label-counts' : question.isHeadOnly ? 'head-gradient' : 'gradient';
  return question.sum ? summed(kind) : clear(kind);
}

/** What a field discloses. Null means that the field must not be sent. */
type Field<Message> = Content | ((message: Message, context: FrameContext) => Content | null);
type Fields<Message> = { readonly [Key in Exclude<keyof Message, 'kind'>]-?: Field<Message> } & {
  readonly tensors?: Field<Message>;
};
type Declarations<Message extends { readonly kind: string }> = {
  readonly [Kind in Message['kind']]: Fields<Extract<Message, { kind: Kind }>> | 'from the server';
};

/**
 * Declares a field that responds to the last question, which must be of the given kind. The field has the given protection, whatever the
 * server asked for.
 */
const answerTo =
  (kind: Question['kind'], protection: Content['protection']) =>
  (_: unknown, context: FrameContext): Content | null =>
    context.question?.kind === kind ? { ...contentAskedFor(context.question, context), protection } : null;

const sender = { participant: control, planHash: control };
const plainGradient = answerTo('step', 'clear');

const federation: Declarations<FederationMessage> = {
  join: {
    ...sender,
    rows: clear('row-count'),
    labels: clear('label-counts'),
    // The `member` and `linear` fields each hold an encrypted row count. It is always 0 in `linear`, and 0 in `member` with differential
    // privacy, so in those cases the field reveals nothing about patients.
    member: (_, { hasNoise }) => (hasNoise ? control : { kind: 'row-count', protection: 'sealed' }),
    linear: control,
  },
  contribute: {
    ...sender,
    round: control,
    examples: clear('row-count'),
    loss: ({ loss }) => (loss === 0 ? control : clear('training-loss')),
    labels: clear('label-counts'),
    tensors: clear('adapter'),
  },
  trained: { ...sender, round: control },
  'sum-answer': { ...sender, round: control, attempt: control, answer: control, tensors: summed('adapter') },
  gradient: {
    ...sender,
    round: control,
    step: control,
    isQuantised: control,
    examples: plainGradient,
    loss: plainGradient,
    tensors: plainGradient,
  },
  'masked-gradient': { ...sender, sum: control, tensors: answerTo('step', 'secure-sum') },
  'linear-answer': { ...sender, sum: control, tensors: answerTo('linear-question', 'secure-sum') },
  leave: sender,
  farewell: sender,
  'own-key': { connection: control, own: control },
  'secret-boxes': { boxes: control },
  'member-keys': 'from the server',
  'linear-question': 'from the server',
  announce: 'from the server',
  'sum-question': 'from the server',
  step: 'from the server',
  counted: 'from the server',
  publish: 'from the server',
  refuse: 'from the server',
  finished: 'from the server',
  notice: 'from the server',
  left: 'from the server',
  'too-few': 'from the server',
};

const question = clear('question-states');
/** An offer of hidden states that has no key only tells the server to delete the earlier ones, so it reveals nothing about patients. */
const offered = ({ key }: { readonly key: string }): Content =>
  key === noStatesKey ? control : clear('hidden-states');

const split: Declarations<SplitMessage> = {
  offer: { planHash: control, key: offered, parts: offered },
  withdraw: {},
  'want-delta': { index: control },
  predict: {
    texts: ({ texts }) => (texts.some(({ words }) => words) ? clear('question-words') : question),
    tensors: question,
  },
  write: {
    prompts: question,
    promptTokens: question,
    maxNewTokens: control,
    batch: control,
    stopIds: control,
    sampling: control,
    seed: control,
    tensors: question,
  },
  'go-on': { tensors: question },
  want: 'from the server',
  withdrawn: 'from the server',
  step: 'from the server',
  failed: 'from the server',
  result: 'from the server',
  delta: 'from the server',
  busy: 'from the server',
  predicted: 'from the server',
  next: 'from the server',
};

export function countContent(topic: CountTopic, isNamed: boolean): Content {
  if (isNamed) return { ...clear(topic === 'feasibility' ? 'feasibility-counts' : 'own-test-counts'), topic };
  return { ...summed(topic === 'feasibility' ? 'feasibility-counts' : 'test-counts'), topic };
}

const counts: Declarations<CountMessage> = {
  offer: { topic: control, gives: control },
  answer: { topic: control, attempt: control, answer: control, tensors: ({ topic }) => countContent(topic, false) },
  own: { topic: control, tensors: ({ topic }) => countContent(topic, true) },
  'model-wanted': {},
  leave: {},
  question: 'from the server',
  state: 'from the server',
  model: 'from the server',
};

type Protocol<Message> = { readonly safeParse: (message: unknown) => { readonly data?: Message } };
type Declared<Message> = {
  readonly message: Message;
  readonly hasTensors: boolean;
  readonly contents: readonly Content[];
};

function declaredIn<Message extends { readonly kind: string }>(
  declarations: Declarations<Message>,
  schema: Protocol<Message>,
  frame: Uint8Array,
  context: FrameContext,
): Declared<Message> | null {
  const header = readFrameHeader(frame);
  const message = schema.safeParse(header?.message).data;
  if (header === null || message === undefined) return null;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- The message's kind selects the fields of its own type.
  const fields = (declarations as Record<string, Record<string, Field<Message>> | string>)[message.kind];
  if (typeof fields !== 'object') return null;
  const names = [...Object.keys(message).filter((name) => name !== 'kind'), ...(header.hasTensors ? ['tensors'] : [])];
  const contents = names.map((name) => {
    const field = fields[name];
    return (typeof field === 'function' ? field(message, context) : field) ?? null;
  });
  return contents.every((content) => content !== null) ? { ...header, message, contents } : null;
}

const states = clear('hidden-states');
const textFields: Readonly<Record<keyof CutText, Content>> = {
  tokens: states,
  label: states,
  answer: states,
  spans: states,
  corruptions: states,
  labels: states,
  tags: states,
  windows: states,
  person: states,
  fold: states,
  words: clear('text-words'),
};

/** The kind of question that a frame responds to or declines, and the attempt of a round's secure aggregation that it belongs to. */
export type Reply = { readonly kind: Question['kind']; readonly attempt?: number };

export type OutgoingFrame = {
  readonly contents: readonly Content[];
  readonly reply?: Reply | null;
  /** The key in an offer of hidden states. */
  readonly offeredKey?: Uint8Array;
};

/** Reads an encrypted part of hidden states. Returns null if the offered key does not open it or any of it is not declared. */
export async function readOutgoingPart(part: Uint8Array, key: Uint8Array | null): Promise<OutgoingFrame | null> {
  const opened = key && (await openRecords(part, key).catch(() => null));
  const texts = partAboutSchema.safeParse(opened?.about).data?.texts;
  if (texts === undefined) return null;
  const sent = Object.entries(textFields).filter(([name]) => texts.some((text) => name in text));
  return { contents: [states, ...sent.map(([, content]) => content)] };
}

/** Returns null if the message does not respond to a question. */
function replyIn({ message, hasTensors }: Declared<FederationMessage>): Reply | null {
  if (message.kind === 'sum-answer' && hasTensors) return { kind: 'announce', attempt: message.attempt };
  if (message.kind === 'contribute') return { kind: 'announce' };
  if (message.kind === 'linear-answer') return { kind: 'linear-question' };
  return message.kind === 'gradient' || message.kind === 'masked-gradient' ? { kind: 'step' } : null;
}

/** Reads a frame that the hospital is about to send. Returns null if any of it is not declared. */
export function readOutgoingFrame(frame: Uint8Array, context: FrameContext): OutgoingFrame | null {
  const ofCounts = countFrameBody(frame);
  if (ofCounts !== null) return declaredIn(counts, countMessageSchema, ofCounts, context);
  if (context.isSplit && keyMessageIn(frame) === null) {
    const read = declaredIn(split, splitMessageSchema, frame, context);
    return read?.message.kind === 'offer' ? { ...read, offeredKey: Buffer.from(read.message.key, 'base64') } : read;
  }
  const read = declaredIn(federation, federationMessageSchema, frame, context);
  return read && { ...read, reply: replyIn(read) };
}

/** Returns the question in a frame from the server, or null if the frame holds something else. */
export function questionIn(frame: Uint8Array): Question | null {
  const message = messageIn(frame);
  return message?.kind === 'announce' || message?.kind === 'step' || message?.kind === 'linear-question'
    ? message
    : null;
}
