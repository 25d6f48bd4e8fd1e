// The German messages about how a study ended (common/schemas/study/standing.ts).

export const endings = {
  completed: 'Die Studie hat alle Runden abgeschlossen',
  office: 'Die Studienleitung hat die Studie vorzeitig beendet',
  departure: 'Die Studie endete vorzeitig, weil nach dem Austritt von {{names, list}} zu wenige Krankenhäuser blieben',
  cancelled: 'Die Studienleitung hat die Studie abgesagt. Es gibt kein Modell',
  retired:
    'Die Studie wurde vor Cloister 0.5.0 erstellt und endete mit der Aktualisierung ihres Servers. Um weiter zu trainieren, erstellt die Studienleitung eine neue Studie',
  unknown: 'Die Studie endete vorzeitig. Der Grund wurde nicht aufgezeichnet',
  result: {
    round: 'Ihr Ergebnis ist das Modell aus Runde {{round}} von {{planned}}',
    linear: 'Ihr Ergebnis ist das Modell der linearen Stufe',
    steps_one: 'Ihr Ergebnis ist das Modell nach {{count}} Schritt der Runde {{round}} von {{planned}}',
    steps_other: 'Ihr Ergebnis ist das Modell nach {{count}} Schritten der Runde {{round}} von {{planned}}',
  },
  discarded_one: 'Der eine Schritt der unvollendeten Runde {{round}} wurde verworfen',
  discarded_other: 'Die {{count}} Schritte der unvollendeten Runde {{round}} wurden verworfen',
} as const;
