// The German messages that say which model a training kept (../kept-messages.ts).

export const kept = {
  outcomes: {
    kept: 'Das Modell mit Fine-Tuning wurde behalten.',
    discarded:
      'Das Fine-Tuning wurde verworfen, weil es das Ergebnis nicht verbessert hat. Das Modell ist die lineare Stufe.',
    'not-needed':
      'Es fand kein Fine-Tuning statt, weil keine Verbesserung mehr möglich war. Das Modell ist die lineare Stufe.',
    'few-labels':
      'Das Fine-Tuning lief nicht, weil zu wenige positive Fälle vorliegen, um es zu beurteilen. Das Modell ist die Beschreibung, korrigiert durch die Labels.',
    'not-judged':
      'Das Fine-Tuning lief nicht, weil zu wenige positive Fälle vorliegen, um es zu beurteilen. Das Modell ist die lineare Stufe.',
    'not-reached':
      'Das Modell ist die lineare Stufe, die gespeichert wurde, bevor ein Ergebnis des Fine-Tunings vorlag.',
    'head-only':
      'Es fand kein Fine-Tuning statt, weil nur der Klassifikationskopf trainiert werden sollte. Das Modell ist die lineare Stufe.',
    'head-steps': 'Es fand kein Fine-Tuning statt: Nur der Klassifikationskopf wurde trainiert.',
  },
  round: 'Anhand des Validierungsdatensatzes wurde das Modell aus Runde {{round}} behalten.',
  models: {
    'fine-tuned': 'Modell mit Fine-Tuning',
    'linear-stage': 'Lineare Stufe',
    head: 'Trainierter Klassifikationskopf',
  },
  marked: '{{model}} (behalten)',
  keywordSearch: 'Stichwortsuche',
  thisModel: 'Dieses Modell',
  extractor: 'Linearer Extraktor',
  scored: 'Bewertet: {{model}}',
  discarded: 'Adapter allein (verworfen)',
  discardedWithoutFolds: 'Adapter allein (verworfen; ohne Kreuzvalidierung)',
  eachFold: 'Je Fold behaltenes Modell',
  falsePositives: 'Falsch positiv',
  title: 'Modelle auf denselben Testzeilen',
  help: 'Die lineare Stufe trainiert einen Klassifikator, ohne das Sprachmodell zu verändern. Das Fine-Tuning passt auch das Sprachmodell an.',
} as const;
