// The German text of the page for colleagues.

import { attackAccuracyPercent } from '../../protocol/dp/dp-plan.ts';
import { hasPair, specOf } from '../../protocol/tasks/index.ts';
import { adapterName } from '../adapter-name.ts';
import type { PageFacts, TakenOut } from '../colleagues/page-facts.ts';
import { toolsFor, type PageWords } from '../colleagues/page-words.ts';

const { count, tenths, day, list, or, bytes, epsilon } = toolsFor('de');
const rows = (number: number): string => `${count(number)} ${number === 1 ? 'Zeile' : 'Zeilen'}`;
const answers = ({ labels }: PageFacts): string => or(labels.slice(0, 12).map((label) => `„${label}“`));
const out = ({ certificate, atMs, rows: taken, rounds, isUnconfirmed }: TakenOut): string => {
  const used =
    rounds === null
      ? 'Keine Runde hatte sie benutzt.'
      : rounds.first === rounds.last
        ? `Runde ${rounds.first} hatte sie benutzt; was sie gelernt hat, bleibt gelernt.`
        : `Die Runden ${rounds.first} bis ${rounds.last} hatten sie benutzt; was sie gelernt haben, bleibt gelernt.`;
  return `${rows(taken)} am ${day(atMs)} (Bescheinigung ${certificate}). ${used}${isUnconfirmed ? ' Dass nicht mehr aus ihnen gelernt wird, ist noch nicht bestätigt.' : ''}`;
};

export const de: PageWords = {
  kicker: 'Für Kolleginnen und Kollegen und die Ethikkommission',
  made: ({ madeAtMs, finishedAtMs, version }) =>
    `${finishedAtMs === null ? 'Nicht abgeschlossen' : `Trainiert bis ${day(finishedAtMs)}`}. Seite erstellt am ${day(madeAtMs)} mit Cloister ${version}, aus dem, was es aufgezeichnet hat.`,
  simulated: ({ kind }) =>
    kind === 'study'
      ? 'Simulierte Studie: Ihr Server war nicht attestiert.'
      : 'Simuliert: Alle Krankenhäuser waren auf einem Computer.',
  noResult: 'Es gibt noch kein Testergebnis.',
  heads: {
    learned: 'Was gelernt wurde',
    data: 'Mit wessen Daten',
    good: 'Wie gut es ist',
    wrong: 'Wo das Modell irrt',
    left: 'Was diesen Computer verließ',
    takenOut: 'Wer herausgenommen wurde',
    notProved: 'Was nicht nachgewiesen ist',
    card: 'Angaben zum Modell',
  },
  learned: (facts) => [
    facts.kind === 'sample'
      ? hasPair(facts.task)
        ? 'Zu erkennen, ob die Antwort auf eine bekannte medizinische Frage auch die Frage eines Menschen beantwortet.'
        : 'An einem Entlassbrief zu erkennen, ob in diesem Aufenthalt eine Venenthrombose oder Lungenembolie diagnostiziert wurde.'
      : specOf(facts.task).words.de.learned(answers(facts)),
    facts.hospitals === 0
      ? 'Es wurde auf einem Computer trainiert.'
      : `${facts.hospitals === null ? 'Krankenhäuser' : `${count(facts.hospitals)} ${facts.kind === 'study' ? '' : 'virtuelle '}Krankenhäuser`} trainierten gemeinsam in ${count(facts.rounds.done)} von ${count(facts.rounds.planned)} Runden.`,
    ...(facts.used === null
      ? []
      : [
          `Runden, die aus den Zeilen dieses Krankenhauses lernten: ${count(facts.used.rounds.length)}${facts.used.passes === null ? '' : `; Durchgänge durch sie: ${tenths(facts.used.passes)}`}.`,
        ]),
  ],
  data: ({ kind, data, hospitals }) => [
    data.train === null
      ? `${data.name}: Der Testdatensatz hat ${rows(data.test)}; aus ihm hat das Modell nie gelernt. Differential Privacy gilt für das Modell, nicht aber für die Testergebnisse und Anzahlen auf dieser Seite.`
      : `${data.name}: ${rows(data.train)} zum Lernen${data.validation === null ? '' : `, ${count(data.validation)} zum Verfolgen des Trainings`}, ${count(data.test)} zum Testen, aus denen es nie gelernt hat.`,
    {
      sample: 'Sie sind mitgelieferte Beispieldaten. Kein Patient eines Krankenhauses ist darunter.',
      own: `Sie sind ein registrierter Datensatz dieses Krankenhauses${hospitals === 0 ? '' : ', auf diesem Computer an virtuelle Krankenhäuser verteilt'}.`,
      trial:
        'Sie sind eine Datei dieses Krankenhauses, ohne Studie ausprobiert. Die gefundenen identifizierenden Angaben wurden geschwärzt.',
      study:
        'Sie sind die Zeilen dieses Krankenhauses. Die der anderen blieben dort; hier ist nichts über sie bekannt.',
    }[kind],
  ],
  worseOff: (hospitals) =>
    `Für ${list(hospitals)} ist es schlechter als das, was ${hospitals.length === 1 ? 'dieses Krankenhaus' : 'jedes dieser Krankenhäuser'} allein trainiert hätte.`,
  groups: 'Nach Gruppen, auf Testzeilen',
  groupColumns: ['Gruppe', 'Richtig', '95-%-KI'],
  noGroups: 'Die Daten haben keine Spalte für Personengruppen; niemand weiß also, ob es für jede gleich gut ist.',
  noMistakes: 'Es lag bei keiner Testzeile falsch.',
  left: ({ left }) =>
    left === null
      ? 'Nichts hat diesen Computer verlassen.'
      : `${bytes(left.bytes)} haben diesen Computer verlassen, ${left.isFlower ? 'an einen Flower-Server' : 'verschlüsselt für den Server der Studie'}. Zeilen wurden nicht gesendet. Die genehmigten Bedingungen erlauben nur Folgendes:`,
  takenOut: ({ takenOut }) =>
    takenOut === null
      ? ['Die gespeicherten Daten waren gesperrt, als diese Seite entstand; hier ist es daher nicht bekannt.']
      : takenOut.length === 0
        ? ['Niemand, dessen Zeilen benutzt wurden.']
        : takenOut.map(out),
  notProved: ({ isSimulated, server, kind, hiding, left }) => [
    'Dass es für Patienten anderer Orte oder Zeiten stimmt: Es wurde mit Zeilen getestet, die denen ähneln, aus denen es gelernt hat.',
    hiding === null
      ? 'Dass sich daraus nichts über eine Person erraten lässt. Es wurde ohne Differential Privacy trainiert, und Verschlüsselung schützt nur die Übertragung.'
      : `Dass sich daraus nichts über eine Person erraten lässt. Differential Privacy (Rauschen beim Training) begrenzt das: Wer das Modell hat, kann höchstens in etwa ${count(attackAccuracyPercent(hiding))} von 100 Fällen richtig raten, ob ${hiding.isByPerson === false ? 'eine bestimmte Zeile' : 'eine bestimmte Person'} in den Daten war; ein Münzwurf trifft in 50 (ε ${epsilon(hiding.epsilon)}).${hiding.isByPerson === undefined ? ' Ohne Personenschlüssel gilt das je Zeile.' : hiding.isByPerson ? '' : ' Wer mehrere Zeilen hat, ist schwächer geschützt.'}`,
    ...(isSimulated
      ? [
          kind === 'study'
            ? 'Dass der Server in einer echten Enklave lief: Seine Attestierung war simuliert.'
            : 'Alles, was Hardware, Netze oder die Trennung der Krankenhäuser betrifft: Sie waren simuliert.',
        ]
      : server !== null && server.class !== 'hardware'
        ? ['Dass der Server in einer echten Enklave lief: Kein Chip hat das direkt attestiert.']
        : []),
    ...(left?.isFlower === true ? ['Alles, was den Flower-Server betrifft: Er ist nicht attestiert.'] : []),
    ...(kind === 'study' ? ['Wie die Zeilen der anderen Krankenhäuser sind.'] : []),
  ],
  terms: {
    use: 'Gedacht für',
    notFor: 'Nicht für',
    model: 'Basismodell',
    adapter: 'Was trainiert wurde',
    data: 'Daten, SHA-256',
    length: 'Längster Text',
    repeat: 'Zum Wiederholen',
    version: 'Erstellt mit',
  },
  use: (facts) => specOf(facts.task).words.de.use,
  notFor: 'Entscheidungen über die Behandlung eines Patienten',
  adapter: ({ adapter, trainedNumbers }) =>
    `${adapterName(adapter, 'de')}${trainedNumbers === null ? '' : `, ${count(trainedNumbers)} Zahlen`}; das Basismodell blieb, wie es war`,
  length: (tokens) => `${count(tokens)} Token; längere verlieren ihr Ende`,
  repeat: ({ seed }) => `Startwert ${seed}`,
};
