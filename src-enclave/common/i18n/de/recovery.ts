// German text for the printable recovery sheet.

export const recovery = {
  title: 'Wiederherstellungsblatt',
  for: 'Dieser Code entsperrt die gespeicherten Daten von Cloister auf dem Computer dieses Krankenhauses, wenn Sie die Passphrase vergessen.',
  made: 'Erstellt am',
  code: 'Wiederherstellungscode',
  use: 'Geben Sie den Code ein, wenn Cloister nach der Passphrase fragt. Bindestriche sowie Groß- und Kleinschreibung spielen keine Rolle.',
  keep: 'Drucken Sie diese Seite, legen Sie sie dorthin, wo das Krankenhaus seine Schlüssel verwahrt, und löschen Sie die Datei. Wer den Code und den Computer hat, kann die Daten lesen.',
  ends: 'Ein neues Wiederherstellungsblatt oder eine neue Passphrase macht diesen Code ungültig.',
  none: 'Gehen Passphrase, Schlüsselspeicher und dieses Blatt alle verloren, kann niemand die Daten wiederherstellen, auch die Entwickler von Cloister nicht.',
};
