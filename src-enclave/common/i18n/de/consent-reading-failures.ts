// The German error messages about reading the patients' consent from a file.

export const consentReadingFailures = {
  consentUnconfirmed:
    'Laut „{{column}}“ sind einige Texte vertraulich, oder die Einwilligung des Patienten fehlt. Es wurde nichts geändert, daher werden gespeicherte Texte weiter verwendet, bis Sie die vorgeschlagene Zuordnung bestätigen. Prüfen Sie die Zuordnung, und bestätigen oder ändern Sie sie.',
  consentUnanswered:
    'Cloister weiß nicht, was diese Werte über die Einwilligung der Patienten aussagen: {{values}}. Es wurde nichts geändert. Wählen Sie für jeden Wert eine Bedeutung.',
  consentNew:
    'Diese Einwilligungswerte gehören nicht zur bestätigten Zuordnung: {{values}}. Es wurde nichts geändert. Prüfen und bestätigen Sie ihre Bedeutung.',
  consentPairs: 'Jeder Einwilligungswert braucht eine dieser Bedeutungen: {{meanings}}.',
  consentValuesNeedColumn: 'Zu den Einwilligungswerten fehlt der Name ihrer Spalte.',
  consentDatesNeedColumn: 'Eine Spalte mit dem Datum der Entscheidungen setzt eine Einwilligungsspalte voraus.',
  consentDraft:
    'Die Zuordnung der Einwilligungen wurde nicht bestätigt, daher wurde nichts geändert. Bestätigen Sie sie zuerst.',
  consentDoubted:
    '{{doubt}} Es wurde nichts geändert. Wenn das beabsichtigt ist, kreuzen Sie $t(controls.confirmDoubts) an.',
  consentDoubtedInFile:
    '{{doubt}} Es wurde keine Zeile verwendet. Um die Datei unverändert zu verwenden, importieren Sie sie als Datensatz, und bestätigen Sie dort die Warnung.',
  consentKindNeeded: '{{doubt}} Es wurde nichts geändert.',
  consentListNeedsIds:
    'Eine Patientenliste erfordert eine Spalte mit der Patienten-ID. Wählen Sie diese Spalte, oder entfernen Sie die Liste.',
  consentListUnreadable: 'Die Liste {{name}} ist nicht lesbar. Prüfen Sie ihren Pfad und ihre Zugriffsrechte.',
  consentListPath: 'Die App liest keine Liste über einen Pfad. Wählen Sie die Datei in der App.',
  consentColumnMissing:
    'Die Datei hat keine Spalte „{{column}}“, aus der die Einwilligung gelesen werden kann. Prüfen Sie den Namen.',
  consentColumnInUse:
    'Die Spalte „{{column}}“ enthält den Text oder die Patienten-ID und kann daher keine Einwilligung erfassen. Wählen Sie eine andere Spalte.',
  consentDateAhead:
    'Der Stand der Entscheidungen, {{date}}, liegt in der Zukunft. Geben Sie den Tag an, an dem die Datei exportiert wurde.',
};
