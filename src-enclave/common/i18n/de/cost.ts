// The German sentences about a study's estimated cost.

export const cost = {
  title: 'Schätzung für diesen Computer',
  measuring: 'Geschwindigkeit dieses Computers wird gemessen',
  topics: { size: 'Grundlage', time: 'Dauer', traffic: 'Datenverkehr', memory: 'Arbeitsspeicher' },
  sources: { own: 'Ihre Daten', office: 'laut Studienleitung', assumed: 'angenommen' },
  size: '{{rows}} Trainingszeilen ({{ofRows}}) mit je {{tokens}} Token ({{ofTokens}})',
  testedSize: '{{rows}} Zeilen ({{ofRows}}) mit je {{tokens}} Token ({{ofTokens}})',
  time: 'etwa {{computeSeconds, seconds}} Rechenzeit bei jetziger Auslastung und {{networkSeconds, seconds}} Übertragung bei {{megabitsPerSecond}} Mbit/s, dazu das Warten auf die anderen',
  openLength: 'Eine leichte Aufgabe kann weniger als die Hälfte dieser Zeit brauchen, eine schwere ein Mehrfaches',
  traffic: 'etwa {{bytesUp, bytes}} gesendet und {{bytesDown, bytes}} empfangen',
  memory: 'etwa {{memoryBytes, bytes}} von {{availableBytes, bytes}}',
  atLimit: 'Ein Text mit der Höchstlänge von {{tokens}} Token braucht {{bytes, bytes}}',
  fitsQuantised:
    'Dieser Computer hat zu wenig Arbeitsspeicher. Wählen Sie {{weights}}-Gewichte, die {{memoryBytes, bytes}} brauchen.',
  tooLarge:
    'Dieser Computer hat zu wenig Arbeitsspeicher. Die Studie braucht einen größeren Computer, ein kleineres Modell oder kürzere Texte.',
  limitTooHigh:
    'Die Studie erlaubt {{tokens}} Token pro Text, aber nur {{fittingTokens}} passen in den Arbeitsspeicher dieses Computers. Längere Texte brauchen mehr Speicher oder eine Studie mit geringerer Höchstlänge.',
  truncated: 'Texte dieser Länge überschreiten die Höchstlänge der Studie und werden auf {{cutAt}} Token gekürzt.',
  weights: {
    label: 'Gewichte des Basismodells',
    help: 'Quantisierte Gewichte brauchen weniger Arbeitsspeicher und können etwas Genauigkeit kosten.',
    stored: 'Unverändert',
    int8: 'Quantisiert (int8)',
    int4: 'Quantisiert (int4)',
  },
} as const;
