// The English text of the run report. Its type defines what the German version must provide.

import { formatIn } from '../../protocol/words/number-format.ts';
import { wordsFor } from '../../protocol/words/sentence.ts';
import { attackAccuracyPercent, type PlannedPrivacy } from '../../protocol/dp/dp-plan.ts';
import type { MaskMode, RunPlan, Split } from '../../protocol/results/run-events.ts';

const onlyRows = 'The data has no person key, so a person with several rows is less protected.';
const { bytes, count, epsilon, number } = formatIn('en');

const counted =
  (one: string, many: string) =>
  (value: number): string =>
    `${count(value)} ${value === 1 ? one : many}`;

/** Formats the absolute difference between two shares in percentage points. */
const points = (difference: number): string => {
  const size = number(Math.abs(difference) * 100, 1);
  return `${size} ${size === '1.0' ? 'point' : 'points'}`;
};
/** Lists up to five labels by name, and gives only their number if there are more. */
const someOf = (labels: readonly string[]): string =>
  labels.length > 5
    ? `any of ${count(labels.length)} labels`
    : new Intl.ListFormat('en', { type: 'disjunction' }).format(labels.map((label) => `“${label}”`));
const hospitals = counted('hospital', 'hospitals');
const rounds = counted('round', 'rounds');
const masks: Readonly<Record<MaskMode, string>> = {
  book: 'frozen layers, one-time pads; pads multiplied by the enclave',
  'two-accelerators': 'frozen layers, one-time pads; two accelerators that must not share what they see',
};

/** The codes of warnings that described an intermediate state while the run was in progress. */
const interimWarningCodes = new Set(['learns-nothing-yet', 'worse-than-alone-yet']);

export const en = {
  page: {
    brand: 'Run report',
    simulated: 'Simulated run',
    inside: 'Inside this computer',
    insideText: 'all training data and all models of this run',
    gate: 'Gate closed',
    outside: 'Outside',
    outsideText: 'nothing was sent by this run',
    /** The variant for shielded runs, whose accelerators may be on another computer. */
    shielded: {
      insideText: 'all training data and all adapters of this run',
      gate: 'Open to accelerators',
      outsideText: 'they got frozen layers of the model and numbers encrypted with one-time pads, nothing else',
    },
    title: (name: string) => `${name} – Cloister run report`,
    table: 'Table',
    warnings: 'Warnings',
    note: 'Note.',
    /** Returns the text for a warning code, or null to use the English message that the run stored. */
    warned: (code: string, _data: RunPlan['data']): string | null =>
      interimWarningCodes.has(code) ? wordsFor(`remarks.${code}`) : null,
  },
  title: {
    simulatedMark: 'SIMULATED',
    notFinished: 'Not finished',
    simulation: 'Simulation',
    training: 'Training',
    adapterOn: (adapter: string, model: string) => `${adapter} on ${model}`,
    federation: (some: number, many: number) => `${hospitals(some)}, ${rounds(many)}`,
    seed: (seed: number) => `seed ${seed}`,
    started: (at: string) => `started ${at}`,
    banner: 'Simulated.',
    bannerText:
      'All hospitals of this run were on one computer. It shows what training together does to the model; it shows nothing about isolation, hardware or a network.',
  },
  findings: {
    accuracy: 'accuracy on test rows',
    guessing: (share: string) => `accuracy; always the commonest answer: ${share}`,
    points: (difference: string) => `${difference} points`,
    gain: 'accuracy, together against alone',
    gainBy: (measure: string) => `${measure}, together against alone`,
    perplexity: 'perplexity on test rows; lower is better',
    none: 'No result yet',
    noneLabel: 'the run was not measured on test rows',
    noneSentence: 'This run has no test result. What follows is how far it came.',
    noneDetail: 'A stopped run continues with the same command and --resume.',
  },
  figures: {
    label: 'Key figures',
    testRows: counted('test row', 'test rows'),
    perplexity: 'Perplexity',
    accuracy: 'Accuracy',
    accuracyTogether: 'Accuracy, together',
    macroF1: 'Macro F1',
    macroF1Note: 'every label that occurs counts the same',
    pooled: 'Trained on pooled data',
    together: (value: string) => `together ${value}`,
    /** `difference` is the centralised model's score minus the federated model's. */
    besideTogether: (difference: number) => `${points(difference)} ${difference < 0 ? 'below' : 'above'} together`,
    loss: 'Loss on test rows',
    lossNote: 'mean, in nats',
    sent: 'Sent by hospitals',
    sentAs: {
      adapters: counted('adapter', 'adapters'),
      gradients: counted('gradient', 'gradients'),
      states: () => 'hidden states of their texts',
    },
    time: 'Time',
    memory: (size: number) => `${bytes(size)} memory at most`,
  },
  learning: {
    pooled: 'Pooled data',
    alone: 'Alone',
    guessing: 'Commonest answer',
    words: 'Counting words',
    all: 'All',
    model: 'Model',
    training: 'Training',
    heldOut: 'Held-out',
    heldOutRows: 'Held-out rows',
    round: 'round',
    step: 'step',
    columns: { round: 'Round', step: 'Step', model: 'Model', where: 'Where', steps: 'Steps' },
    meanLoss: 'Mean loss',
    lastStep: 'Last step',
    allSteps: 'all',
    checkpoint: (epoch: number) => `The checkpoint after epoch ${epoch} was kept.`,
    per: (name: string, unit: string) => `${name} per ${unit}`,
    ofEach: (name: string, unit: string) => `${name} of each hospital per ${unit}.`,
    course: (
      name: string,
      split: string,
      from: readonly [string, string],
      to: readonly [string, string],
      unit: string,
    ) => `${name} on ${split} rows: ${from[1]} at ${unit} ${from[0]}, ${to[1]} at ${unit} ${to[0]}.`,
    splits: { validation: 'validation', test: 'test' },
    onTestRows: (name: string) => `${name} (test rows)`,
    sharedModel: 'The shared model after each round',
    ownModels: ', each hospital’s own just before it was averaged',
    oneModel: 'The model while it trains',
    measuredOn: (split: string) => `, on ${split} rows`,
    dotted: '; dotted lines: test rows',
    loss: 'Loss',
    lossCourse: (start: string, ends: string) => `Training loss starts near ${start}. At the end: ${ends}.`,
    lossHelp: 'Training loss at each step',
    smoothed: (steps: number) => `, mean over ${count(steps)} steps`,
    thickHeldOut: '; the thick line is measured on held-out rows.',
    thickMean: '; the thick line is the mean of all.',
  },
  hospitals: {
    bars: { alone: 'Trained alone', together: 'Trained together', pooled: 'Trained on pooled data' },
    all: 'All hospitals',
    allShort: 'All',
    accuracy: 'accuracy',
    perplexity: 'perplexity',
    comparison: 'Together against alone',
    comparisonHelp: (name: string) => `Test rows, ${name}. “All hospitals” is the mean for training alone.`,
    lower: ' Lower is better.',
    besideNoise: ' Only the federated model was trained with differential privacy.',
    hospital: 'Hospital',
    labels: 'Labels at each hospital',
    labelsHelp: 'Share of each label among the training examples; the number is how many there are.',
    examples: 'Examples',
    title: 'Hospitals',
    rounds: 'Rounds',
    roundsOf: (done: number, planned: number) => `${count(done)} of ${count(planned)}`,
    together: 'Together',
    difference: 'Difference',
    gain: 'Gain, points (95% interval)',
    sent: 'Sent',
    received: 'Received',
    help: (some: number) =>
      `${counted('virtual hospital', 'virtual hospitals')(some)}; every model is tested on the same test rows.`,
  },
  confusion: {
    title: 'Confusion matrix',
    help: 'Test rows; the shade is the share of the row’s true label, the frame marks right answers.',
    perLabel: 'Per label',
    label: 'Label',
    rows: 'Test rows',
    found: 'Found (recall)',
    right: 'Right when named (precision)',
    caption: 'Rows are true labels, columns predicted labels',
    untested: (labels: readonly string[]) => {
      const it = labels.length === 1 ? 'it is' : 'they are';
      return `No test row has ${someOf(labels)}, so how well ${it} found is not known.`;
    },
    truth: 'True label',
    predicted: 'Predicted',
  },
  exchange: {
    round: (first: number, last: number) =>
      first === last ? `Round ${count(first)}` : `Rounds ${count(first)}–${count(last)}`,
    bytes: 'Bytes exchanged',
    perRound: 'Bytes exchanged per round',
    perHospital: 'Bytes exchanged per round and hospital',
    wentBoth: (up: number, down: number) =>
      `${bytes(up)} went from hospitals to the coordinator and ${bytes(down)} back.`,
    help: {
      adapters: (up: number, down: number) =>
        `Adapters only: ${bytes(up)} from the hospitals, ${bytes(down)} back to them.`,
      gradients: (up: number, down: number) =>
        `Gradients from the hospitals, ${bytes(up)}; the adapter’s new values back to them, ${bytes(down)}.`,
      states: (up: number, down: number) =>
        `Hidden states of texts from the hospitals, ${bytes(up)}; adapters back to them, ${bytes(down)}.`,
    },
    /** Warnings that whoever sees gradients or hidden states may recover the texts. */
    readable: {
      gradients: 'Text can be worked out from gradients of few rows.',
      states: 'Nearly every word can be recovered from hidden states.',
    },
    sent: 'Sent, bytes',
    received: 'Received, bytes',
    time: 'Time',
    timeOf: 'Time of each round',
    timeline: 'Round timeline',
    timelineHelp: 'Time that each hospital trained in a round, and the rest: starting, sending, checking, combining.',
    timelineHelpServer: 'Time of each round, in which the server trains.',
    rest: 'The rest',
    server: 'Server',
    loss: 'Loss',
  },
  people: {
    title: 'Patient privacy',
    help: 'Differential privacy adds random noise during training to limit what the model reveals about any one person. It covers the model, but not the numbers in this report.',
    says: (privacy: PlannedPrivacy) =>
      `With differential privacy, an attacker who has the finished model and all other records and guesses whether ${privacy.isByPerson ? 'a given person' : 'a given row'} was in the data is right at most ${count(attackAccuracyPercent(privacy))} times in 100; a coin is right 50 times (ε ${epsilon(privacy.epsilon)}, δ ${epsilon(privacy.delta)}).${privacy.isByPerson ? '' : ` ${onlyRows}`}`,
    continues: (privacy: PlannedPrivacy, parent: string) =>
      `This training uses differential privacy (ε ${epsilon(privacy.epsilon)}, δ ${epsilon(privacy.delta)}). That does not cover what the earlier adapter ${parent} has learned. The card of an export says whether a guarantee holds for the whole model.`,
    onlyRows,
    byParty: 'Noise by party',
    where: 'Where',
    columns: ['People', 'Steps', 'Sampling rate', 'Noise multiplier'],
    allRows: 'All rows',
  },
  plan: {
    title: 'Plan',
    help: 'Everything that decides the numbers, fixed before the run started.',
    model: 'Model',
    data: 'Data',
    adapter: 'Adapter',
    training: 'Training',
    name: 'Name',
    family: 'Family',
    weights: 'Weights',
    arithmetic: 'Arithmetic',
    integers: (bits: number) => `${bits}-bit integers where layers are frozen, float32 elsewhere`,
    parameters: 'Parameters',
    task: 'Task',
    columns: 'Columns',
    trainRows: 'Training rows',
    validationRows: 'Validation rows',
    testRows: 'Test rows',
    labels: 'Labels',
    longest: 'Length of texts',
    whole: 'every text is read whole',
    /** @param cut The number of texts that were truncated. */
    tokens: (tokens: number, cut: number) =>
      `at most ${count(tokens)} tokens; cut: ${cut === 0 ? 'none' : counted('text', 'texts')(cut)}`,
    kind: 'Kind',
    trained: 'Trained parameters',
    hospitals: 'Hospitals',
    rounds: 'Rounds',
    partition: 'Partition',
    aggregation: 'Aggregation',
    steps: 'gradients of all hospitals at each step, one optimiser',
    averages: 'FedAvg, weighted by examples',
    states: 'none: the server trains on the hidden states of all hospitals',
    epochs: 'Epochs',
    epochsPerRound: 'Epochs per round',
    /** Appended to the number of epochs if synchronous training may run longer or stop earlier. */
    openLength: '; more or fewer in later rounds, as there is to learn',
    split: 'Split',
    splitValue: ({ cut, format, noise }: Split) =>
      `${counted('layer', 'layers')(cut)} at hospitals, the rest at the server; hidden states as ${format}, ${noise === 0 ? 'without noise' : `with noise ${number(noise)}`}`,
    frozen: 'Frozen layers',
    frozenValue: (layers: number) => `the first ${count(layers)}, computed once`,
    norm: 'Gradient norm',
    atMost: (value: string) => `at most ${value}`,
    shielded: 'Shielded accelerator',
    masks,
  },
  machine: {
    title: 'Machine and versions',
    computer: 'Computer',
    cores: 'Cores',
    coresValue: (cores: number, threads: number) => `${count(cores)}, ${counted('thread', 'threads')(threads)} used`,
    platform: 'Platform',
    engine: 'Engine',
    time: 'Time',
    memory: 'Memory at most',
    resumed: 'Stopped and resumed',
    yes: 'yes',
    no: 'no',
  },
};

export type ReportWords = typeof en;
