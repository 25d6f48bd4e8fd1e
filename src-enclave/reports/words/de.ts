// The German text of the run report.

import { formatIn } from '../../common/i18n/number-format.ts';
import { wordsFor } from '../../common/i18n/sentence.ts';
import { attackAccuracyPercent } from '../../common/schemas/dp/dp-plan.ts';
import type { RunPlan } from '../../common/schemas/results/run-events.ts';
import type { ReportWords } from './en.ts';

const onlyRows = 'Die Daten haben keine Patienten-ID, daher sind Patienten mit mehreren Zeilen schwächer geschützt.';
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
    ? `eines von ${count(labels.length)} Labels`
    : new Intl.ListFormat('de', { type: 'disjunction' }).format(labels.map((label) => `„${label}“`));
const hospitals = counted('Krankenhaus', 'Krankenhäuser');
const rounds = counted('Runde', 'Runden');

const warned: Readonly<Record<string, (data: RunPlan['data']) => string>> = {
  'text-truncated': ({ truncated, train, validation, test, maxTokens }) => {
    const [are, were] = truncated === 1 ? ['ist', 'wurde'] : ['sind', 'wurden'];
    return `${count(truncated)} von ${count(train + validation + test)} Texten ${are} länger als ${count(maxTokens)} Token und ${were} gekürzt.`;
  },
  'not-calibrated': () =>
    'Mit Differential Privacy sagt das Modell das wahrscheinlichste Label vorher, und seine Wahrscheinlichkeiten sind nicht kalibriert. Eine am Validierungsdatensatz angepasste Schwelle wäre nicht durch Differential Privacy geschützt.',
  'long-run': () => 'Die geschätzte Trainingsdauer lag über einer halben Stunde.',
  'earlier-adapter': () =>
    'Epsilon gilt nur für dieses Training. Der neue Adapter kann auch verraten, was der frühere Adapter über einzelne Patienten gelernt hat.',
  'permission-ends': () => 'Die Nutzungserlaubnis für diesen Datensatz war beim Start nur noch kurze Zeit gültig.',
};

export const de: ReportWords = {
  page: {
    brand: 'Trainingsbericht',
    simulated: 'Simulierter Lauf',
    inside: 'Auf diesem Computer',
    insideText: 'alle Trainingsdaten und alle Modelle dieses Laufs',
    gate: 'Keine Netzwerkverbindung',
    outside: 'Außerhalb',
    outsideText: 'dieser Lauf hat nichts gesendet',
    shielded: {
      insideText: 'alle Trainingsdaten und alle Adapter dieses Laufs',
      gate: 'Mit Beschleunigern verbunden',
      outsideText:
        'die Beschleuniger erhielten nur eingefrorene Modellschichten und mit One-Time-Pads verschlüsselte Werte',
    },
    title: (name) => `${name} – Cloister-Trainingsbericht`,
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
    seed: (seed) => `Seed ${seed}`,
    started: (at) => `gestartet ${at}`,
    banner: 'Simuliert.',
    bannerText:
      'Alle Krankenhäuser wurden auf einem Computer simuliert. Der Lauf zeigt, wie sich föderiertes Training auf das Modell auswirkt. Isolation, Hardware und Netzwerk prüft er nicht.',
  },
  findings: {
    accuracy: 'Genauigkeit im Testdatensatz',
    guessing: (share) => `Genauigkeit; Baseline (immer das häufigste Label): ${share}`,
    points: (difference) => `${difference} Prozentpunkte`,
    gain: 'Genauigkeit, föderiert vs. nur lokal',
    gainBy: (measure) => `${measure}, föderiert vs. nur lokal`,
    perplexity: 'Perplexität im Testdatensatz; niedriger ist besser',
    none: 'Noch kein Ergebnis',
    noneLabel: 'das Modell wurde nicht am Testdatensatz evaluiert',
    noneSentence: 'Dieser Lauf hat kein Testergebnis. Der Bericht zeigt den bisherigen Fortschritt.',
    noneDetail: 'Um einen angehaltenen Lauf fortzusetzen, wiederholen Sie den Befehl mit --resume.',
  },
  figures: {
    label: 'Kennzahlen',
    testRows: counted('Testzeile', 'Testzeilen'),
    perplexity: 'Perplexität',
    accuracy: 'Genauigkeit',
    accuracyTogether: 'Genauigkeit, föderiert',
    macroF1: 'Makro-F1',
    macroF1Note: 'ungewichtetes Mittel der vorkommenden Labels',
    pooled: 'Zentrales Training',
    together: (value) => `föderiert: ${value}`,
    besideTogether: (difference) => `${points(difference)} ${difference < 0 ? 'unter' : 'über'} dem föderierten Modell`,
    loss: 'Verlust im Testdatensatz',
    lossNote: 'im Mittel, in Nat',
    sent: 'Von Krankenhäusern gesendet',
    sentAs: {
      adapters: counted('Adapter', 'Adapter'),
      gradients: counted('Gradient', 'Gradienten'),
      states: () => 'Hidden States ihrer Texte',
    },
    time: 'Dauer',
    memory: (size) => `maximal ${bytes(size)} Arbeitsspeicher`,
  },
  learning: {
    pooled: 'Zentral',
    alone: 'Nur lokal',
    guessing: 'Häufigstes Label',
    words: 'TF-IDF-Baseline',
    all: 'Alle',
    model: 'Modell',
    training: 'Training',
    heldOut: 'Hold-out',
    heldOutRows: 'Hold-out-Daten',
    round: 'Runde',
    step: 'Schritt',
    columns: { round: 'Runde', step: 'Schritt', model: 'Modell', where: 'Standort', steps: 'Schritte' },
    meanLoss: 'Mittlerer Verlust',
    lastStep: 'Letzter Schritt',
    allSteps: 'alle',
    checkpoint: (epoch) => `Der Checkpoint nach Epoche ${epoch} wurde behalten.`,
    per: (name, unit) => `${name} je ${unit}`,
    ofEach: (name, unit) => `${name} jedes Krankenhauses je ${unit}.`,
    course: (name, split, from, to, unit) =>
      `${name} im ${split}: ${from[1]} bei ${unit} ${from[0]}, ${to[1]} bei ${unit} ${to[0]}.`,
    splits: { validation: 'Validierungsdatensatz', test: 'Testdatensatz' },
    onTestRows: (name) => `${name} (Testdatensatz)`,
    sharedModel: 'Das föderierte Modell nach jeder Runde',
    ownModels: ' und das Modell jedes Krankenhauses vor der Mittelung',
    oneModel: 'Das Modell während des Trainings',
    measuredOn: (split) => `, gemessen am ${split}`,
    dotted: '; gepunktete Linien: Testdatensatz',
    loss: 'Verlust',
    lossCourse: (start, ends) => `Der Verlust beginnt im Training bei etwa ${start}. Am Ende: ${ends}.`,
    lossHelp: 'Trainingsverlust je Schritt',
    smoothed: (steps) => `, gemittelt über ${count(steps)} Schritte`,
    thickHeldOut: '; die dicke Linie ist der Verlust auf nicht zum Training genutzten Daten.',
    thickMean: '; die dicke Linie ist der Mittelwert.',
  },
  hospitals: {
    bars: {
      alone: 'Nur lokal',
      together: 'Föderiert',
      pooled: 'Zentral',
    },
    all: 'Alle Krankenhäuser',
    allShort: 'Alle',
    accuracy: 'Genauigkeit',
    perplexity: 'Perplexität',
    comparison: 'Föderiertes vs. nur lokales Training',
    comparisonHelp: (name) =>
      `${name} im Testdatensatz. Bei nur lokalem Training zeigt „Alle Krankenhäuser“ den Mittelwert.`,
    lower: ' Niedriger ist besser.',
    besideNoise: ' Nur das föderierte Modell wurde mit Differential Privacy trainiert.',
    hospital: 'Krankenhaus',
    labels: 'Label-Verteilung je Krankenhaus',
    labelsHelp:
      'Anteil jedes Labels an den Trainingsbeispielen eines Krankenhauses. Die Zahl nennt alle seine Beispiele.',
    examples: 'Trainingsbeispiele',
    title: 'Krankenhäuser',
    rounds: 'Runden',
    roundsOf: (done, planned) => `${count(done)} von ${count(planned)}`,
    together: 'Föderiert',
    difference: 'Differenz',
    gain: 'Gewinn, Prozentpunkte (95-%-KI)',
    sent: 'Gesendet',
    received: 'Empfangen',
    help: (some) =>
      `${counted('virtuelles Krankenhaus', 'virtuelle Krankenhäuser')(some)}. Alle Modelle werden am selben Testdatensatz evaluiert.`,
  },
  confusion: {
    title: 'Konfusionsmatrix',
    help: 'Testdatensatz. Die Tönung zeigt den Anteil am wahren Label; richtige Vorhersagen sind umrahmt.',
    perLabel: 'Nach Label',
    omitted: (max) => `Testdatensatz. Bei mehr als ${max} Labels steht die Konfusionsmatrix nur in metrics.jsonl.`,
    label: 'Label',
    rows: 'Testzeilen',
    found: 'Sensitivität (Recall)',
    right: 'Precision (PPV)',
    caption: 'Zeilen zeigen die wahren, Spalten die vorhergesagten Labels',
    untested: (labels) => {
      const them = labels.length === 1 ? 'dieses Label' : 'diese Labels';
      return `Keine Testzeile hat ${someOf(labels)}. Die Sensitivität für ${them} ist daher unbekannt.`;
    },
    truth: 'Wahres Label',
    predicted: 'Vorhersage',
  },
  exchange: {
    round: (first, last) => (first === last ? `Runde ${count(first)}` : `Runden ${count(first)}–${count(last)}`),
    bytes: 'Datenübertragung',
    perRound: 'Datenübertragung je Runde',
    perHospital: 'Datenübertragung je Runde und Krankenhaus',
    wentBoth: (up, down) => `Die Krankenhäuser haben ${bytes(up)} an den Server gesendet und ${bytes(down)} empfangen.`,
    help: {
      adapters: (up, down) =>
        `Es wurden nur Adapter übertragen. Die Krankenhäuser haben ${bytes(up)} gesendet und ${bytes(down)} empfangen.`,
      gradients: (up, down) =>
        `Die Krankenhäuser haben ${bytes(up)} an Gradienten gesendet und ${bytes(down)} an Adapter-Updates empfangen.`,
      states: (up, down) =>
        `Die Krankenhäuser haben ${bytes(up)} an Hidden States (Zwischenergebnisse des Modells) gesendet und ${bytes(down)} an Adaptern empfangen.`,
    },
    readable: {
      gradients: 'Aus den Gradienten weniger Zeilen lässt sich Text rekonstruieren.',
      states: 'Aus Hidden States lässt sich fast jedes Wort rekonstruieren.',
    },
    sent: 'Gesendet (Byte)',
    received: 'Empfangen (Byte)',
    time: 'Dauer',
    timeOf: 'Dauer je Runde',
    timeline: 'Verlauf der Runden',
    timelineHelp:
      'Trainingszeit jedes Krankenhauses je Runde. Der Overhead umfasst Start, Übertragung, Prüfung und Aggregation.',
    timelineHelpServer: 'Dauer jeder Trainingsrunde auf dem Server.',
    rest: 'Overhead',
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
    where: 'Standort',
    columns: ['Patienten', 'Schritte', 'Stichprobenrate', 'Rauschfaktor'],
    allRows: 'Alle Zeilen',
  },
  plan: {
    title: 'Konfiguration',
    help: 'Die Einstellungen, die das Ergebnis bestimmen. Sie wurden vor dem Start festgelegt.',
    model: 'Modell',
    data: 'Daten',
    adapter: 'Adapter',
    training: 'Training',
    name: 'Name',
    family: 'Architektur',
    weights: 'Gewichte',
    arithmetic: 'Rechengenauigkeit',
    integers: (bits) => `int${bits} in eingefrorenen Schichten, sonst float32`,
    parameters: 'Parameter',
    task: 'Aufgabe',
    columns: 'Spalten',
    trainRows: 'Trainingszeilen',
    validationRows: 'Validierungszeilen',
    testRows: 'Testzeilen',
    labels: 'Labels',
    longest: 'Textlänge',
    whole: 'Texte werden nicht gekürzt',
    tokens: (tokens, cut) =>
      `höchstens ${count(tokens)} Token; gekürzt: ${cut === 0 ? 'keiner' : counted('Text', 'Texte')(cut)}`,
    kind: 'Typ',
    trained: 'Trainierte Parameter',
    hospitals: 'Krankenhäuser',
    rounds: 'Runden',
    partition: 'Verteilung',
    aggregation: 'Aggregation',
    steps: 'synchrones Training (FedSGD): Gradienten werden bei jedem Schritt gemittelt',
    averages: 'FedAvg, gewichtet nach Zahl der Beispiele',
    states: 'keine: Der Server trainiert auf den Hidden States aller Krankenhäuser',
    epochs: 'Epochen',
    epochsRun: 'Epochen nach der linearen Stufe',
    epochsOpen: 'nach der linearen Stufe festgelegt',
    epochsPerRound: 'Epochen je Runde',
    openLength: '; in späteren Runden je nach Lernfortschritt mehr oder weniger',
    split: 'Split-Training',
    splitValue: ({ cut, format, noise, linear }) =>
      `${counted('Schicht', 'Schichten')(cut)} in den Krankenhäusern, der Rest auf dem Server; Hidden States als ${format}, ${noise === 0 ? 'ohne Rauschen' : `mit Rauschen ${number(noise)}`}${linear?.words ? '; auch die Wörter jedes Textes werden gesendet' : ''}`,
    frozen: 'Eingefrorene Schichten',
    frozenValue: (layers) => `die ersten ${count(layers)}, einmal berechnet`,
    norm: 'Gradientennorm',
    atMost: (value) => `höchstens ${value}`,
    shielded: 'Abgeschirmter Beschleuniger',
    masks: {
      book: 'berechnet eingefrorene Schichten unter One-Time-Pads; die Enklave multipliziert die Pads',
      'two-accelerators':
        'zwei Beschleuniger berechnen eingefrorene Schichten unter One-Time-Pads; sie dürfen ihre Eingaben nicht austauschen',
    },
  },
  machine: {
    title: 'Computer und Versionen',
    computer: 'Computer',
    cores: 'Kerne',
    coresValue: (cores, threads) => `${count(cores)}, ${counted('Thread', 'Threads')(threads)} benutzt`,
    platform: 'Plattform',
    engine: 'Backend',
    time: 'Dauer',
    memory: 'Maximaler Arbeitsspeicher',
    resumed: 'Angehalten und fortgesetzt',
    yes: 'ja',
    no: 'nein',
  },
};
