// The German text of the page for colleagues.

import { unattested } from '../../common/i18n/de/unattested.ts';
import { attackAccuracyPercent } from '../../common/schemas/dp/dp-plan.ts';
import { hasPair, specOf } from '../../common/schemas/tasks/index.ts';
import { adapterName } from '../adapter-name.ts';
import type { PageFacts, TakenOut } from '../colleagues/page-facts.ts';
import { toolsFor, type PageWords } from '../colleagues/page-words.ts';

const { count, tenths, day, list, or, bytes, epsilon } = toolsFor('de');
const rows = (number: number): string => `${count(number)} ${number === 1 ? 'Zeile' : 'Zeilen'}`;
const answers = ({ labels }: PageFacts): string => or(labels.slice(0, 12).map((label) => `„${label}“`));
const out = ({ certificate, atMs, rows: taken, rounds, isUnconfirmed }: TakenOut): string => {
  const used =
    rounds === null
      ? 'Die Zeilen wurden in keiner Trainingsrunde verwendet.'
      : rounds.first === rounds.last
        ? `Die Zeilen wurden in Runde ${rounds.first} verwendet. Der Widerruf macht dieses Training nicht rückgängig.`
        : `Die Zeilen wurden in den Runden ${rounds.first} bis ${rounds.last} verwendet. Der Widerruf macht dieses Training nicht rückgängig.`;
  return `${rows(taken)} am ${day(atMs)} nach Widerruf entfernt (Bescheinigung ${certificate}). ${used}${isUnconfirmed ? ' Es ist noch nicht bestätigt, dass das Training mit diesen Zeilen beendet ist.' : ''}`;
};

export const de: PageWords = {
  kicker: 'Für Kolleginnen und Kollegen und die Ethikkommission',
  made: ({ madeAtMs, finishedAtMs, version }) =>
    `${finishedAtMs === null ? 'Training nicht abgeschlossen' : `Training abgeschlossen am ${day(finishedAtMs)}`}. Erstellt am ${day(madeAtMs)} mit Cloister ${version} aus den Trainingsprotokollen.`,
  simulated: ({ kind }) =>
    kind === 'study'
      ? 'Simulierte Studie: Ihr Server war nicht attestiert.'
      : 'Simuliert: Alle Krankenhäuser waren auf einem Computer.',
  noResult: 'Es gibt noch kein Testergebnis.',
  heads: {
    learned: 'Aufgabe',
    data: 'Daten',
    good: 'Modellgüte',
    local: 'Lokales Ergebnis, auf den Testzeilen dieses Krankenhauses',
    localWrong: 'Häufige Fehler in diesem Krankenhaus',
    wrong: 'Häufige Fehler',
    left: 'Gesendete Daten',
    takenOut: 'Widerrufe',
    notProved: 'Einschränkungen',
    card: 'Angaben zum Modell',
  },
  learned: (facts) => [
    facts.kind === 'sample'
      ? hasPair(facts.task)
        ? 'Das Modell hat gelernt zu erkennen, ob die Antwort auf eine bekannte medizinische Frage auch die Frage eines Patienten beantwortet.'
        : 'Das Modell hat gelernt, an einem Entlassbrief zu erkennen, ob während des Aufenthalts eine Venenthrombose oder Lungenembolie diagnostiziert wurde.'
      : specOf(facts.task).words.de.learned(answers(facts)),
    facts.hospitals === 0
      ? 'Das Modell wurde auf einem einzelnen Computer trainiert.'
      : `${facts.hospitals === null ? 'Die Krankenhäuser' : `${count(facts.hospitals)} ${facts.kind === 'study' ? '' : 'virtuelle '}Krankenhäuser`} haben ${count(facts.rounds.done)} von ${count(facts.rounds.planned)} Runden föderierten Trainings abgeschlossen.`,
    ...(facts.used === null
      ? []
      : [
          `Runden mit Daten dieses Krankenhauses: ${facts.used.isUnconfirmed ? 'höchstens ' : ''}${count(facts.used.rounds.length)}${facts.used.passes === null ? '' : `; Epochen: ${tenths(facts.used.passes)}`}.`,
        ]),
  ],
  data: ({ kind, data, hospitals }) => [
    data.train === null
      ? `${data.name}: Der Testdatensatz hat ${rows(data.test)}; aus ihm hat das Modell nie gelernt. Differential Privacy gilt für das Modell, nicht aber für die Testergebnisse und Anzahlen auf dieser Seite.`
      : `${data.name}: ${rows(data.train)} im Trainingsdatensatz${data.validation === null ? '' : `, ${count(data.validation)} im Validierungsdatensatz`} und ${count(data.test)} im Testdatensatz. Der Testdatensatz wurde nicht zum Training verwendet.`,
    {
      sample: 'Die Daten sind mitgelieferte Beispieldaten und enthalten keine Patienten eines Krankenhauses.',
      own: `Die Daten sind ein registrierter Datensatz dieses Krankenhauses${hospitals === 0 ? '' : ', auf diesem Computer auf virtuelle Krankenhäuser verteilt'}.`,
      trial:
        'Die Daten sind eine Datei dieses Krankenhauses, verwendet in einem Testlauf ohne Studie. Die erkannten identifizierenden Angaben wurden geschwärzt.',
      study:
        'Diese Zeilen stammen aus diesem Krankenhaus. Die Daten der anderen Krankenhäuser blieben dort und werden auf dieser Seite nicht beschrieben.',
    }[kind],
  ],
  worseOff: (hospitals) =>
    `Für ${list(hospitals)} ist das föderierte Modell schlechter als ein Modell, das ${hospitals.length === 1 ? 'dieses Krankenhaus' : 'jedes dieser Krankenhäuser'} nur mit eigenen Daten trainiert.`,
  groups: 'Testergebnisse nach Subgruppe',
  groupColumns: ['Subgruppe', 'Richtig', '95-%-KI'],
  noGroups:
    'Die Daten haben keine Spalte für Subgruppen. Daher ist unbekannt, ob das Modell für alle Patientengruppen gleich gut ist.',
  noMistakes: 'Das Modell hat alle Testzeilen richtig klassifiziert.',
  left: ({ left }) =>
    left === null
      ? 'Nichts hat diesen Computer verlassen.'
      : `${bytes(left.bytes)} haben diesen Computer verlassen, ${left.isFlower ? 'an einen Flower-Server' : 'verschlüsselt für den Server der Studie'}. ${left.sendsTexts ? 'Diese Studie sendet Hidden States, aus denen der Server die Texte rekonstruieren kann.' : 'Zeilen wurden nicht gesendet.'} Die genehmigten Bedingungen erlauben nur Folgendes:`,
  takenOut: ({ takenOut }) =>
    takenOut === null
      ? [
          'Widerrufe konnten nicht geprüft werden, weil die gespeicherten Daten beim Erstellen dieser Seite gesperrt waren.',
        ]
      : takenOut.length === 0
        ? ['Für die verwendeten Daten liegt kein Widerruf vor.']
        : takenOut.map(out),
  notProved: ({ isSimulated, server, kind, privacy, left }) => [
    'Das Modell wurde nur an Daten getestet, die seinen Trainingsdaten ähneln. Für Patienten anderer Standorte oder Zeiträume kann es schlechter sein.',
    privacy === null
      ? 'Das Modell kann Informationen über einzelne Patienten verraten. Es wurde ohne Differential Privacy trainiert, und Verschlüsselung verhindert das nicht.'
      : `Differential Privacy (Rauschen beim Training) begrenzt, was das Modell über einzelne Patienten verrät, schließt es aber nicht aus: Wer das Modell hat, kann höchstens in etwa ${count(attackAccuracyPercent(privacy))} von 100 Fällen richtig raten, ob ${privacy.isByPerson === false ? 'eine bestimmte Zeile' : 'eine bestimmte Person'} in den Daten war; ein Münzwurf trifft in 50 (ε ${epsilon(privacy.epsilon)}).${privacy.isByPerson === undefined ? ' Ohne Patienten-ID gilt das je Zeile statt je Person.' : privacy.isByPerson ? '' : ' Wer mehrere Zeilen hat, ist schwächer geschützt.'}`,
    ...(isSimulated
      ? [
          kind === 'study'
            ? 'Die Attestierung des Servers war simuliert. Es ist nicht nachgewiesen, dass er in einer echten Enklave lief.'
            : 'Die Krankenhäuser waren simuliert. Hardware, Netzwerke und die Isolation der Krankenhäuser wurden nicht geprüft.',
        ]
      : server?.class === 'unattested'
        ? [unattested.notice]
        : server !== null && server.class !== 'hardware'
          ? [
              'Der Server wurde nicht direkt durch Hardware attestiert. Es ist nicht nachgewiesen, dass er in einer echten Enklave lief.',
            ]
          : []),
    ...(left?.isFlower === true
      ? ['Der Flower-Server ist nicht attestiert. Seine Hardware und Software wurden daher nicht geprüft.']
      : []),
    ...(kind === 'study' ? ['Dieses Krankenhaus kann die Daten der anderen Krankenhäuser nicht prüfen.'] : []),
  ],
  terms: {
    use: 'Verwendungszweck',
    notFor: 'Nicht geeignet für',
    model: 'Basismodell',
    adapter: 'Adapter',
    data: 'Daten, SHA-256',
    length: 'Maximale Textlänge',
    repeat: 'Reproduzierbarkeit',
    version: 'Erstellt mit',
  },
  use: (facts) => specOf(facts.task).words.de.use,
  notFor: 'Entscheidungen über die Behandlung eines Patienten',
  adapter: ({ adapter, trainedNumbers }) =>
    `${adapterName(adapter, 'de')}${trainedNumbers === null ? '' : `, ${count(trainedNumbers)} trainierte Parameter`}; das Basismodell blieb unverändert`,
  length: (tokens) => `${count(tokens)} Token; längere Texte werden gekürzt`,
  repeat: ({ seed }) => `Seed ${seed}`,
};
