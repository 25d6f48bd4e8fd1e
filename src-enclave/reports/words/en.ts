// The English text of the run report. Its type defines what the German version must provide.

import { formatIn } from '../../common/i18n/number-format.ts';
import { wordsFor } from '../../common/i18n/sentence.ts';
import { attackAccuracyPercent, type PlannedPrivacy } from '../../common/schemas/dp/dp-plan.ts';
import type { MaskMode, RunPlan, Split } from '../../common/schemas/results/run-events.ts';

const onlyRows = 'The data has no patient ID, so a patient with several rows is less protected.';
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
const hospitals = counted('hospital', 'hospitals');
const rounds = counted('round', 'rounds');
const masks: Readonly<Record<MaskMode, string>> = {
  book: 'computes frozen layers under one-time pads; the enclave multiplies the pads',
  'two-accelerators': 'two accelerators compute frozen layers under one-time pads; they must not share their inputs',
};

/** The codes of warnings that described an intermediate state while the run was in progress. */
const interimWarningCodes = new Set(['learns-nothing-yet', 'worse-than-alone-yet']);

export const en = {
  page: {
    brand: 'Run report',
    simulated: 'Simulated run',
    inside: 'On this computer',
    insideText: 'all training data and all models of this run stayed here',
    gate: 'No network connection',
    outside: 'Outside',
    outsideText: 'this run sent nothing',
    /** The variant for shielded runs, whose accelerators may be on another computer. */
    shielded: {
      insideText: 'all training data and all adapters of this run stayed here',
      gate: 'Connected to accelerators',
      outsideText: 'the accelerators received only frozen model layers and values encrypted with one-time pads',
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
      'All hospitals were simulated on one computer. The run shows how federated training affects the model. It does not test isolation, hardware or networking.',
  },
  findings: {
    accuracy: 'accuracy on the test set',
    guessing: (share: string) => `accuracy; majority-class baseline: ${share}`,
    points: (difference: string) => `${difference} points`,
    gain: 'accuracy, federated vs local-only',
    gainBy: (measure: string) => `${measure}, federated vs local-only`,
    perplexity: 'perplexity on the test set; lower is better',
    none: 'No result yet',
    noneLabel: 'the model was not evaluated on the test set',
    noneSentence: 'This run has no test result. The report shows its progress so far.',
    noneDetail: 'To resume a stopped run, repeat its command with --resume.',
  },
  figures: {
    label: 'Key figures',
    testRows: counted('test row', 'test rows'),
    perplexity: 'Perplexity',
    accuracy: 'Accuracy',
    accuracyTogether: 'Accuracy, federated',
    macroF1: 'Macro-F1',
    macroF1Note: 'unweighted mean over the labels that occur',
    pooled: 'Centralised training',
    together: (value: string) => `federated: ${value}`,
    /** `difference` is the centralised model's score minus the federated model's. */
    besideTogether: (difference: number) =>
      `${points(difference)} ${difference < 0 ? 'below' : 'above'} the federated model`,
    loss: 'Test loss',
    lossNote: 'mean, in nats',
    sent: 'Sent by hospitals',
    sentAs: {
      adapters: counted('adapter', 'adapters'),
      gradients: counted('gradient', 'gradients'),
      states: () => 'hidden states of their texts',
    },
    time: 'Duration',
    memory: (size: number) => `${bytes(size)} peak memory`,
  },
  learning: {
    pooled: 'Centralised',
    alone: 'Local-only',
    guessing: 'Majority class',
    words: 'TF-IDF baseline',
    all: 'All',
    model: 'Model',
    training: 'Training',
    heldOut: 'Held-out',
    heldOutRows: 'Held-out data',
    round: 'round',
    step: 'step',
    columns: { round: 'Round', step: 'Step', model: 'Model', where: 'Site', steps: 'Steps' },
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
    ) => `${name} on the ${split} set: ${from[1]} at ${unit} ${from[0]}, ${to[1]} at ${unit} ${to[0]}.`,
    splits: { validation: 'validation', test: 'test' },
    onTestRows: (name: string) => `${name} (test set)`,
    sharedModel: 'The federated model after each round',
    ownModels: ' and each hospital’s model before averaging',
    oneModel: 'The model during training',
    measuredOn: (split: string) => `, measured on the ${split} set`,
    dotted: '; dotted lines: test set',
    loss: 'Loss',
    lossCourse: (start: string, ends: string) => `Training loss starts near ${start}. At the end: ${ends}.`,
    lossHelp: 'Training loss at each step',
    smoothed: (steps: number) => `, averaged over ${count(steps)} steps`,
    thickHeldOut: '; the thick line is the loss on held-out data.',
    thickMean: '; the thick line is the overall mean.',
  },
  hospitals: {
    bars: { alone: 'Local-only', together: 'Federated', pooled: 'Centralised' },
    all: 'All hospitals',
    allShort: 'All',
    accuracy: 'accuracy',
    perplexity: 'perplexity',
    comparison: 'Federated vs local-only training',
    comparisonHelp: (name: string) => `Test set ${name}. For local-only training, “All hospitals” shows the mean.`,
    lower: ' Lower is better.',
    besideNoise: ' Only the federated model was trained with differential privacy.',
    hospital: 'Hospital',
    labels: 'Label distribution by hospital',
    labelsHelp: 'Share of each label in a hospital’s training examples. The number is the hospital’s total.',
    examples: 'Training examples',
    title: 'Hospitals',
    rounds: 'Rounds',
    roundsOf: (done: number, planned: number) => `${count(done)} of ${count(planned)}`,
    together: 'Federated',
    difference: 'Difference',
    gain: 'Gain, points (95% CI)',
    sent: 'Sent',
    received: 'Received',
    help: (some: number) =>
      `${counted('virtual hospital', 'virtual hospitals')(some)}. All models are evaluated on the same test set.`,
  },
  confusion: {
    title: 'Confusion matrix',
    help: 'Test set. Shading shows each cell’s share of its true label; correct predictions are outlined.',
    perLabel: 'Per label',
    omitted: (max: number) => `Test set. With more than ${max} labels, the confusion matrix is only in metrics.jsonl.`,
    label: 'Label',
    rows: 'Test rows',
    found: 'Sensitivity (recall)',
    right: 'Precision (PPV)',
    caption: 'Rows show true labels and columns show predicted labels',
    untested: (labels: readonly string[]) => {
      if (labels.length > 5)
        return `${count(labels.length)} labels do not occur in the test set, so their sensitivity is unknown.`;
      const names = new Intl.ListFormat('en', { type: 'disjunction' }).format(labels.map((label) => `“${label}”`));
      const which = labels.length === 1 ? 'that label' : 'those labels';
      return `No test row has ${names}, so the sensitivity for ${which} is unknown.`;
    },
    truth: 'True label',
    predicted: 'Predicted',
  },
  exchange: {
    round: (first: number, last: number) =>
      first === last ? `Round ${count(first)}` : `Rounds ${count(first)}–${count(last)}`,
    bytes: 'Data transfer',
    perRound: 'Data transfer per round',
    perHospital: 'Data transfer per round and hospital',
    wentBoth: (up: number, down: number) => `Hospitals sent ${bytes(up)} to the server and received ${bytes(down)}.`,
    help: {
      adapters: (up: number, down: number) =>
        `Only adapters were exchanged. Hospitals sent ${bytes(up)} and received ${bytes(down)}.`,
      gradients: (up: number, down: number) =>
        `Hospitals sent ${bytes(up)} of gradients and received ${bytes(down)} of adapter updates.`,
      states: (up: number, down: number) =>
        `Hospitals sent ${bytes(up)} of hidden states (the model’s intermediate outputs) and received ${bytes(down)} of adapters.`,
    },
    /** Warnings that anyone who sees gradients or hidden states may recover the texts. */
    readable: {
      gradients: 'Text can be reconstructed from the gradients of a small number of rows.',
      states: 'Nearly every word can be recovered from hidden states.',
    },
    sent: 'Sent (bytes)',
    received: 'Received (bytes)',
    time: 'Duration',
    timeOf: 'Duration of each round',
    timeline: 'Round timeline',
    timelineHelp:
      'Each hospital’s training time per round. Overhead covers start-up, transfer, checks and aggregation.',
    timelineHelpServer: 'Duration of each training round on the server.',
    rest: 'Overhead',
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
    where: 'Site',
    columns: ['Patients', 'Steps', 'Sampling rate', 'Noise multiplier'],
    allRows: 'All rows',
  },
  plan: {
    title: 'Configuration',
    help: 'The settings that determine the results. They were fixed before the run started.',
    model: 'Model',
    data: 'Data',
    adapter: 'Adapter',
    training: 'Training',
    name: 'Name',
    family: 'Architecture',
    weights: 'Weights',
    arithmetic: 'Compute precision',
    integers: (bits: number) => `int${bits} in frozen layers, float32 elsewhere`,
    parameters: 'Parameters',
    task: 'Task',
    columns: 'Columns',
    trainRows: 'Training rows',
    validationRows: 'Validation rows',
    testRows: 'Test rows',
    labels: 'Labels',
    longest: 'Text length',
    whole: 'texts are not truncated',
    /** @param cut The number of texts that were truncated. */
    tokens: (tokens: number, cut: number) =>
      `at most ${count(tokens)} tokens; truncated: ${cut === 0 ? 'none' : counted('text', 'texts')(cut)}`,
    kind: 'Type',
    trained: 'Trained parameters',
    hospitals: 'Hospitals',
    rounds: 'Rounds',
    partition: 'Partition',
    aggregation: 'Aggregation',
    steps: 'synchronous training (FedSGD): gradients are averaged at every step',
    averages: 'FedAvg, weighted by number of examples',
    states: 'none: the server trains on the hidden states of all hospitals',
    epochs: 'Epochs',
    epochsRun: 'Epochs after the linear stage',
    epochsOpen: 'chosen after the linear stage',
    epochsPerRound: 'Epochs per round',
    /** Appended to the number of epochs if synchronous training may run longer or stop earlier. */
    openLength: '; more or fewer in later rounds, depending on progress',
    split: 'Split training',
    splitValue: ({ cut, format, noise, linear }: Split) =>
      `${counted('layer', 'layers')(cut)} at the hospitals, the rest on the server; hidden states as ${format}, ${noise === 0 ? 'without noise' : `with noise ${number(noise)}`}${linear?.words ? '; the words of each text are sent too' : ''}`,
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
    time: 'Duration',
    memory: 'Peak memory',
    resumed: 'Stopped and resumed',
    yes: 'yes',
    no: 'no',
  },
};

export type ReportWords = typeof en;
