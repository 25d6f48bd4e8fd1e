// The sentences of the page for colleagues, in the languages of the app. Short, for people who know medicine and not this program.

import { formatIn } from '../../protocol/words/number-format.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import { rightOfHundred } from '../../protocol/dp/dp-plan.ts';
import { adapterName } from '../adapter-name.ts';
import { hasPair, specOf } from '../../protocol/tasks/index.ts';
import type { PageFacts, TakenOut } from './page-facts.ts';

type Sentences = readonly string[];

export type PageWords = {
  readonly kicker: string;
  readonly made: (facts: PageFacts) => string;
  readonly simulated: (facts: PageFacts) => string;
  readonly noResult: string;
  readonly heads: Readonly<
    Record<'learned' | 'data' | 'good' | 'wrong' | 'left' | 'takenOut' | 'notProved' | 'card', string>
  >;
  readonly learned: (facts: PageFacts) => Sentences;
  readonly data: (facts: PageFacts) => Sentences;
  readonly worseOff: (hospitals: readonly string[]) => string;
  readonly groups: string;
  readonly groupColumns: readonly [string, string, string];
  readonly noGroups: string;
  readonly noMistakes: string;
  readonly left: (facts: PageFacts) => Sentences;
  readonly takenOut: (facts: PageFacts) => Sentences;
  readonly notProved: (facts: PageFacts) => Sentences;
  readonly terms: Readonly<
    Record<'use' | 'notFor' | 'model' | 'adapter' | 'data' | 'length' | 'repeat' | 'version', string>
  >;
  readonly use: (facts: PageFacts) => string;
  readonly notFor: string;
  readonly adapter: (facts: PageFacts) => string;
  readonly length: (tokens: number) => string;
  readonly repeat: (facts: PageFacts) => string;
};

function toolsFor(language: ResultLanguage) {
  const { count, epsilon, bytes, longDateOf: day, list } = formatIn(language);
  const either = new Intl.ListFormat(language, { type: 'disjunction' });
  const tenths = (value: number): string => value.toLocaleString(language, { maximumFractionDigits: 1 });
  return { count, tenths, epsilon, bytes, day, list, or: (items: readonly string[]): string => either.format(items) };
}

const en = ((): PageWords => {
  const { count, tenths, day, list, or, bytes, epsilon } = toolsFor('en');
  const rows = (number: number): string => `${count(number)} ${number === 1 ? 'row' : 'rows'}`;
  const answers = ({ labels }: PageFacts): string => or(labels.slice(0, 12).map((label) => `“${label}”`));
  const out = ({ certificate, atMs, rows: taken, rounds, isUnconfirmed }: TakenOut): string => {
    const used =
      rounds === null
        ? 'No round had used them.'
        : rounds.first === rounds.last
          ? `Round ${rounds.first} had used them; what it learned stays learned.`
          : `Rounds ${rounds.first} to ${rounds.last} had used them; what they learned stays learned.`;
    return `${rows(taken)} on ${day(atMs)} (certificate ${certificate}). ${used}${isUnconfirmed ? ' That learning from them has ended is not confirmed yet.' : ''}`;
  };
  return {
    kicker: 'For colleagues and the ethics board',
    made: ({ madeAtMs, finishedAtMs, version }) =>
      `${finishedAtMs === null ? 'Not finished' : `Trained until ${day(finishedAtMs)}`}. Page made on ${day(madeAtMs)} with Cloister ${version}, from what it wrote down.`,
    simulated: ({ kind }) =>
      kind === 'study'
        ? 'Simulated study: its server proved nothing about its hardware.'
        : 'Simulated: all hospitals were on one computer.',
    noResult: 'There is no test result yet.',
    heads: {
      learned: 'What was learned',
      data: 'On whose data',
      good: 'How good it is',
      wrong: 'Where it is wrong',
      left: 'What left',
      takenOut: 'Who was withdrawn',
      notProved: 'What is not proved',
      card: 'Facts about the model',
    },
    learned: (facts) => [
      facts.kind === 'sample'
        ? hasPair(facts.task)
          ? 'To tell whether the answer to a known medical question also answers the question of a person.'
          : 'To tell from a discharge letter whether a venous thrombosis or pulmonary embolism was found in that stay.'
        : specOf(facts.task).words.en.learned(answers(facts)),
      facts.hospitals === 0
        ? 'It was trained on one computer.'
        : `${facts.hospitals === null ? 'Hospitals' : `${count(facts.hospitals)} ${facts.kind === 'study' ? '' : 'virtual '}hospitals`} trained together in ${count(facts.rounds.done)} of ${count(facts.rounds.planned)} rounds.`,
      ...(facts.used === null
        ? []
        : [
            `Rounds that learned from this hospital’s rows: ${count(facts.used.rounds.length)}${facts.used.passes === null ? '' : `; passes over them: ${tenths(facts.used.passes)}`}.`,
          ]),
    ],
    data: ({ kind, data, hospitals }) => [
      `${data.name}: ${rows(data.train)} to learn from${data.validation === null ? '' : `, ${count(data.validation)} to follow the training`}, ${count(data.test)} to test with, which it never learned from.`,
      {
        sample: 'They are a sample that came with the program. No patient of a hospital is among them.',
        own: `They are a registered dataset of this hospital${hospitals === 0 ? '' : ', dealt to virtual hospitals on this computer'}.`,
        trial: 'They are a file of this hospital, tried without a study. Identifiers were masked.',
        study:
          'They are the rows of this hospital. Those of the others stayed with them, and nothing is known of them here.',
      }[kind],
    ],
    worseOff: (hospitals) =>
      `It serves ${list(hospitals)} worse than what ${hospitals.length === 1 ? 'it' : 'each'} would have trained alone.`,
    groups: 'By group, on test rows',
    groupColumns: ['Group', 'Right', '95% interval'],
    noGroups: 'The data has no column for groups of people, so nobody knows whether it is as good for each.',
    noMistakes: 'It got no test row wrong.',
    left: ({ left }) => {
      if (left === null) return ['Nothing left this computer.'];
      const { what, leastRows, isMasked, hasNoise, isFlower } = left;
      const sent = {
        adapters: 'They were adapters, counts and what a connection needs.',
        gradients: `They were gradients${leastRows === null ? '' : ` of ${count(leastRows)} or more rows each`}, counts and what a connection needs.${hasNoise ? '' : ' Text can be worked out from gradients of few rows.'}`,
        states: 'Among them are hidden states of the model, from which whoever opens them can recover text.',
      };
      return [
        `${bytes(left.bytes)} left this computer, ${isFlower ? 'for a Flower server' : 'all sealed for the study’s server'}. 0 bytes of them were rows.`,
        sent[what],
        ...(isMasked
          ? ['They were masked: the server could read the sum of all hospitals alone.']
          : isFlower
            ? ['Whoever runs that server could read them.']
            : []),
      ];
    },
    takenOut: ({ takenOut }) =>
      takenOut === null
        ? ['The stored data was locked when this page was made, so this is not known here.']
        : takenOut.length === 0
          ? ['Nobody whose rows were used.']
          : takenOut.map(out),
    notProved: ({ isSimulated, server, kind, hiding, left }) => [
      'That it is right for patients of other places or times: it was tested on rows like those it learned from.',
      hiding === null
        ? 'That nothing about a person can be guessed from it. Sealing protects what is sent, not what was learned.'
        : `That nothing about a person can be guessed from it. Noise bounds it: whoever has the model can tell whether a given ${hiding.isByPerson === false ? 'row' : 'person'} was in the data about ${count(rightOfHundred(hiding))} times in 100; a coin is right 50 times (ε ${epsilon(hiding.epsilon)}).${hiding.isByPerson === undefined ? ' Where the data does not say whose a row is, that holds for a row.' : hiding.isByPerson ? '' : ' A person with several rows is hidden less.'}`,
      ...(isSimulated
        ? [
            kind === 'study'
              ? 'That the server ran in a genuine enclave: its evidence was simulated.'
              : 'Anything about hardware, networks or isolation between hospitals: they were simulated.',
          ]
        : server !== null && server.class !== 'hardware'
          ? ['That the server ran in a genuine enclave: no chip itself said so.']
          : []),
      ...(left?.isFlower === true ? ['Anything about the Flower server: it shows no evidence of what it runs.'] : []),
      ...(kind === 'study' ? ['What the other hospitals’ rows are like.'] : []),
    ],
    terms: {
      use: 'Intended use',
      notFor: 'Not for',
      model: 'Base model',
      adapter: 'What was trained',
      data: 'Data, SHA-256',
      length: 'Longest text',
      repeat: 'To repeat it',
      version: 'Made with',
    },
    use: (facts) => specOf(facts.task).words.en.use,
    notFor: 'Decisions about the care of a patient',
    adapter: ({ adapter, trainedNumbers }) =>
      `${adapterName(adapter)}${trainedNumbers === null ? '' : `, ${count(trainedNumbers)} numbers`}; the base model stayed as it was`,
    length: (tokens) => `${count(tokens)} tokens; longer ones lose their end`,
    repeat: ({ seed }) => `seed ${seed}`,
  };
})();

const de = ((): PageWords => {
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
  return {
    kicker: 'Für Kolleginnen und Kollegen und die Ethikkommission',
    made: ({ madeAtMs, finishedAtMs, version }) =>
      `${finishedAtMs === null ? 'Nicht abgeschlossen' : `Trainiert bis ${day(finishedAtMs)}`}. Seite erstellt am ${day(madeAtMs)} mit Cloister ${version}, aus dem, was es aufgezeichnet hat.`,
    simulated: ({ kind }) =>
      kind === 'study'
        ? 'Simulierte Studie: Ihr Server hat nichts über seine Hardware bewiesen.'
        : 'Simuliert: Alle Krankenhäuser waren auf einem Computer.',
    noResult: 'Es gibt noch kein Testergebnis.',
    heads: {
      learned: 'Was gelernt wurde',
      data: 'Mit wessen Daten',
      good: 'Wie gut es ist',
      wrong: 'Wo es falsch liegt',
      left: 'Was diesen Computer verließ',
      takenOut: 'Wer herausgenommen wurde',
      notProved: 'Was nicht bewiesen ist',
      card: 'Angaben zum Modell',
    },
    learned: (facts) => [
      facts.kind === 'sample'
        ? hasPair(facts.task)
          ? 'Zu erkennen, ob die Antwort auf eine bekannte medizinische Frage auch die Frage eines Menschen beantwortet.'
          : 'An einem Entlassbrief zu erkennen, ob in diesem Aufenthalt eine Venenthrombose oder Lungenembolie gefunden wurde.'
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
      `${data.name}: ${rows(data.train)} zum Lernen${data.validation === null ? '' : `, ${count(data.validation)} zum Verfolgen des Trainings`}, ${count(data.test)} zum Testen, aus denen es nie gelernt hat.`,
      {
        sample: 'Sie sind ein Beispiel, das mit dem Programm kam. Kein Patient eines Krankenhauses ist darunter.',
        own: `Sie sind ein registrierter Datensatz dieses Krankenhauses${hospitals === 0 ? '' : ', auf diesem Computer an virtuelle Krankenhäuser verteilt'}.`,
        trial:
          'Sie sind eine Datei dieses Krankenhauses, ohne Studie ausprobiert. Identifizierende Angaben wurden maskiert.',
        study:
          'Sie sind die Zeilen dieses Krankenhauses. Die der anderen blieben dort; hier ist nichts über sie bekannt.',
      }[kind],
    ],
    worseOff: (hospitals) =>
      `Für ${list(hospitals)} ist es schlechter als das, was ${hospitals.length === 1 ? 'dieses Krankenhaus' : 'jedes dieser Krankenhäuser'} allein trainiert hätte.`,
    groups: 'Nach Gruppen, auf Testzeilen',
    groupColumns: ['Gruppe', 'Richtig', '95-%-Intervall'],
    noGroups:
      'Die Daten haben keine Spalte für Gruppen von Menschen; niemand weiß also, ob es für jede gleich gut ist.',
    noMistakes: 'Es lag bei keiner Testzeile falsch.',
    left: ({ left }) => {
      if (left === null) return ['Nichts hat diesen Computer verlassen.'];
      const { what, leastRows, isMasked, hasNoise, isFlower } = left;
      const sent = {
        adapters: 'Es waren Adapter, Anzahlen und das, was eine Verbindung braucht.',
        gradients: `Es waren Gradienten${leastRows === null ? '' : ` aus jeweils mindestens ${count(leastRows)} Zeilen`}, Anzahlen und das, was eine Verbindung braucht.${hasNoise ? '' : ' Aus Gradienten weniger Zeilen lässt sich Text errechnen.'}`,
        states:
          'Darunter sind verborgene Zustände des Modells, aus denen sich Text wiederherstellen lässt, wenn man sie öffnet.',
      };
      return [
        `${bytes(left.bytes)} haben diesen Computer verlassen, ${isFlower ? 'an einen Flower-Server' : 'alle für den Server der Studie versiegelt'}. 0 Byte davon waren Zeilen.`,
        sent[what],
        ...(isMasked
          ? ['Sie waren maskiert: Der Server konnte nur die Summe aller Krankenhäuser lesen.']
          : isFlower
            ? ['Wer diesen Server betreibt, konnte sie lesen.']
            : []),
      ];
    },
    takenOut: ({ takenOut }) =>
      takenOut === null
        ? ['Die gespeicherten Daten waren gesperrt, als diese Seite entstand; hier ist es daher nicht bekannt.']
        : takenOut.length === 0
          ? ['Niemand, dessen Zeilen benutzt wurden.']
          : takenOut.map(out),
    notProved: ({ isSimulated, server, kind, hiding, left }) => [
      'Dass es für Patienten anderer Orte oder Zeiten stimmt: Es wurde mit Zeilen getestet, die denen ähneln, aus denen es gelernt hat.',
      hiding === null
        ? 'Dass sich daraus nichts über einen Menschen erraten lässt. Versiegeln schützt, was gesendet wird, nicht, was gelernt wurde.'
        : `Dass sich daraus nichts über einen Menschen erraten lässt. Rauschen begrenzt es: Wer das Modell hat, kann in etwa ${count(rightOfHundred(hiding))} von 100 Fällen sagen, ob ${hiding.isByPerson === false ? 'eine bestimmte Zeile' : 'ein bestimmter Mensch'} in den Daten war; eine Münze trifft in 50 (ε ${epsilon(hiding.epsilon)}).${hiding.isByPerson === undefined ? ' Sagen die Daten nicht, wessen eine Zeile ist, gilt das für eine Zeile.' : hiding.isByPerson ? '' : ' Wer mehrere Zeilen hat, ist weniger verborgen.'}`,
      ...(isSimulated
        ? [
            kind === 'study'
              ? 'Dass der Server in einer echten Enklave lief: Sein Nachweis war simuliert.'
              : 'Alles, was Hardware, Netze oder die Trennung der Krankenhäuser betrifft: Sie waren simuliert.',
          ]
        : server !== null && server.class !== 'hardware'
          ? ['Dass der Server in einer echten Enklave lief: Kein Chip selbst hat es gesagt.']
          : []),
      ...(left?.isFlower === true
        ? ['Alles, was den Flower-Server betrifft: Er weist nicht nach, was er ausführt.']
        : []),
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
})();

export const pageWords: Readonly<Record<ResultLanguage, PageWords>> = { en, de };
