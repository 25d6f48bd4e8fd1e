// German messages for problems with an import and with its individual rows.

export const importProblems = {
  rows: {
    ragged:
      'die Zahl der Felder ist eine andere als in der Kopfzeile. Suchen Sie ein Trennzeichen oder einen Zeilenumbruch in einem Text ohne Anführungszeichen.',
    quote: 'ein Anführungszeichen wird geöffnet und nicht geschlossen, oder es nimmt die folgenden Zeilen auf.',
    letter: 'der Brief lässt sich nicht öffnen.',
    nul: 'sie enthält ein NUL-Zeichen.',
    'not-json': 'sie ist kein gültiges JSON.',
    'not-an-object': 'sie ist kein Objekt mit benannten Feldern.',
    'too-deep': 'sie ist zu tief verschachtelt.',
    'too-many-columns': 'sie hat mehr Spalten, als eine Tabelle haben darf.',
    messages: 'ihre Nachrichten sind kein Gespräch aus reinem Text: Werkzeugaufrufe und Bilder werden nicht gelesen.',
    'repeated-id': 'ihre Kennung war schon da.',
    attachment: 'ihr Anhang ist nicht lesbar.',
    reference: 'sie verweist auf etwas, das nicht da ist.',
    'too-long': 'sie ist länger, als eine Zeile sein darf.',
    encoding: 'sie ist nicht in der gewählten Kodierung.',
  },
  rules: {
    unanswered: 'Dieser Schritt ist noch nicht beantwortet.',
    'no-text': 'Wählen Sie die Spalte mit dem Text zum Lernen.',
    'two-texts': 'Nur eine Spalte kann der Text sein.',
    'no-pair': 'Diese Aufgabe braucht einen zweiten Text.',
    'no-answer': 'Wählen Sie die Spalte mit der Antwort.',
    'cannot-label':
      'Cloister vergibt Labels nur für ganze Texte. Markieren Sie Textstellen oder schreiben Sie Antworten in Label Studio, doccano, Prodigy oder BRAT, und importieren Sie den Export.',
    'answer-and-labels':
      'Entweder enthält eine Spalte die Antwort, oder Sie vergeben hier Labels. Lassen Sie eines davon weg.',
    'labels-wrong': 'Nennen Sie zwei bis {{most}} verschiedene Labels, etwa: ja, nein',
    'two-uses': 'Nur eine Spalte kann „{{use}}“ sein.',
    'unknown-column': 'Die Datei hat keine Spalte „{{column}}“.',
    'pair-not-used': 'Diese Aufgabe hat keinen zweiten Text. Lassen Sie die Spalte weg.',
    'years-order': 'Das letzte Jahr liegt vor dem ersten.',
    'no-date-column': 'Eine Auswahl von Jahren braucht eine Spalte mit dem Datum.',
    'no-whole-row':
      'Keine Zeile hat Text und Antwort: {{withoutText}} haben keinen Text, {{withoutAnswer}} einen Text ohne Antwort. Wählen Sie andere Spalten, oder exportieren Sie beides in einer Zeile.',
    'nothing-left': 'Keine Zeile bleibt übrig. Weiten Sie die Auswahl, oder wählen Sie andere Spalten.',
    'answer-empty':
      'Die Spalte der Antwort ist in {{percent}} % der Zeilen leer. Diese Zeilen sind nicht nutzbar; wählen Sie eine andere Spalte.',
    'answer-sparse': 'Die Spalte der Antwort ist in vielen Zeilen leer.',
    'one-answer': 'Jede Zeile hat dieselbe Antwort. Es gibt nichts zu lernen.',
    'answer-lists':
      'Diese Spalte enthält Listen von Antworten. Wählen Sie die Aufgabe „Welche von mehreren Codes oder Befunden ein Text hat“.',
    'too-many-answers':
      'Es gibt mehr als 1.000 verschiedene Antworten. Ist das die richtige Spalte? Für freie Antworten wählen Sie „Eine Antwort in Worten“.',
    'answers-alike':
      '{{others}} von {{answers}} Antworten unterscheiden sich von einer anderen nur durch Groß- und Kleinschreibung.',
    'too-few-people': 'In diesem Datensatz sind {{people}} Personen; mindestens {{fewest}} sind nötig.',
    'sample-unread':
      '{{read}} von {{wanted}} maskierten Texten einer Stichprobe wurden gelesen. Nur Lesen zeigt, ob etwas übrig blieb.',
    'sample-left':
      'In {{texts}} von {{read}} gelesenen maskierten Texten war etwas übrig; es wird überall maskiert. Bis zu {{percent}} % aller Texte können etwas enthalten haben.',
    'language-not-covered':
      'Die Prüfung beherrscht Englisch, Französisch, Deutsch, Spanisch und Chinesisch; {{percent}} % der Texte sehen nach einer anderen Sprache aus ({{language}}).',
    'language-unknown':
      'Die meisten Texte sind zu kurz, um ihre Sprache zu erkennen. Die Prüfung beherrscht Englisch, Französisch, Deutsch, Spanisch und Chinesisch.',
    undecided: 'Noch nicht entschieden: {{classes}}',
    'override-needed': 'Identifikatoren zu behalten, braucht eine Begründung und zwei Personen.',
    'override-same-person': 'Die zweite verantwortliche Person muss jemand anderes sein.',
    'outlives-approval': 'Das Votum endet am {{approval}}. Wählen Sie diesen Tag oder einen früheren.',
    'permission-over': 'Der {{until}} liegt in der Vergangenheit. Wählen Sie einen späteren Tag.',
    'approval-ends-before-study':
      'Das Votum endet vor der Studie ({{approval}}, {{study}}). Läufe halten am {{approval}} an.',
    'permission-later': 'Studien und reguläres Training brauchen zuerst eine Freigabe.',
    'no-test-rows': 'Zum Testen bleibt keine Zeile. Geben Sie dem Testteil einen größeren Anteil.',
    'duplicates-across':
      'Einige Zeilen sagen auf beiden Seiten der Aufteilung dasselbe (Paare: {{exact}}) oder fast dasselbe (Paare: {{near}}). Legen Sie sie auf eine Seite.',
    'split-without-people': 'Keine Spalte nennt die Person, also können Zeilen einer Person auf beiden Seiten sein.',
    'small-group_one': '{{labels}} Antwort hat weniger als 10 Zeilen; ihre Anzahl wird nirgends gezeigt.',
    'small-group_other': '{{labels}} Antworten haben weniger als 10 Zeilen; ihre Anzahl wird nirgends gezeigt.',
    'statements-unticked': 'Beiden Erklärungen muss zugestimmt werden.',
    'second-signature': 'Identifikatoren werden behalten, deshalb muss eine zweite Person unterschreiben.',
    'second-signature-same': 'Die zweite Unterschrift muss von jemand anderem sein.',
  },
};
