// The German error messages about the patients of a plain file, which is used without an import.

export const plainFileFailures = {
  severalPatientColumns:
    'Mehrere Spalten von {{name}} könnten den Patienten bezeichnen, und sie gruppieren die Zeilen unterschiedlich: {{columns}}. Importieren Sie die Datei als Datensatz, und wählen Sie dort die Spalte.',
  consentValuesOpen:
    '{{name}} scheint Einwilligungen in {{columns}} zu enthalten, aber nicht jeder Wert dort ist eindeutig. Daher wurde keine Zeile verwendet. Importieren Sie die Datei, oder fügen Sie sie einem Datensatz hinzu. Dort können Sie angeben, was jeder Wert bedeutet.',
  refusalUnreadable:
    'Zeilen von {{name}}, die nicht lesbar sind und eine Ablehnung enthalten könnten: {{lines}}. Exportieren Sie die Datei erneut, oder importieren Sie sie als Datensatz. Dort können Sie diese Zeilen prüfen und bestätigen.',
  refusalUnattributed:
    'Consent-Ressourcen in {{name}}, deren Patient fehlt oder unsicher ist: {{resources}}. Exportieren Sie sie zusammen mit den Patient-Ressourcen, oder importieren Sie die Datei als Datensatz. Dort können Sie dies bestätigen.',
  idsMatchRefusals:
    'Patienten-IDs in {{name}}, unter denen auf diesem Computer eine Ablehnung vermerkt ist: {{patients}}. Kein Text zeigt, ob es dieselben Patienten sind. Importieren Sie die Datei als Datensatz, und wählen Sie dort die Art der Patienten-ID.',
  rowsHavePeriod:
    'Zeilen in {{name}}, deren Patienten nur für Texte aus einem bestimmten Zeitraum eingewilligt haben: {{rows}}. Importieren Sie diese Texte als FHIR zusammen mit ihren Consent-Ressourcen, damit ihr Datum geprüft wird.',
  refusalsLocked:
    '{{name}} muss mit den Ablehnungen auf diesem Computer abgeglichen werden, aber die gespeicherten Daten sind gesperrt. Entsperren Sie sie, und versuchen Sie es erneut.',
  allRefused:
    'Ohne die Patienten, die abgelehnt oder nicht eingewilligt haben, bleibt keine verwendbare Zeile von {{name}} übrig.',
  refusalsChanged:
    'Der Lauf in {{path}} kann nicht fortgesetzt werden, weil mangels Einwilligung jetzt andere Zeilen ausgelassen werden müssen als zu Beginn. Starten Sie einen neuen Lauf.',
  refusedInFile: 'Patienten in {{name}} seit seinem Beginn widerrufen haben',
  refusalsUnchecked:
    'Das Training wurde angehalten, weil auf diesem Computer möglicherweise eine Ablehnung erfasst wurde und {{name}} nicht damit abgeglichen werden konnte. Setzen Sie das Training fort. Dabei wird die Datei erneut geprüft.',
  fileStudyWithdrawn:
    'Dieses Krankenhaus hat das Training angehalten, weil Patienten in seiner Datei widerrufen haben. Setzen Sie die Studie fort. Deren Zeilen werden dann ausgelassen.',
  mayMarkIdentifiers:
    'Die Entitäten in {{name}} könnten Identifikatoren sein, die ein Modell aus geschwärzten Texten nicht lernen kann. Importieren Sie die Datei als Datensatz, und wählen Sie dort, welche Identifikatoren erhalten bleiben.',
  languageNotRedacted:
    'Die De-Identifizierung unterstützt Englisch, Französisch, Deutsch, Spanisch und Chinesisch, aber {{percent}} % der Texte in {{name}} scheinen eine andere Sprache zu haben. Ihre Identifikatoren können nicht geschwärzt werden. Wählen Sie eine Datei in einer dieser Sprachen.',
};
