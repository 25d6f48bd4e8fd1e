// The German translation of ../../en/screens/privacy.ts.

import type { privacy as english } from '../../en/screens/privacy.ts';
import type { Translation } from '../../message.ts';

export const privacy: Translation<typeof english> = {
  choice: {
    title: 'Schutz der Patienten',
    label: 'Differential Privacy',
    none: 'Keine Differential Privacy',
    noneHelp:
      'Differential Privacy fügt beim Training Rauschen hinzu und begrenzt so, was ein Modell über eine Person verrät. Ohne sie ist das Modell am genauesten, kann aber Informationen über einzelne Patienten preisgeben.',
    asAsked: 'Wie die Studie es verlangt: ε {{epsilon}}',
    level: 'ε {{epsilon}}',
    description: 'Beschreibung des Labels „{{label}}“',
    descriptions: 'Beschreibungen der Labels',
    descriptionHelp:
      'Eine Beschreibung ist optional und hilft vor allem bei wenigen Beispielen. Nennen Sie jede Bezeichnung des Befunds in den Texten, etwa „Pleuraerguss, Hydrothorax“. Kopieren Sie nichts aus einer Patientenakte, denn die Beschreibung ist nicht geschützt.',
    guesses:
      'Differential Privacy fügt beim Training Rauschen hinzu; ein kleineres ε schützt stärker. Wer das Modell und alle übrigen Einträge kennt und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50. Ohne Patienten-ID gilt das je Zeile statt je Person.',
    budget:
      'Dieser Datensatz hat ein Privacy-Budget; ε {{spent}} von {{budget}} ist verbraucht. Jedes Training damit erfordert Differential Privacy, und ein Lauf, für den das Budget nicht reicht, wird abgelehnt.',
  },
  sees: {
    title: 'Wer was erfahren kann',
    help: 'über die Daten dieses Krankenhauses',
    server: 'Der Server',
    operator: 'Der Serverbetreiber',
    others: 'Die anderen Krankenhäuser',
    office: 'Die Studienleitung',
    model: 'Jeder, der das Modell hat',
    operatorSealed:
      'nur Größe und Zeitpunkt verschlüsselter Nachrichten, soweit auf die Attestierung des Servers Verlass ist.',
    operatorAll: 'alles, was der Server sieht, denn der Server ist nicht attestiert.',
    operatorMemory:
      'alles, was der Server sieht, denn die Richtlinie akzeptiert einen Server mit ungeschütztem Arbeitsspeicher.',
    othersRounds: 'das gemeinsame Modell nach jeder Runde.',
    othersSteps:
      'die aktualisierten Gewichte nach jedem Schritt und damit den mittleren Gradienten aller beteiligten Krankenhäuser.',
    othersSplit: 'den Adapter, den der Server trainiert hat.',
    othersKept: 'die Antworten des Modells auf ihre eigenen Fragen.',
    othersTwo: 'Bei zwei Krankenhäusern kann jedes das Update des anderen errechnen.',
    officeCounts: 'das gemeinsame Modell jeder Runde und mit wie vielen Zeilen jedes Krankenhaus trainiert hat.',
    officeSums:
      'das gemeinsame Modell jeder Runde und mit wie vielen Zeilen alle Krankenhäuser zusammen trainiert haben.',
    officeChooses: 'Sie wählt auch die Serversoftware, die jeden Text rekonstruieren kann.',
    officeKept: 'mit wie vielen Zeilen jedes Krankenhaus trainiert hat.',
    unbounded: 'möglicherweise Informationen über einzelne Patienten, da keine Differential Privacy verwendet wird.',
    bounded:
      'nur, was Differential Privacy zulässt (ε {{epsilon}}). Wer alle übrigen Einträge kennt und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50. Ohne Patienten-ID gilt das je Zeile statt je Person.',
  },
  run: {
    figure: 'ε {{epsilon}}',
    detail: 'ein Angreifer errät höchstens in {{right}} von 100 Fällen, ob jemand in den Daten war (Zufall: 50)',
    person:
      'Differential Privacy: Wer das Modell hat und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon}}).',
    row: 'Differential Privacy: Wer das Modell hat und rät, ob eine bestimmte Zeile in den Daten war, liegt höchstens in {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon}}). Es gibt keine Patienten-ID: Wer mehrere Zeilen hat, ist schwächer geschützt.',
  },
};
