// The German text of the page for colleagues.

import { unattested } from './unattested.ts';

export const colleaguesPage = {
  kicker: 'Für Kolleginnen und Kollegen und die Ethikkommission',
  finished: 'Training abgeschlossen am {{day}}',
  unfinished: 'Training nicht abgeschlossen',
  made: '{{state}}. Erstellt am {{day}} mit Cloister {{version}} aus den Trainingsprotokollen.',
  simulatedStudy: 'Simulierte Studie: Ihr Server war nicht attestiert.',
  simulation: 'Simuliert: Alle Krankenhäuser waren auf einem Computer.',
  noResult: 'Es gibt noch kein Testergebnis.',
  heads: {
    learned: 'Aufgabe',
    data: 'Daten',
    good: 'Modellgüte',
    local: 'Lokales Ergebnis, auf den Testzeilen dieses Krankenhauses',
    localWrong: 'Häufige Fehler in diesem Krankenhaus',
    wrong: 'Häufige Fehler',
    left: 'Gesendete Daten',
    takenOut: 'Widerrufe',
    notProved: 'Einschränkungen',
    card: 'Angaben zum Modell',
  },
  learned: {
    samplePairs:
      'Das Modell hat gelernt zu erkennen, ob die Antwort auf eine bekannte medizinische Frage auch die Frage eines Patienten beantwortet.',
    sampleLetters:
      'Das Modell hat gelernt, an einem Entlassbrief zu erkennen, ob während des Aufenthalts eine Venenthrombose oder Lungenembolie diagnostiziert wurde.',
    central: 'Das Modell wurde auf einem einzelnen Computer trainiert.',
    federated: '{{hospitals}} haben {{done}} von {{planned}} Runden föderierten Trainings abgeschlossen.',
    uncounted: 'Die Krankenhäuser',
    hospitals: '{{count}} Krankenhäuser',
    virtual: '{{count}} virtuelle Krankenhäuser',
    used: 'Runden mit Daten dieses Krankenhauses: {{rounds}}{{epochs}}.',
    atMost: 'höchstens {{count}}',
    epochs: '; Epochen: {{epochs}}',
  },
  data: {
    testOnly:
      '{{name}}: Der Testdatensatz hat {{test}}; aus ihm hat das Modell nie gelernt. Differential Privacy gilt für das Modell, nicht aber für die Testergebnisse und Anzahlen auf dieser Seite.',
    sets: '{{name}}: {{train}} im Trainingsdatensatz{{validation}} und {{test}} im Testdatensatz. Der Testdatensatz wurde nicht zum Training verwendet.',
    validation: ', {{count}} im Validierungsdatensatz',
    sample: 'Die Daten sind mitgelieferte Beispieldaten und enthalten keine Patienten eines Krankenhauses.',
    own: 'Die Daten sind ein registrierter Datensatz dieses Krankenhauses.',
    divided:
      'Die Daten sind ein registrierter Datensatz dieses Krankenhauses, auf diesem Computer auf virtuelle Krankenhäuser verteilt.',
    trial:
      'Die Daten sind eine Datei dieses Krankenhauses, verwendet in einem Testlauf ohne Studie. Die erkannten identifizierenden Angaben wurden geschwärzt.',
    study:
      'Diese Zeilen stammen aus diesem Krankenhaus. Die Daten der anderen Krankenhäuser blieben dort und werden auf dieser Seite nicht beschrieben.',
  },
  worseOff_one:
    'Für {{hospitals, list}} ist das föderierte Modell schlechter als ein Modell, das dieses Krankenhaus nur mit eigenen Daten trainiert.',
  worseOff_other:
    'Für {{hospitals, list}} ist das föderierte Modell schlechter als ein Modell, das jedes dieser Krankenhäuser nur mit eigenen Daten trainiert.',
  noGroups:
    'Die Daten haben keine Spalte für Subgruppen. Daher ist unbekannt, ob das Modell für alle Patientengruppen gleich gut ist.',
  noMistakes: 'Das Modell hat alle Testzeilen richtig klassifiziert.',
  left: {
    nothing: 'Nichts hat diesen Computer verlassen.',
    sent: '{{bytes, bytes}} haben diesen Computer verlassen, {{where}}. {{what}} Die genehmigten Bedingungen erlauben nur Folgendes:',
    flower: 'an einen Flower-Server',
    server: 'verschlüsselt für den Server der Studie',
    states: 'Diese Studie sendet Hidden States, aus denen der Server die Texte rekonstruieren kann.',
    noRows: 'Zeilen wurden nicht gesendet.',
  },
  takenOut: {
    locked:
      'Widerrufe konnten nicht geprüft werden, weil die gespeicherten Daten beim Erstellen dieser Seite gesperrt waren.',
    none: 'Für die verwendeten Daten liegt kein Widerruf vor.',
    withdrawn: '{{rows}} am {{day}} nach Widerruf entfernt (Bescheinigung {{certificate}}).',
    fewPatients: 'Zeilen von weniger als {{min}} Patienten',
    unused: 'Die Zeilen wurden in keiner Trainingsrunde verwendet.',
    used_one: 'Die Zeilen wurden in Runde {{first}} verwendet. Der Widerruf macht dieses Training nicht rückgängig.',
    used_other:
      'Die Zeilen wurden in den Runden {{first}} bis {{last}} verwendet. Der Widerruf macht dieses Training nicht rückgängig.',
    unconfirmed: 'Es ist noch nicht bestätigt, dass das Training mit diesen Zeilen beendet ist.',
  },
  limits: {
    similarData:
      'Das Modell wurde nur an Daten getestet, die seinen Trainingsdaten ähneln. Für Patienten anderer Standorte oder Zeiträume kann es schlechter sein.',
    noPrivacy:
      'Das Modell kann Informationen über einzelne Patienten verraten. Es wurde ohne Differential Privacy trainiert, und Verschlüsselung verhindert das nicht.',
    privacy:
      'Differential Privacy (Rauschen beim Training) begrenzt, was das Modell über einzelne Patienten verrät, schließt es aber nicht aus: Wer das Modell hat, kann höchstens in etwa {{right}} von 100 Fällen richtig raten, ob {{whom}} in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}).',
    maybeRows: 'Ohne Patienten-ID gilt das je Zeile statt je Person.',
    onlyRows: 'Wer mehrere Zeilen hat, ist schwächer geschützt.',
    simulatedStudy:
      'Die Attestierung des Servers war simuliert. Es ist nicht nachgewiesen, dass er in einer echten Enklave lief.',
    simulation:
      'Die Krankenhäuser waren simuliert. Hardware, Netzwerke und die Isolation der Krankenhäuser wurden nicht geprüft.',
    noHardware:
      'Der Server wurde nicht direkt durch Hardware attestiert. Es ist nicht nachgewiesen, dass er in einer echten Enklave lief.',
    unattested: unattested.notice,
    flower: 'Der Flower-Server ist nicht attestiert. Seine Hardware und Software wurden daher nicht geprüft.',
    othersData: 'Dieses Krankenhaus kann die Daten der anderen Krankenhäuser nicht prüfen.',
  },
  terms: {
    use: 'Verwendungszweck',
    notFor: 'Nicht geeignet für',
    model: 'Basismodell',
    adapter: 'Adapter',
    data: 'Daten, SHA-256',
    length: 'Maximale Textlänge',
    repeat: 'Reproduzierbarkeit',
    version: 'Erstellt mit',
  },
  notFor: 'Entscheidungen über die Behandlung eines Patienten',
  adapter: '{{adapter}}; das Basismodell blieb unverändert',
  parameters: '{{count}} trainierte Parameter',
  length: '{{tokens}} Token; längere Texte werden gekürzt',
};
