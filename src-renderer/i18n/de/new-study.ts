// The German translation of ../en/new-study.ts.

import type { newStudy as english } from '../en/new-study.ts';
import type { Texts } from '../texts.ts';

export const newStudy: Texts<typeof english> = {
  open: 'Studie anlegen …',
  fromRun: 'Studie aus diesem Lauf anlegen …',
  like: {
    offer: 'Echte Krankenhäuser können mit denselben Einstellungen trainieren.',
    create: 'Studie aus dieser Simulation anlegen',
    title: 'Diese Studie beruht auf Ihrer Simulation.',
    text: 'Sie verwendet dieselben Trainingseinstellungen, auch solche, die dieses Formular nicht zeigt. Abweichungen werden bei den Bedingungen genannt.',
  },
  help: 'Dieser Computer übernimmt die Studienleitung. Sie prüfen die Bedingungen, bevor die Studie angelegt wird.',
  fields: {
    title: 'Titel',
    office: 'Studienleitung',
    purpose: 'Zweck',
    task: 'Aufgabe',
    labels: 'Labels',
    extracted: 'Formular',
    model: 'Basismodell',
    licence: 'Modelllizenz',
    adapter: 'Trainingsmethode',
    maxTokens: 'Maximale Textlänge (Token)',
    hospitals: 'Trainierende Krankenhäuser',
    validators: 'Nur validierende Krankenhäuser',
    feasibility: 'Zuerst Zeilen und Labels zählen; ich entscheide dann, ob trainiert wird',
    results: 'Testergebnisse für die Studienleitung',
    jsonFields: 'Auszuwertende JSON-Felder (optional)',
    compareAlone: 'Mit rein lokalem Training jedes Krankenhauses vergleichen',
    together: 'Trainingsmodus',
    hasMasks: 'Was der Server sieht',
    epsilon: 'Differential Privacy',
    serving: 'Art des Servers',
    server: 'Serveradresse',
    policy: 'Datei mit der Attestierungsrichtlinie',
  },
  purposeOf: 'Ein Modell trainieren, das „{{description}}“ in klinischen Texten findet.',
  jsonFieldsHelp: 'Bei JSON-Antworten erhalten Sie den F1-Wert für jedes genannte Feld, etwa wirkstoff, dosis.mg.',
  learned: 'Aufgabe und Modell',
  label: 'Label {{number}}',
  meaning: 'Definition von Label {{number}}',
  addLabel: 'Label hinzufügen',
  removeLabel: 'Label {{number}} entfernen',
  modelHelp: 'Jedes Krankenhaus muss dieses Modell unter demselben Namen hinzufügen.',
  more: 'Weitere Trainingsoptionen',
  steps: 'Synchrones Training',
  stepsHelp: 'Alle Krankenhäuser sind gleichzeitig online. Am genauesten.',
  rounds: 'Training in Runden',
  roundsHelp: 'Jedes Krankenhaus trainiert nach eigenem Zeitplan.',
  maxTokensHelp: 'Leer lassen, um Texte vollständig zu lesen.',
  namesHelp: 'Ein Name je Zeile, etwa Universitätsklinikum Köln.',
  names_one: '{{count}} Krankenhaus: {{names}}',
  names_other: '{{count}} Krankenhäuser: {{names}}',
  results: {
    pooled: 'Summe aller Krankenhäuser',
    'by-hospital': 'Summe und jedes Krankenhaus, das zustimmt',
    none: 'Keine',
  },
  protection: 'Datenschutz und Sicherheit',
  masks: 'Nur die Summe',
  masksHelp:
    'Sichere Aggregation: Der Server sieht nur die Summe aller Krankenhäuser. Dafür sind mindestens drei nötig.',
  sealed: 'Das Update jedes Krankenhauses',
  sealedHelp: 'Updates werden verschlüsselt übertragen; der Server kann sie lesen.',
  attested: 'Echte Studie, attestierter Server',
  attestedHelp: 'Die Hardware des Servers weist nach, welche Software er ausführt.',
  recommended: 'Empfohlen',
  unattested: 'Echte Studie, gewöhnlicher Server',
  unattestedHelp:
    'Der Server ist nicht attestiert. Sein Betreiber sieht die Summen aller Krankenhäuser und das Modell.',
  unattestedNeeds:
    'Dafür sind sichere Aggregation, mindestens drei Krankenhäuser und ein von der Studienleitung unabhängiger Betreiber nötig. Sie können später keine Krankenhäuser hinzufügen. Ohne Differential Privacy kann die Studie nicht weitergehen, wenn eines sie verlässt. Die IT eines Krankenhauses kann solche Studien verbieten.',
  here: 'Simuliert, auf diesem Computer',
  hereHelp: 'Cloister führt den Server aus, ohne Attestierung. Für öffentliche oder erfundene Daten.',
  simulated: 'Simuliert, auf einem anderen Computer',
  simulatedHelp: 'Ein Betreiber führt den Server aus, ohne Attestierung. Für öffentliche oder erfundene Daten.',
  blocked: {
    sealed: 'Ein nicht attestierter Server darf das Update eines einzelnen Krankenhauses nicht sehen.',
    byHospital: 'Ein nicht attestierter Server darf die Ergebnisse eines einzelnen Krankenhauses nicht sehen.',
    extractor:
      'Dieses Modell extrahiert mit Worthäufigkeiten, in denen ein nicht attestierter Server einen Namen nachschlagen könnte. Wählen Sie ein generatives Modell.',
    split:
      'Ihre Simulation verwendet Split Learning, aus dem ein nicht attestierter Server Texte rekonstruieren könnte.',
    fewHospitals: 'Ein nicht attestierter Server braucht mindestens drei trainierende Krankenhäuser.',
    fewValidators: 'Ein nicht attestierter Server braucht mindestens drei nur validierende Krankenhäuser oder keines.',
  },
  addressHere:
    '127.0.0.1 ist nur von diesem Computer aus erreichbar. Für andere Computer geben Sie seinen Netzwerknamen ein.',
  address: 'Fragen Sie den Serverbetreiber. Beispiel: wss://study.example.org:7443.',
  policyHelp:
    'Legt fest, welche Server-Hardware und -Software die Krankenhäuser zulassen. Sie erhalten die Datei vom Serverbetreiber.',
  showTerms: 'Bedingungen prüfen',
  termsHelp: 'Die Krankenhäuser sehen diese Bedingungen. Nach dem Anlegen der Studie können Sie sie nicht mehr ändern.',
  make: 'Studie anlegen',
  back: 'Zurück zum Formular',
  toChange: 'Korrigieren Sie zuerst diese Angaben',
  problems: {
    missing: 'Dies ist ein Pflichtfeld.',
    fewLabels: 'Geben Sie mindestens zwei Labels ein.',
    noLabel: 'Geben Sie mindestens ein Label ein.',
    labelTwice: 'Das Label „{{what}}“ kommt doppelt vor. Entfernen Sie das Duplikat.',
    meaningAlone: 'Geben Sie ein Label für die Definition „{{what}}“ ein.',
    headWrites: 'Ein generatives Modell hat keinen Klassifikationskopf. Wählen Sie eine andere Trainingsmethode.',
    badName: 'Der Name „{{what}}“ braucht einen Buchstaben oder eine Ziffer und darf höchstens 120 Zeichen haben.',
    hiddenCharacter: 'Der Name „{{what}}“ enthält ein unsichtbares Zeichen oder Steuerzeichen. Tippen Sie ihn neu ein.',
    namesAlike:
      '„{{what}}“ ähnelt einem anderen Namen in der Studie zu sehr. Ergänzen Sie bei einem der beiden den Ort.',
    nameTwice: '{{what}} kommt doppelt vor. Geben Sie jedem Krankenhaus einen eigenen Namen.',
    fewHospitals: 'Geben Sie mindestens zwei Krankenhäuser ein, eines je Zeile.',
    fewForMasks:
      'Sichere Aggregation braucht drei Krankenhäuser. Fügen Sie eines hinzu, oder lassen Sie den Server jedes Update sehen.',
    needsResults:
      'Validierende Krankenhäuser und der Vergleich brauchen Testergebnisse. Wählen Sie, welche die Studienleitung erhält, oder entfernen Sie beide Optionen.',
    aloneHasNoNoise:
      'Das eigene Modell eines Krankenhauses wird ohne Differential Privacy trainiert. Verzichten Sie auf den Vergleich oder auf Differential Privacy.',
    noiseNeedsMasks:
      'Beim synchronen Training braucht Differential Privacy sichere Aggregation. Wählen Sie „Nur die Summe“, oder trainieren Sie in Runden.',
    badAddress: 'Geben Sie die Adresse als ws://NAME:PORT ein, mit TLS als wss://NAME:PORT.',
    plainAddress:
      'Ein Server auf diesem Computer verwendet kein TLS. Beginnen Sie die Adresse mit ws://. Nachrichten werden trotzdem verschlüsselt.',
    portTaken: 'Dieser Port ist nicht verfügbar. Setzen Sie eine andere Portnummer über 1024 ans Ende der Adresse.',
    noPolicy: 'Wählen Sie die Datei mit der Attestierungsrichtlinie.',
  },
};
