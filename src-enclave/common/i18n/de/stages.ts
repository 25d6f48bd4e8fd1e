// The German messages that say which stages ran, and who contributed to each (../stage-messages.ts).

export const stages = {
  title: 'Trainingsstufen',
  names: {
    linear: 'Lineare Stufe',
    training: 'Training',
    tuning: 'Fine-Tuning',
    head: 'Training des Klassifikationskopfs',
    selection: 'Modellauswahl',
  },
  stage: '{{name}}: {{details}}.',
  completed: 'abgeschlossen',
  length: {
    steps_one: '{{count}} Schritt',
    steps_other: '{{count}} Schritte',
    rounds_one: '{{count}} Runde',
    rounds_other: '{{count}} Runden',
  },
  hospitals_one: '{{count}} Krankenhaus',
  hospitals_other: '{{count}} Krankenhäuser',
  named: '{{who}} ({{names}})',
  partly: '{{hospital}} in {{own}} von {{count}}',
  abandoned: 'Die lineare Stufe wurde abgebrochen, und ihre Summen wurden verworfen.',
  abandonedBy_one:
    'Die lineare Stufe wurde abgebrochen, weil {{names, list}} ausfiel, ablehnte oder die eigenen Daten änderte.',
  abandonedBy_other:
    'Die lineare Stufe wurde abgebrochen, weil {{names, list}} ausfielen, ablehnten oder die eigenen Daten änderten.',
  sampled:
    'Die lineare Stufe nutzte eine Stichprobe der Trainingszeilen, weil nicht alle in den Arbeitsspeicher passten.',
  limited:
    'Hatte ein Krankenhaus mehr als {{rows}} Trainingszeilen, nutzte es in der linearen Stufe eine Stichprobe dieser Größe.',
  own: 'Die Daten dieses Krankenhauses waren in {{parts, list}} enthalten.',
  parts: {
    linear: '{{own}} von {{count}} Summen der linearen Stufe',
    steps: '{{own}} von {{count}} Trainingsschritten',
    rounds: '{{own}} von {{count}} Trainingsrunden',
    selection: '{{own}} von {{count}} Summen der Modellauswahl',
  },
  unknown:
    'Welche der geplanten Stufen liefen und wer zu ihnen beitrug, ist unbekannt, weil der Server keine Aufzeichnung gesendet hat.',
  keptUnknown: 'Es wurde nicht aufgezeichnet, ob die lineare Stufe oder das Modell mit Fine-Tuning behalten wurde.',
} as const;
