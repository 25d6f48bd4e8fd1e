// The German translation of ../../en/screens/generate.ts.

import type { generate as english } from '../../en/screens/generate.ts';
import type { Translation } from '../../message.ts';

export const generate: Translation<typeof english> = {
  needsModel: 'Sie brauchen ein generatives Modell',
  suggested: 'Ein kleines englisches Modell: {{size}} von {{host}}. Ihre Daten werden nicht gesendet.',
  download: 'Modell herunterladen',
  otherModel: 'Anderes Modell hinzufügen …',
  epochs: 'Epochen',
  epochsHelp: 'Durchläufe durch die Trainingsbeispiele',
  rate: 'Lernrate',
  rateHelp: 'Wie stark jeder Schritt das Modell ändert',
  estimating: 'Zeit und Arbeitsspeicher werden geschätzt …',
  needs: 'Schätzung: {{time}} und {{memory}} der {{available}} Arbeitsspeicher dieses Computers.',
  tooLarge: 'Das Training braucht mindestens {{memory}}, nutzbar sind aber nur {{available}}.',
  smaller: 'Wählen Sie ein kleineres Modell.',
  cut: 'Etwa {{share}} der Beispiele überschreiten die Grenze von {{tokens}} Tokens und würden abgeschnitten. Kürzen Sie sie.',
  noResponses:
    'Jedes Beispiel braucht eine Eingabe und eine Antwort. Wählen Sie diese zwei Spalten oder eine Chat-Datei (messages, ShareGPT oder Alpaca).',
  tooFew:
    'Ein Testlauf braucht mindestens {{least}} Beispiele, diese Datei hat aber {{rows}}. Fügen Sie weitere hinzu.',
  mostRows: 'Ein Testlauf nutzt höchstens {{rows}} Beispiele. Importieren Sie die Datei, um mehr zu nutzen.',
  toExport: 'Für ein exportierbares Modell beginnen Sie mit „Vollständiger Import …“.',
  testRun: 'Testlauf starten …',
  onDataset: 'Sie können das Modell behalten und exportieren, sobald der Datensatz eine Erlaubnis hat.',
  loss: {
    training: 'Training',
    validation: 'Validierung',
    step: 'Schritt',
    caption: 'Niedriger ist besser. Steigt die Validierungskurve, liegt Überanpassung vor.',
  },
  chat: {
    title: 'Chat',
    help: 'Das Gespräch wird nicht gespeichert. Antworten können falsch sein.',
    message: 'Nachricht',
    send: 'Senden',
    stop: 'Antwort stoppen',
    clear: 'Neuer Chat',
    trained: 'Trainiertes Modell',
    base: 'Basismodell, vor dem Training',
    read: 'Nach der Schwärzung:',
    waiting: 'Wartet …',
    writing: 'Schreibt …',
    cut: 'Abgeschnitten: zu lang oder wiederholt sich',
    redrafted: 'Ersetzt einen fehlerhaften ersten Entwurf. Prüfen Sie die Antwort genau.',
    stopped: 'Vorzeitig gestoppt',
    tooLong: 'Das Gespräch ist für dieses Modell zu lang. Kürzen Sie die Nachricht oder beginnen Sie einen neuen Chat.',
  },
  unfit: {
    encoder: {
      title: 'Dieses Modell kann keinen Text generieren.',
      todo: 'Wählen Sie ein generatives Modell, etwa SmolLM2.',
    },
    memory: {
      title: 'Dieser Computer hat zu wenig Arbeitsspeicher für das Modell.',
      todo: 'Wählen Sie ein kleineres Modell oder kürzere Texte.',
    },
    choose: 'Anderes Modell wählen',
    text: 'Dieser Lauf lässt sich mit seinem Modell nicht fortsetzen.',
  },
};
