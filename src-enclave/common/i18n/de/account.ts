// The German messages of a study's account that the app, the terminal and the reports share (../account-messages.ts).

export const account = {
  paused: 'Die Studienleitung hat die Studie angehalten.',
  pausedNext: 'Dieses Krankenhaus beendet seine laufende Arbeit und wartet dann. Es geht nichts verloren.',
  rows: {
    used: 'Das gemeinsame Modell wurde in {{parts, list}} mit den Zeilen dieses Krankenhauses trainiert.',
    linear: 'der linearen Stufe',
    steps_one: '{{count}} Schritt',
    steps_other: '{{count}} Schritten',
    rounds_one: '{{count}} Runde',
    rounds_other: '{{count}} Runden',
    none: 'Mit den Zeilen dieses Krankenhauses wurde kein gemeinsames Modell trainiert.',
    open: 'Runde {{round}} hat die Zeilen dieses Krankenhauses verwendet. Sie sind im Modell, wenn diese Runde abgeschlossen wird.',
    openSteps:
      'Runde {{round}} hat die Zeilen dieses Krankenhauses in {{steps}} verwendet. Sie sind im Modell, sofern diese Runde nicht verworfen wird.',
    possible: 'Ab Runde {{round}} kann das gemeinsame Modell enthalten, was dieses Krankenhaus gesendet hat.',
    possibleSteps:
      'Ab Runde {{round}} kann das gemeinsame Modell in bis zu {{steps}} mit den Zeilen dieses Krankenhauses trainiert worden sein.',
  },
  leaving: {
    training:
      'Der Austritt beendet die Studie für alle Krankenhäuser, weil zu wenige blieben. Die anderen behalten das bisher beste Modell, falls es eines gibt.',
    results:
      'Wenn dieses Krankenhaus jetzt austritt, gibt es keine gepoolten Testergebnisse, weil zu wenige Krankenhäuser blieben.',
    none: 'Die anderen Krankenhäuser machen ohne dieses weiter.',
  },
  ending: {
    round: 'Das Modell aus Runde {{round}} wird zum Ergebnis, nach weniger Runden, als die Bedingungen vorsehen.',
    partial: 'Noch ist keine Runde abgeschlossen. Deshalb wird das Modell in seinem jetzigen Stand zum Ergebnis.',
    cancel: 'Es gibt noch kein Modell. Deshalb wird die Studie ohne Ergebnis abgesagt.',
  },
} as const;
