// German messages for problems with an import and with its individual rows.

export const importProblems = {
  rows: {
    ragged:
      'die Zahl der Felder weicht von der Kopfzeile ab. Suchen Sie ein Trennzeichen oder einen Zeilenumbruch in einem Text ohne Anführungszeichen.',
    quote: 'ein Anführungszeichen wird nicht geschlossen oder schließt die folgenden Zeilen ein.',
    letter: 'das Dokument lässt sich nicht öffnen.',
    nul: 'die Zeile enthält ein NUL-Zeichen.',
    'not-json': 'die Zeile ist kein gültiges JSON.',
    'not-an-object': 'die Zeile ist kein Objekt mit benannten Feldern.',
    'too-deep': 'die Zeile ist zu tief verschachtelt.',
    'too-many-columns': 'die Zeile hat zu viele Spalten.',
    messages: 'die Nachrichten sind kein reines Textgespräch. Werkzeugaufrufe und Bilder werden nicht unterstützt.',
    'repeated-id': 'die Zeile hat dieselbe Kennung wie eine frühere Zeile.',
    attachment: 'der Anhang ist nicht lesbar.',
    reference: 'die Zeile verweist auf einen fehlenden Eintrag.',
    'too-long': 'die Zeile ist zu lang.',
    encoding: 'die Zeile hat nicht die gewählte Kodierung.',
  },
  earlier: {
    left: 'Labels oder Formulare, die nur in Version {{version}} stehen: {{rows}}.',
    unmatched: 'Die neue Datei hat keine Zeile, in der geschwärzter Text, Record-ID und Patient übereinstimmen.',
    ambiguous: 'Mehrere Zeilen haben denselben geschwärzten Text, und keine Record-ID unterscheidet sie.',
    redefined:
      'Aufgabe, Frage, Labels oder Felder haben sich geändert. Werte unveränderter Felder sind in ihren Formularen vorausgefüllt.',
    conflict: 'Die neue Datei hat für diese Zeilen andere Werte, und diese werden verwendet.',
    identifier: 'Diese Formulare enthalten ein identifizierendes Merkmal, das der neue Import nicht hat.',
    damaged: 'Die gespeicherten Zeilen lassen sich nicht lesen. Stellen Sie eine Sicherung wieder her.',
    moved:
      'Zeilen darunter, die jetzt in einem anderen Teildatensatz liegen: {{rows}}. Testen Sie kein früheres Modell mit dieser Version. Testergebnisse können verzerrt sein, wenn ein Modell diese Zeilen ausgewählt oder vorausgefüllt hat.',
  },
  rules: {
    unanswered: 'Dieser Schritt ist noch nicht abgeschlossen.',
    'join-open': 'Es ist unklar, welche Spalte die Dokumente nennt. Wählen Sie eine davon: {{columns}}.',
    'no-text': 'Wählen Sie die Spalte, die den Text enthält.',
    'two-texts': 'Wählen Sie nur eine Textspalte.',
    'no-pair': 'Diese Aufgabe braucht eine zweite Textspalte.',
    'no-answer': 'Wählen Sie die Spalte mit dem Label oder der Antwort.',
    'cannot-label':
      'Cloister vergibt Labels nur für ganze Texte. Markieren Sie Textstellen oder schreiben Sie Antworten in Label Studio, doccano, Prodigy oder BRAT, und importieren Sie den Export.',
    'answer-and-labels':
      'Wählen Sie entweder eine Label-Spalte, oder vergeben Sie die Labels in Cloister, aber nicht beides.',
    'labels-wrong': 'Nennen Sie {{fewest}} bis {{most}} verschiedene Labels, etwa: ja, nein',
    'no-fields': 'Definieren Sie die Felder des Formulars, oder wählen Sie die Spalten mit ihren Werten.',
    'dates-needed':
      'Das Formular hat ein Datumsfeld, daher müssen Datumsangaben ungeschwärzt gelesen werden. Behalten Sie sie, oder lassen Sie dieses Feld weg. Auch Geburtsdaten bleiben erhalten, wenn Sie sie nicht einzeln schwärzen.',
    'two-uses': 'Nur eine Spalte kann als „{{use}}“ verwendet werden.',
    'unknown-column': 'Die Datei hat keine Spalte „{{column}}“.',
    'pair-not-used': 'Diese Aufgabe verwendet keinen zweiten Text. Wählen Sie die Spalte ab.',
    'years-order': 'Das Endjahr liegt vor dem Startjahr.',
    'no-date-column': 'Das Filtern nach Jahren braucht eine Datumsspalte.',
    'no-whole-row':
      'Keine Zeile hat sowohl Text als auch Label oder Antwort: {{withoutText}} haben keinen Text, {{withoutAnswer}} nur einen Text. Wählen Sie andere Spalten, oder exportieren Sie beides in derselben Zeile.',
    'nothing-left': 'Es bleiben keine Zeilen übrig. Erweitern Sie den Zeitraum, oder wählen Sie andere Spalten.',
    'answer-empty':
      'Die Label- oder Antwortspalte ist in {{percent}} % der Zeilen leer. Diese Zeilen sind nicht nutzbar; wählen Sie eine andere Spalte.',
    'answer-sparse': 'Die Label- oder Antwortspalte ist in vielen Zeilen leer.',
    'one-answer': 'Alle Zeilen haben dasselbe Label, daher kann das Modell nichts lernen.',
    'consent-refused':
      'Laut „{{column}}“ haben einige Patienten nicht eingewilligt. Betroffene Zeilen: {{rows}}. Bestätigen Sie die vorgeschlagene Zuordnung, um sie auszulassen.',
    'rows-restricted':
      'Einige Dokumente haben die Vertraulichkeitsstufe „restricted“ oder „very restricted“. Bestätigen Sie die vorgeschlagene Zuordnung, um sie auszulassen, sofern Ihre Erlaubnis sie nicht abdeckt.',
    'consent-unconfirmed': 'Die Zuordnung der Einwilligungen wurde noch nicht bestätigt.',
    'consent-unanswered':
      'Cloister weiß nicht, was diese Werte über die Einwilligung der Patienten aussagen: {{values}}.',
    'consent-doubted': 'Zu den Einwilligungen liegt eine Warnung vor. Bis Sie sie bestätigen, wird nichts geändert.',
    'id-kind-needed':
      'Ablehnungen betreffen IDs, die auch ein anderer Datensatz hat. Geben Sie an, ob es dieselben Patienten sind.',
    'label-values': 'Geben Sie an, was diese Werte in den Label-Spalten bedeuten: {{values}}.',
    'label-names': 'Geben Sie {{positions}} verschiedene Namen ein, einen je Position der Vektoren, oder keinen.',
    'answer-lists': 'Diese Spalte enthält Listen von Labels. Wählen Sie die Aufgabe „Multi-Label-Klassifikation“.',
    'too-many-answers':
      'Diese Spalte hat mehr als 2.000 verschiedene Labels. Prüfen Sie, ob es die richtige Spalte ist. Wählen Sie für Freitext die Aufgabe „Textgenerierung“.',
    'answers-alike':
      '{{others}} von {{answers}} Labels unterscheiden sich von einem anderen nur durch Groß- und Kleinschreibung oder einen Punkt.',
    'too-few-people': 'Dieser Datensatz hat {{people}} Patienten; mindestens {{fewest}} sind nötig.',
    'reading-unconfirmed': 'Prüfen Sie, wie die Datei gelesen wurde, und bestätigen oder korrigieren Sie es.',
    'sample-unread':
      'Sie haben {{read}} von {{wanted}} geschwärzten Texten einer Zufallsstichprobe geprüft. Nur diese Prüfung zeigt, ob Identifikatoren übersehen wurden.',
    'sample-left':
      'In {{texts}} von {{read}} geprüften Texten wurden Identifikatoren übersehen; diese sind jetzt überall geschwärzt. Bis zu {{percent}} % aller Texte können übersehene Identifikatoren enthalten haben.',
    'language-not-covered':
      'Die De-Identifizierung unterstützt Englisch, Französisch, Deutsch, Spanisch und Chinesisch, aber {{percent}} % der Texte scheinen eine andere Sprache zu haben ({{language}}).',
    'language-unknown':
      'Die Sprache der meisten Texte ließ sich nicht erkennen. Die De-Identifizierung unterstützt Englisch, Französisch, Deutsch, Spanisch und Chinesisch.',
    undecided: 'Entscheiden Sie über diese Identifikatoren: {{classes}}',
    'record-ids-identify':
      'Die Record-ID „{{column}}“ enthält identifizierende Angaben ({{classes}}), die ungeschwärzt exportiert würden. Wählen Sie eine andere Record-ID oder keine. Um sie zu behalten, sind ein Grund und zwei Datenverantwortliche nötig.',
    'override-needed':
      'Um Identifikatoren zu behalten, sind eine Begründung und zwei datenverantwortliche Personen nötig.',
    'override-same-person': 'Die zweite datenverantwortliche Person muss jemand anderes sein.',
    'outlives-approval': 'Das Votum endet am {{approval}}. Wählen Sie diesen Tag oder einen früheren.',
    'permission-over': 'Der {{until}} liegt in der Vergangenheit. Wählen Sie einen späteren Tag.',
    'approval-ends-before-study':
      'Das Votum endet am {{approval}}, vor dem Projektende am {{study}}. Läufe halten am {{approval}} an.',
    'permission-later':
      'Studien und reguläres Training brauchen eine Erlaubnis. Bis dahin können Sie nur Labels vergeben und Testläufe starten.',
    'no-test-rows': 'Der Testdatensatz ist leer. Erhöhen Sie seinen Anteil an den Zeilen.',
    'duplicates-across':
      'Einige Zeilen kommen im Trainings- und im Testdatensatz vor (gleiche Paare: {{exact}}, fast gleiche Paare: {{near}}). Ordnen Sie jedes Paar nur einem der beiden zu.',
    'split-without-people':
      'Keine Spalte kennzeichnet den Patienten, daher können Zeilen eines Patienten im Trainings- und im Testdatensatz stehen.',
    'patient-column-unused':
      'Die Spalte „{{column}}“ scheint den Patienten zu kennzeichnen, und ihre Werte wiederholen sich. Wählen Sie sie als Patientenspalte, sonst können Zeilen eines Patienten im Trainings- und im Testdatensatz stehen.',
    'near-duplicates-across':
      'Einige Testzeilen ({{rows}} von {{all}}) haben fast den gleichen Text wie eine Trainingszeile. Ergebnisse werden auch ohne diese Zeilen angegeben.',
    'people-across':
      'Die Aufteilungsdatei legt einige Patienten in mehrere Teile, daher können Ergebnisse die Leistung bei neuen Patienten überschätzen. Korrigieren Sie die Datei, oder teilen Sie nach Anteilen auf.',
    'letters-erased': 'Zeilen, die weggelassen werden, weil diese Briefe entfernt oder gelöscht wurden: {{rows}}.',
    'later-letters':
      'Diese Version würde rückgängig machen, was diese hinzugefügten Dateien gebracht haben: {{files}}. Fehlende Briefe: {{missing}}. Briefe mit anderem Text, Wert oder Patienten: {{changed}}. Importieren Sie eine Datei, die sie enthält, oder fügen Sie jene Dateien danach erneut hinzu.',
    'sets-kept':
      'Zeilen, die ihren Teildatensatz aus der früheren Version behalten: {{rows}}. Nur die übrigen Zeilen werden nach den Anteilen verteilt.',
    'small-group_one': '{{labels}} Label hat weniger als 10 Zeilen, deshalb wird seine Anzahl nicht gezeigt.',
    'small-group_other': '{{labels}} Labels haben weniger als 10 Zeilen, deshalb wird ihre Anzahl nicht gezeigt.',
    'statements-unticked': 'Bestätigen Sie beide Erklärungen.',
    'second-signature':
      'Identifikatoren werden behalten, deshalb muss eine zweite datenverantwortliche Person unterschreiben.',
    'second-signature-same': 'Die zweite Unterschrift muss von jemand anderem sein.',
  },
};
