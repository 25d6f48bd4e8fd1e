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
    example: 'Geben Sie wenige Wörter ein, etwa „Pleuraerguss“, um zuerst die Texte zu sehen, die das erwähnen.',
    mentions:
      'Die Suche findet Erwähnungen, auch Verneinungen wie „kein Erguss“. Ihre Labels bestimmen nach und nach die Reihenfolge.',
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
