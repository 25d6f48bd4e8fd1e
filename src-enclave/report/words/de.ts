// The German text of the run report.

import { formatIn } from '../../protocol/words/number-format.ts';
import { wordsFor } from '../../protocol/words/sentence.ts';
import { attackAccuracyPercent } from '../../protocol/dp/dp-plan.ts';
import type { RunPlan } from '../../protocol/results/run-events.ts';
import type { ReportWords } from './en.ts';

const onlyRows = 'Es gibt keinen Personenschlüssel: Wer mehrere Zeilen hat, ist schwächer geschützt.';
const { bytes, count, epsilon, number } = formatIn('de');

const counted =
  (one: string, many: string) =>
  (value: number): string =>
    `${count(value)} ${value === 1 ? one : many}`;

const points = (difference: number): string => {
  const size = number(Math.abs(difference) * 100, 1);
  return `${size} ${size === '1,0' ? 'Prozentpunkt' : 'Prozentpunkte'}`;
};
const someOf = (labels: readonly string[]): string =>
  labels.length > 5
    ? `eine von ${count(labels.length)} der Antworten`
    : new Intl.ListFormat('de', { type: 'disjunction' }).format(labels.map((label) => `„${label}“`));
const hospitals = counted('Krankenhaus', 'Krankenhäuser');
const rounds = counted('Runde', 'Runden');

const warned: Readonly<Record<string, (data: RunPlan['data']) => string>> = {
  'text-truncated': ({ truncated, train, validation, test, maxTokens }) => {
    const [are, were] = truncated === 1 ? ['ist', 'wurde'] : ['sind', 'wurden'];
    return `${count(truncated)} von ${count(train + validation + test)} Texten ${are} länger als ${count(maxTokens)} Token und ${were} gekürzt.`;
  },
  'not-calibrated': () =>
    'Mit Differential Privacy gibt das Modell seine wahrscheinlichste Antwort, und seine Wahrscheinlichkeiten sind nicht kalibriert: Eine Schwelle aus zurückgehaltenen Zeilen würde ohne Rauschen etwas über sie verraten.',
  'long-run': () => 'Das Training wurde vorab auf mehr als eine halbe Stunde geschätzt.',
  'earlier-adapter': () =>
    'Epsilon gilt nur für dieses Training. Was der frühere Adapter über jemanden gelernt hat, kann auch der neue verraten.',
  'permission-ends': () => 'Die Erlaubnis, diesen Datensatz zu benutzen, lief bald nach dem Start ab.',
};

export const de: ReportWords = {
  page: {
    brand: 'Bericht eines Laufs',
    simulated: 'Simulierter Lauf',
    inside: 'In diesem Computer',
    insideText: 'alle Trainingsdaten und alle Modelle dieses Laufs',
    gate: 'Tor geschlossen',
    outside: 'Außen',
    outsideText: 'dieser Lauf hat nichts gesendet',
    shielded: {
      insideText: 'alle Trainingsdaten und alle Adapter dieses Laufs',
      gate: 'Offen für Beschleuniger',
      outsideText:
        'sie bekamen eingefrorene Schichten des Modells und mit One-Time-Pads verschlüsselte Zahlen, sonst nichts',
    },
    title: (name) => `${name} – Bericht eines Laufs von Cloister`,
    table: 'Tabelle',
    warnings: 'Hinweise',
    note: 'Hinweis.',
    warned: (code, data) => warned[code]?.(data) ?? wordsFor(`remarks.${code}`, {}, 'de'),
  },
  title: {
    simulatedMark: 'SIMULIERT',
    notFinished: 'Nicht abgeschlossen',
    simulation: 'Simulation',
    training: 'Training',
    adapterOn: (adapter, model) => `${adapter} auf ${model}`,
    federation: (some, many) => `${hospitals(some)}, ${rounds(many)}`,
    seed: (seed) => `Startwert ${seed}`,
    started: (at) => `begonnen ${at}`,
    banner: 'Simuliert.',
    bannerText:
      'Alle Krankenhäuser dieses Laufs waren auf einem Computer. Er zeigt, was gemeinsames Training mit dem Modell macht; über Trennung, Hardware oder ein Netz zeigt er nichts.',
  },
  findings: {
    accuracy: 'Genauigkeit auf Testzeilen',
    guessing: (share) => `Genauigkeit; immer die häufigste Antwort: ${share}`,
    points: (difference) => `${difference} Prozentpunkte`,
    gain: 'Genauigkeit, gemeinsam gegenüber allein',
    gainBy: (measure) => `${measure}, gemeinsam gegenüber allein`,
    perplexity: 'Perplexität auf Testzeilen; weniger ist besser',
    none: 'Noch kein Ergebnis',
    noneLabel: 'der Lauf wurde nicht an Testzeilen gemessen',
    noneSentence: 'Dieser Lauf hat kein Testergebnis. Was folgt, zeigt, wie weit er kam.',
    noneDetail: 'Ein angehaltener Lauf geht mit demselben Befehl und --resume weiter.',
  },
  figures: {
    label: 'Wichtigste Zahlen',
    testRows: counted('Testzeile', 'Testzeilen'),
    perplexity: 'Perplexität',
    accuracy: 'Genauigkeit',
    accuracyTogether: 'Genauigkeit, gemeinsam',
    macroF1: 'Makro-F1',
    macroF1Note: 'jede vorkommende Antwort zählt gleich viel',
    pooled: 'Auf zusammengelegten Daten trainiert',
    together: (value) => `gemeinsam ${value}`,
    besideTogether: (difference) => `${points(difference)} ${difference < 0 ? 'unter' : 'über'} gemeinsam`,
    loss: 'Verlust auf Testzeilen',
    lossNote: 'im Mittel, in Nat',
    sent: 'Von Krankenhäusern gesendet',
    sentAs: {
      adapters: counted('Adapter', 'Adapter'),
      gradients: counted('Gradient', 'Gradienten'),
      states: () => 'Zustände ihrer Texte',
    },
    time: 'Zeit',
    memory: (size) => `höchstens ${bytes(size)} Speicher`,
  },
  learning: {
    pooled: 'Alle Daten',
    alone: 'Allein',
    guessing: 'Häufigste Antwort',
    words: 'Worthäufigkeiten',
    all: 'Alle',
    model: 'Modell',
    training: 'Training',
    heldOut: 'Zurückgehalten',
    heldOutRows: 'Zurückgehaltene Zeilen',
    round: 'Runde',
    step: 'Schritt',
    columns: { round: 'Runde', step: 'Schritt', model: 'Modell', where: 'Wo', steps: 'Schritte' },
    meanLoss: 'Mittlerer Verlust',
    lastStep: 'Letzter Schritt',
    allSteps: 'alle',
    checkpoint: (epoch) => `Der Checkpoint nach Epoche ${epoch} wurde behalten.`,
    per: (name, unit) => `${name} je ${unit}`,
    ofEach: (name, unit) => `${name} jedes Krankenhauses je ${unit}.`,
    course: (name, split, from, to, unit) =>
      `${name} auf ${split}: ${from[1]} bei ${unit} ${from[0]}, ${to[1]} bei ${unit} ${to[0]}.`,
    splits: { validation: 'zurückgehaltenen Zeilen', test: 'Testzeilen' },
    onTestRows: (name) => `${name} (Testzeilen)`,
    sharedModel: 'Das gemeinsame Modell nach jeder Runde',
    ownModels: ', das eigene jedes Krankenhauses kurz vor dem Mitteln',
    oneModel: 'Das Modell, während es trainiert',
    measuredOn: (split) => `, auf ${split}`,
    dotted: '; gepunktete Linien: Testzeilen',
    loss: 'Verlust',
    lossCourse: (start, ends) => `Der Verlust beginnt im Training bei etwa ${start}. Am Ende: ${ends}.`,
    lossHelp: 'Verlust im Training bei jedem Schritt',
    smoothed: (steps) => `, gemittelt über ${count(steps)} Schritte`,
    thickHeldOut: '; die dicke Linie ist an zurückgehaltenen Zeilen gemessen.',
    thickMean: '; die dicke Linie ist das Mittel aller.',
  },
  hospitals: {
    bars: {
      alone: 'Allein trainiert',
      together: 'Gemeinsam trainiert',
      pooled: 'Auf zusammengelegten Daten trainiert',
    },
    all: 'Alle Krankenhäuser',
    allShort: 'Alle',
    accuracy: 'Genauigkeit',
    perplexity: 'Perplexität',
    comparison: 'Gemeinsam gegenüber allein',
    comparisonHelp: (name) => `Testzeilen, ${name}. „Alle Krankenhäuser“ ist beim Training allein das Mittel.`,
    lower: ' Weniger ist besser.',
    besideNoise: ' Nur das föderierte Modell wurde mit Differential Privacy trainiert.',
    hospital: 'Krankenhaus',
    labels: 'Antworten in jedem Krankenhaus',
    labelsHelp: 'Anteil jeder Antwort an den Trainingsbeispielen; die Zahl sagt, wie viele es sind.',
    examples: 'Beispiele',
    title: 'Krankenhäuser',
    rounds: 'Runden',
    roundsOf: (done, planned) => `${count(done)} von ${count(planned)}`,
    together: 'Gemeinsam',
    difference: 'Unterschied',
    gain: 'Gewinn, Prozentpunkte (95-%-KI)',
    sent: 'Gesendet',
    received: 'Empfangen',
    help: (some) =>
      `${counted('virtuelles Krankenhaus', 'virtuelle Krankenhäuser')(some)}; jedes Modell wird an denselben Testzeilen erprobt.`,
  },
  confusion: {
    title: 'Verwechslungen',
    help: 'Testzeilen; die Tönung ist der Anteil an der richtigen Antwort der Zeile, der Rahmen zeigt, was stimmt.',
    perLabel: 'Nach Antwort',
    label: 'Antwort',
    rows: 'Testzeilen',
    found: 'Gefunden (Recall)',
    right: 'Richtig, wenn genannt (Precision)',
    caption: 'Zeilen sind die richtigen Antworten, Spalten die des Modells',
    untested: (labels) => {
      const them = labels.length === 1 ? 'sie gefunden wird' : 'sie gefunden werden';
      return `Keine Testzeile hat ${someOf(labels)}. Wie gut ${them}, ist nicht bekannt.`;
    },
    truth: 'Richtige Antwort',
    predicted: 'Antwort des Modells',
  },
  exchange: {
    round: (first, last) => (first === last ? `Runde ${count(first)}` : `Runden ${count(first)}–${count(last)}`),
    bytes: 'Ausgetauschte Bytes',
    perRound: 'Ausgetauschte Bytes je Runde',
    perHospital: 'Ausgetauschte Bytes je Runde und Krankenhaus',
    wentBoth: (up, down) => `${bytes(up)} gingen von den Krankenhäusern zum Koordinator und ${bytes(down)} zurück.`,
    help: {
      adapters: (up, down) => `Nur Adapter: ${bytes(up)} von den Krankenhäusern, ${bytes(down)} zurück an sie.`,
      gradients: (up, down) =>
        `Gradienten von den Krankenhäusern, ${bytes(up)}; neue Werte des Adapters zurück an sie, ${bytes(down)}.`,
      states: (up, down) =>
        `Zustände von Texten von den Krankenhäusern, ${bytes(up)}; Adapter zurück an sie, ${bytes(down)}.`,
    },
    readable: {
      gradients: 'Aus Gradienten weniger Zeilen lässt sich Text erschließen.',
      states: 'Fast jedes Wort lässt sich aus den Zuständen wiederherstellen.',
    },
    sent: 'Gesendet, Byte',
    received: 'Empfangen, Byte',
    time: 'Zeit',
    timeOf: 'Zeit jeder Runde',
    timeline: 'Verlauf der Runden',
    timelineHelp:
      'Zeit, die jedes Krankenhaus in einer Runde trainierte, und der Rest: starten, senden, prüfen, zusammenführen.',
    timelineHelpServer: 'Zeit jeder Runde, in der der Server trainiert.',
    rest: 'Der Rest',
    server: 'Server',
    loss: 'Verlust',
  },
  people: {
    title: 'Schutz der Patienten',
    help: 'Differential Privacy fügt beim Training Rauschen hinzu und begrenzt so, was das Modell über eine Person verrät. Sie gilt für das Modell, aber nicht für die Zahlen dieses Berichts.',
    says: (privacy) =>
      `Differential Privacy: Wer das fertige Modell sieht, kann selbst bei Kenntnis aller übrigen Einträge höchstens in ${count(attackAccuracyPercent(privacy))} von 100 Fällen richtig raten, ob ${privacy.isByPerson ? 'eine bestimmte Person' : 'eine bestimmte Zeile'} in den Daten war; ein Münzwurf trifft in 50 (ε ${epsilon(privacy.epsilon)}, δ ${epsilon(privacy.delta)}).${privacy.isByPerson ? '' : ` ${onlyRows}`}`,
    continues: (privacy, parent) =>
      `Dieses Training verwendet Differential Privacy (ε ${epsilon(privacy.epsilon)}, δ ${epsilon(privacy.delta)}). Das gilt nicht für das, was der frühere Adapter ${parent} gelernt hat. Die Modellkarte eines Exports gibt an, ob eine Garantie für das ganze Modell besteht.`,
    onlyRows,
    byParty: 'Rauschen nach Teilnehmer',
    where: 'Wo',
    columns: ['Personen', 'Schritte', 'Stichprobenrate', 'Rauschfaktor'],
    allRows: 'Alle Zeilen',
  },
  plan: {
    title: 'Plan',
    help: 'Alles, was die Zahlen bestimmt, festgelegt vor dem Beginn des Laufs.',
    model: 'Modell',
    data: 'Daten',
    adapter: 'Adapter',
    training: 'Training',
    name: 'Name',
    family: 'Familie',
    weights: 'Gewichte',
    arithmetic: 'Rechenart',
    integers: (bits) => `ganze Zahlen mit ${bits} Bit, wo Schichten eingefroren sind, sonst float32`,
    parameters: 'Parameter',
    task: 'Aufgabe',
    columns: 'Spalten',
    trainRows: 'Trainingszeilen',
    validationRows: 'Zurückgehaltene Zeilen',
    testRows: 'Testzeilen',
    labels: 'Antworten',
    longest: 'Länge der Texte',
    whole: 'jeder Text wird ganz gelesen',
    tokens: (tokens, cut) =>
      `höchstens ${count(tokens)} Token; gekürzt: ${cut === 0 ? 'keiner' : counted('Text', 'Texte')(cut)}`,
    kind: 'Art',
    trained: 'Trainierte Parameter',
    hospitals: 'Krankenhäuser',
    rounds: 'Runden',
    partition: 'Verteilung',
    aggregation: 'Zusammenführen',
    steps: 'Gradienten aller Krankenhäuser bei jedem Schritt, ein Optimierer',
    averages: 'FedAvg, nach Beispielen gewichtet',
    states: 'keines: Der Server trainiert auf den Zuständen aller Krankenhäuser',
    epochs: 'Durchgänge',
    epochsPerRound: 'Durchgänge je Runde',
    openLength: '; in späteren Runden mehr oder weniger, je nachdem, was zu lernen ist',
    split: 'Teilung',
    splitValue: ({ cut, format, noise }) =>
      `${counted('Schicht', 'Schichten')(cut)} bei den Krankenhäusern, der Rest beim Server; Zustände als ${format}, ${noise === 0 ? 'ohne Rauschen' : `mit Rauschen ${number(noise)}`}`,
    frozen: 'Eingefrorene Schichten',
    frozenValue: (layers) => `die ersten ${count(layers)}, einmal berechnet`,
    norm: 'Norm der Gradienten',
    atMost: (value) => `höchstens ${value}`,
    shielded: 'Abgeschirmter Beschleuniger',
    masks: {
      book: 'eingefrorene Schichten, One-Time-Pads; die Enklave multipliziert die Pads',
      'two-accelerators':
        'eingefrorene Schichten, One-Time-Pads; zwei Beschleuniger, die nicht teilen dürfen, was sie sehen',
    },
  },
  machine: {
    title: 'Computer und Versionen',
    computer: 'Computer',
    cores: 'Kerne',
    coresValue: (cores, threads) => `${count(cores)}, ${counted('Thread', 'Threads')(threads)} benutzt`,
    platform: 'Plattform',
    engine: 'Rechenwerk',
    time: 'Zeit',
    memory: 'Speicher höchstens',
    resumed: 'Angehalten und fortgesetzt',
    yes: 'ja',
    no: 'nein',
  },
};
