// German prompts and messages for importing data and for the passphrase.

export const prompts = {
  licence: 'Lizenz oder Quelle, falls es eine gibt',
  noOther: 'Mir ist keine andere Angabe darin bekannt, die eine Person erkennbar machen könnte.',
  secondSteward: 'Unterschrift der zweiten datenverantwortlichen Person (Name)',
  stopped: 'Abgebrochen. Ihre bisherigen Eingaben sind gespeichert.',
  passphraseChanged: 'Die Passphrase wurde geändert, und die gespeicherten Daten haben einen neuen Schlüssel.',
  afterNewKey:
    'Erstellen Sie eine neue Sicherung, und speichern Sie in der App ein neues Wiederherstellungsblatt. Ein früheres Blatt gilt nicht mehr. Eine frühere Sicherung öffnet weiterhin ihren eigenen Inhalt, aber nichts, was Sie ab jetzt speichern.',
  passphraseWrong: 'Die Passphrase für die gespeicherten Daten ist falsch.',
  backup: {
    includes:
      'Eine Sicherung enthält die Datensätze mit ihren Labels, die Unterlagen, Widerrufe und Privacy-Budgets sowie das Modell im Einsatz für jeden Datensatz.',
    lacks:
      'Nicht enthalten sind andere trainierte Modelle, selbst hinzugefügte Basismodelle, unfertige Importe, Schlüssel und Fortschritt von Studien, Ordner der Studienleitung, Schlüsselbücher, Einstellungen und das Audit-Protokoll.',
    models: 'Das Modell im Einsatz ist enthalten für: {{names}}.',
    recovered: {
      certificates:
        'Diese Widerrufe fehlten in den gespeicherten Daten und wurden aus dem Audit-Protokoll übernommen: {{names}}.',
      erased: 'Laut Audit-Protokoll waren diese Datensätze gelöscht, daher wurden sie erneut gelöscht: {{names}}.',
      runs: 'Diese Läufe wurden aus dem Audit-Protokoll in den Nutzungsverlauf übernommen: {{names}}.',
    },
    missingModels:
      'Das Modell im Einsatz fehlt für: {{names}}. Kopieren Sie seinen Ordner gesondert oder verwenden Sie ein anderes Modell.',
    damaged:
      'Diese Zeilen waren schon beim Erstellen der Sicherung beschädigt: {{names}}. Bewahren Sie Ihre früheren Sicherungen auf.',
    sheetKept:
      'Das Wiederherstellungsblatt, das beim Erstellen der Sicherung gültig war, entsperrt die Daten. Haben Sie es seitdem ersetzt, speichern Sie unter Einstellungen › Gespeicherte Daten ein neues.',
    sheetNeeded:
      'Kein Wiederherstellungsblatt entsperrt die wiederhergestellten Daten. Speichern Sie unter Einstellungen › Gespeicherte Daten ein neues.',
  },
};
