// German text for the printable recovery sheet.

export const recovery = {
  title: 'Wiederherstellungsblatt',
  for: 'Öffnet die gespeicherten Daten von Cloister auf dem Computer dieses Krankenhauses, wenn die Passphrase vergessen ist.',
  made: 'Erstellt am',
  code: 'Code',
  use: 'Geben Sie ihn ein, wo Cloister nach der Passphrase fragt. Bindestriche sowie Groß- und Kleinschreibung spielen keine Rolle.',
  keep: 'Drucken Sie diese Seite, legen Sie sie dorthin, wo das Krankenhaus seine Schlüssel verwahrt, und löschen Sie die Datei. Wer den Code und den Computer hat, kann die Daten lesen.',
  ends: 'Ein neueres Blatt macht dieses ungültig. Eine neue Passphrase tut das nicht.',
  none: 'Ohne Passphrase, Schlüsselbund und dieses Blatt kann niemand die Daten wieder lesen, auch die Hersteller von Cloister nicht.',
};
