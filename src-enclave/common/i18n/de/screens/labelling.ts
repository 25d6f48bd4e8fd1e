// The German translation of ../../en/screens/labelling.ts.

import type { labelling as english } from '../../en/screens/labelling.ts';
import type { Translation } from '../../message.ts';

export const labelling: Translation<typeof english> = {
  source: {
    title: 'Herkunft der Labels',
    column: 'Eine Spalte der Datei',
    here: 'In Cloister vergeben',
    byModel: 'Diese Labels stammen von einem Modell',
    question: 'Frage (optional)',
    labels: 'Labels, durch Kommas getrennt',
    usual: 'ja, nein',
    proposes:
      'Ein Modell wählt den nächsten Text. Das spart Labels, aber Differential Privacy deckt die Auswahl nicht ab.',
  },
  signed: 'Der Datensatz {{title}} ist registriert. Er hat noch keine Labels.',
  start: 'Labels vergeben',
  more: 'Weitere Labels',
  title: 'Label wählen',
  titleFor: 'Gesucht: {{description}}',
  text: 'Geschwärzter Text',
  labels: 'Labels',
  none: 'Keines trifft zu',
  next: 'Weiter',
  skip: 'Überspringen',
  undo: 'Rückgängig',
  finish: 'Beenden',
  study: 'Studie anlegen …',
  by: 'Bearbeitet von',
  count: '{{given}} von {{rows}} mit Label',
  skipped: 'Übersprungen',
  allRead: 'Sie haben alle Texte gesehen.',
  search: {
    label: 'Wonach suchen Sie?',
    submit: 'Sortieren',
    example: 'Geben Sie den Befund und andere Wörter dafür mit Kommas ein, etwa „Pleuraerguss, Hydrothorax“.',
    found: 'Die Beschreibung findet {{found}} von {{searched}} Texten. {{denied}} weitere verneinen den Befund nur.',
    unmeasured: 'Nicht gemessen',
    unmeasuredHelp:
      'Diese Zahlen beruhen allein auf der Beschreibung. Ihre Labels korrigieren sie, und ein Testlauf misst das Ergebnis.',
    tooLittle:
      'Die Beschreibung findet zu wenige Texte, um ein Modell zu beginnen. Ergänzen Sie andere Wörter für den Befund, oder labeln Sie weiter, damit Cloister allein aus Ihren Labels lernt.',
    phrases: { title: 'Texte je Ausdruck', phrase: 'Ausdruck', found: 'Gefunden', denied: 'Nur verneint' },
    statuses: { affirmed: 'Bejaht', past: 'Früher', uncertain: 'Unsicher', denied: 'Verneint', similar: 'Ähnlich' },
    all: 'Rangliste …',
    allTitle: 'Rangliste',
    allHelp:
      'Die Liste enthält {{count}} Texte ohne Label, der beste Treffer steht zuerst. Der Testdatensatz fehlt, damit seine Labels verblindet bleiben. Wählen Sie einen Text, um ihn zu labeln.',
    matches: 'Beste Treffer',
    ranking: 'Die Sortierung läuft: {{read}} von {{candidates}} Kandidaten sind gelesen.',
    none: 'Es wurden keine weiteren guten Treffer gefunden.',
    noHighlight: 'Nichts ist markiert, lesen Sie den ganzen Text. Texte des Testdatensatzes sind nie markiert.',
    off: 'Die Reihenfolge ist zufällig, weil Vorschläge beim Import ausgeschaltet wurden.',
  },
  gain: {
    unknown: 'Wie viele Labels nötig sind, ist noch nicht abschätzbar.',
    'too-few':
      'Der Testdatensatz hat zu wenige positive oder negative Texte, um den Nutzen weiterer Labels zu beurteilen: {{cases}} von {{aside}}, nötig sind {{needed}}.',
    unclear: 'Ob weitere Labels helfen, ist noch nicht klar.',
    helping: 'Weitere Labels verbessern das Modell noch.',
    level: 'Weitere Labels bringen wenig: Die letzte Verdopplung brachte weniger als {{gain}} AUROC.',
    'not-learning': 'Das Modell lernt nicht. Geht das Label aus dem Text hervor?',
    failed: 'Das Modell konnte die Texte nicht verarbeiten, daher ist die Reihenfolge zufällig.',
    next: 'Nächste Prüfung bei {{labels}} Labels.',
  },
  curve: {
    open: 'Lernkurve …',
    title: 'Lernkurve',
    chart: 'AUROC an {{aside}} Testtexten',
    labels: 'Trainingslabels',
    auroc: 'AUROC',
    high: 'Obere 95-%-Grenze',
    low: 'Untere 95-%-Grenze',
    chance: 'Zufall',
    doubling: 'Die letzte Verdopplung der Labels änderte die AUROC um {{difference}} (95-%-KI {{low}} bis {{high}}).',
    model:
      'Die Kurve zeigt ein schnelles lineares Modell, das ohne die Beschreibung auf Ihren Labels trainiert und bei {{labels}} Labels gemessen wurde. Ein Testlauf trainiert ein anderes Modell, daher kann sein Ergebnis abweichen.',
  },
  card: {
    title: 'Labeln',
    unlabelled: 'Noch keine Labels',
    unkept: 'Neue Labels sind noch in keiner Datensatzversion.',
    model: 'Labels von einem Modell',
    by: '{{name}} ({{rows}})',
    value: 'Labels von {{by}}. Ein Modell hat {{proposed}} der Texte ausgewählt; {{without}} haben kein Label.',
  },
  trial: {
    title: 'Testlauf mit Ihren Labels.',
    text: 'Der Lauf bleibt auf diesem Computer und wird am {{until}} gelöscht.',
  },
};
