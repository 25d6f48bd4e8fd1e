// Was sich über einzelne Menschen erfahren lässt, von wem, und wie eng Rauschen es begrenzt.

import type { privacy as english } from '../en/privacy.ts';
import type { Texts } from '../texts.ts';

export const privacy: Texts<typeof english> = {
  choice: {
    title: 'Menschen in den Daten',
    label: 'Rauschen, das jeden Menschen verbirgt',
    none: 'Kein Rauschen',
    noneHelp: 'Am genauesten. Nichts begrenzt, was das Modell über einzelne Menschen verrät.',
    asAsked: 'Wie die Studie es verlangt: ε {{epsilon}}',
    level: 'ε {{epsilon}}',
    guesses:
      'Wer das Modell bekommt, kann selbst bei Kenntnis aller übrigen Einträge in etwa {{right}} von 100 Fällen sagen, ob ein bestimmter Mensch in den Daten war. Eine Münze trifft in 50. Sagen die Daten nicht, wessen eine Zeile ist, gilt das für eine Zeile.',
    budget:
      'Dieser Datensatz hat ein Privatheitsbudget; ε {{spent}} von {{budget}} ist verbraucht. Ohne Rauschen darf nichts aus ihm lernen, und ein Lauf, für den das Budget nicht reicht, wird abgelehnt.',
  },
  sees: {
    title: 'Wer was erfahren kann',
    help: 'über die Zeilen dieses Krankenhauses',
    server: 'Der Server',
    operator: 'Wer den Server betreibt',
    others: 'Die anderen Krankenhäuser',
    office: 'Die Studienleitung',
    model: 'Wer das Modell bekommt',
    serverRounds: 'den Adapter dieses Krankenhauses nach jeder Runde. Er kann Spuren einzelner Menschen enthalten.',
    serverNoise: 'den Adapter dieses Krankenhauses nach jeder Runde, mit Rauschen darin, das jeden Menschen verbirgt.',
    serverSums: 'die Summe dessen, was alle Krankenhäuser gelernt haben, und keinen Teil davon.',
    serverSteps:
      'bei jedem Schritt einen Gradienten aus {{rows}} oder mehr Ihrer Zeilen. Aus Gradienten weniger Zeilen lässt sich Text errechnen.',
    serverStepSums:
      'bei jedem Schritt den mittleren Gradienten aller Krankenhäuser, und keinen Teil davon. Er kann zeigen, welche Wörter vorkommen, aber nicht wo.',
    serverNoisySums:
      'bei jedem Schritt die Summe der Gradienten aller Krankenhäuser, mit Rauschen darin, das jeden Menschen verbirgt.',
    serverSplit: 'was die ersten Schichten aus jedem Ihrer Texte machen. Daraus lässt sich Text zurückgewinnen.',
    operatorSealed:
      'versiegelte Nachrichten: wie groß sie sind und wann sie kommen. Das gilt, soweit die Nachweise des Servers tragen.',
    operatorAll: 'alles, was der Server sieht: Er beweist nichts über sich.',
    othersRounds: 'den gemeinsamen Adapter nach jeder Runde.',
    othersSteps: 'die neuen Werte nach jedem Schritt und damit den mittleren Gradienten aller, die teilnahmen.',
    othersSplit: 'den Adapter, den der Server trainiert hat.',
    othersKept: 'die Antworten des Modells auf ihre Fragen.',
    othersTwo: 'Bei zwei Krankenhäusern kann jedes den Teil des anderen errechnen.',
    officeCounts: 'den gemeinsamen Adapter jeder Runde und wie viele Beispiele jedes Krankenhaus gab.',
    officeSums: 'den gemeinsamen Adapter jeder Runde und wie viele Beispiele alle Krankenhäuser zusammen gaben.',
    officeKept: 'wie viele Beispiele jedes Krankenhaus gab.',
    unbounded: 'Ohne Rauschen begrenzt nichts, was es über einzelne Menschen verrät.',
    bounded:
      'in etwa {{right}} von 100 Fällen, ob ein bestimmter Mensch in den Daten war, selbst bei Kenntnis aller übrigen Einträge. Eine Münze trifft in 50 (ε {{epsilon}}). Sagen die Daten nicht, wessen eine Zeile ist, gilt das für eine Zeile.',
  },
  plainSplit:
    'Der Server fügt Rauschen hinzu, das jeden Menschen vor allen verbirgt, die das Modell bekommen, aber nicht vor dem Server selbst: Ob jemand in Ihren Daten war, errät man bestenfalls in etwa {{right}} von 100 Fällen, mit einer Münze in 50. Sagen die Daten nicht, wessen eine Zeile ist, gilt das für eine Zeile. Wer in zwei Krankenhäusern behandelt wurde, ist weniger verborgen.',
  plain:
    'Rauschen verbirgt jeden Menschen in Ihren Daten vor allen, die sehen, was hinausgeht, auch vor dem Server: Ob jemand darin war, errät man bestenfalls in etwa {{right}} von 100 Fällen, mit einer Münze in 50. Sagen die Daten nicht, wessen eine Zeile ist, gilt das für eine Zeile. Wer in zwei Krankenhäusern behandelt wurde, ist weniger verborgen.',
  run: {
    figure: 'ε {{epsilon}}',
    detail: 'wer darin war, errät man in {{right}} von 100 Fällen; eine Münze in 50',
    person:
      'Wer das Modell bekommt, kann höchstens in {{right}} von 100 Fällen sagen, ob ein bestimmter Mensch in den Daten war; eine Münze trifft in 50 (ε {{epsilon}}).',
    row: 'Wer das Modell bekommt, kann höchstens in {{right}} von 100 Fällen sagen, ob eine bestimmte Zeile in den Daten war; eine Münze trifft in 50 (ε {{epsilon}}). Nichts sagt, wessen eine Zeile ist: Ein Mensch mit mehreren Zeilen ist weniger verborgen.',
  },
};
