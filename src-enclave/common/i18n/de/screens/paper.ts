// The German translation of ../../en/screens/paper.ts.

import type { paper as english } from '../../en/screens/paper.ts';
import type { Translation } from '../../message.ts';

export const paper: Translation<typeof english> = {
  open: 'Bericht',
  others: 'Weitere Berichte',
  own: 'Bericht mit den lokalen Ergebnissen dieses Krankenhauses',
  summary: 'Einseitige Zusammenfassung ({{type}})',
  full: 'Vollständiger Bericht ({{type}})',
  title: 'Bericht für eine Fachzeitschrift',
  help: 'Ihr Text wird beim Tippen gespeichert. Jeder Export enthält die Abbildungen als SVG-Dateien.',
  back: { run: 'Lauf', study: 'Studie', office: 'Studie' },
  export: { word: 'Word-Datei exportieren', html: 'HTML exportieren' },
  states: {
    saved: 'Alle Änderungen sind gespeichert.',
    saving: 'Wird gespeichert …',
    unsaved: 'Einige Änderungen sind nicht gespeichert.',
  },
  retrying: '{{title}} {{todo}} Cloister versucht weiter, Ihren Text zu speichern.',
  blocked: 'Der Export ist möglich, sobald alle Änderungen gespeichert sind.',
  tooLong: 'Dieser Text ist nicht gespeichert, weil er mehr als {{most}} Zeichen hat. Kürzen Sie ihn.',
  hint: 'TRIPOD: {{items}}',
  restore: 'Generierten Text wiederherstellen',
  restoreIn: 'Generierten Text wiederherstellen: {{field}}',
  restored: 'Der generierte Text wurde wiederhergestellt.',
  undo: 'Rückgängig',
  expires: 'Dieser Text wird zusammen mit dem Testlauf gelöscht. Exportieren Sie den Bericht, um ihn zu behalten.',
};
