// Was sich über einzelne Personen erfahren lässt, von wem, und wie eng Rauschen es begrenzt.

import type { privacy as english } from '../en/privacy.ts';
import type { Texts } from '../texts.ts';

export const privacy: Texts<typeof english> = {
  choice: {
    title: 'Personen in den Daten',
    label: 'Rauschen, das jede Person schützt',
    none: 'Kein Rauschen',
    noneHelp: 'Am genauesten. Nichts begrenzt, was das Modell über einzelne Personen verrät.',
    asAsked: 'Wie die Studie es verlangt: ε {{epsilon}}',
    level: 'ε {{epsilon}}',
    guesses:
      'Wer das Modell bekommt, kann selbst bei Kenntnis aller übrigen Einträge in etwa {{right}} von 100 Fällen sagen, ob eine bestimmte Person in den Daten war. Ein Münzwurf trifft in 50. Ohne Personenschlüssel gilt das je Zeile.',
    budget:
      'Dieser Datensatz hat ein Datenschutzbudget; ε {{spent}} von {{budget}} ist verbraucht. Ohne Rauschen darf nichts aus ihm lernen, und ein Lauf, für den das Budget nicht reicht, wird abgelehnt.',
  },
  sees: {
    title: 'Wer was erfahren kann',
    help: 'über die Zeilen dieses Krankenhauses',
    server: 'Der Server',
    operator: 'Wer den Server betreibt',
    others: 'Die anderen Krankenhäuser',
    office: 'Die Studienleitung',
    model: 'Wer das Modell bekommt',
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
    unbounded: 'Ohne Rauschen begrenzt nichts, was es über einzelne Personen verrät.',
    bounded:
      'in etwa {{right}} von 100 Fällen, ob eine bestimmte Person in den Daten war, selbst bei Kenntnis aller übrigen Einträge. Ein Münzwurf trifft in 50 (ε {{epsilon}}). Ohne Personenschlüssel gilt das je Zeile.',
  },
  plainSplit:
    'Der Server fügt Rauschen hinzu, das jede Person vor allen verbirgt, die das Modell bekommen, aber nicht vor dem Server selbst: Ob jemand in Ihren Daten war, errät man bestenfalls in etwa {{right}} von 100 Fällen, per Münzwurf in 50. Ohne Personenschlüssel gilt das je Zeile. Wer in zwei Krankenhäusern behandelt wurde, ist schwächer geschützt.',
  plainOffice: 'Diese Garantie gilt nicht, wenn Studienleitung und Server zusammenarbeiten.',
  plain:
    'Rauschen verbirgt jede Person in Ihren Daten vor allen, die sehen, was hinausgeht, auch vor dem Server: Ob jemand darin war, errät man bestenfalls in etwa {{right}} von 100 Fällen, per Münzwurf in 50. Ohne Personenschlüssel gilt das je Zeile. Wer in zwei Krankenhäusern behandelt wurde, ist schwächer geschützt.',
  run: {
    figure: 'ε {{epsilon}}',
    detail: 'wer darin war, errät man in {{right}} von 100 Fällen; per Münzwurf in 50',
    person:
      'Wer das Modell bekommt, kann höchstens in {{right}} von 100 Fällen sagen, ob eine bestimmte Person in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon}}).',
    row: 'Wer das Modell bekommt, kann höchstens in {{right}} von 100 Fällen sagen, ob eine bestimmte Zeile in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon}}). Es gibt keinen Personenschlüssel: Wer mehrere Zeilen hat, ist schwächer geschützt.',
  },
};
