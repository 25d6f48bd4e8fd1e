// The German translation of ../../en/screens/waiting.ts.

import type { waiting as english } from '../../en/screens/waiting.ts';
import type { Translation } from '../../message.ts';

export const waiting: Translation<typeof english> = {
  title: 'Wartet auf Sie',
  invited: {
    text: 'Sie sind zu dieser Studie eingeladen.',
    button: 'Einladung prüfen',
    short: 'Sie: Einladung beantworten',
  },
  resume: {
    text: 'Angehalten. Dieses Krankenhaus bleibt in der Studie.',
    button: 'Fortsetzen',
    short: 'Sie: fortsetzen',
  },
  unlock: {
    text: 'Die Studie läuft erst weiter, wenn Sie die gespeicherten Daten entsperren.',
    button: 'Entsperren …',
    short: 'Sie: Daten entsperren',
  },
  failed: {
    text: 'Die Studie wurde auf diesem Computer unterbrochen.',
    button: 'Problem anzeigen',
    short: 'Sie: Problem beheben',
  },
  officeFailed: {
    text: 'Dieser Computer kann die Studie nicht als Studienleitung verfolgen.',
    button: 'Problem anzeigen',
    short: 'Sie: Problem beheben',
  },
  officeLocked: {
    text: 'Entsperren Sie den Schlüssel der Studienleitung, um die Studie zu verfolgen.',
    button: 'Entsperren …',
    short: 'Sie: Schlüssel entsperren',
  },
  reconnect: {
    text: 'Sie haben die Verbindung getrennt; dieser Computer erhält weder Status noch Ergebnisse.',
    button: 'Erneut verbinden',
    short: 'Sie: erneut verbinden',
  },
  serve: {
    text: 'Der Server der Studie läuft auf diesem Computer nicht.',
    button: 'Server starten',
    short: 'Sie: Server starten',
  },
  seeCounts: 'Zahlen ansehen',
  start: {
    text: 'Die Fallzahlen liegen vor. Die Krankenhäuser warten auf Ihre Entscheidung.',
    button: 'Training starten',
    short: 'Sie: Training starten',
  },
  compare: {
    text: 'Vergleichen Sie den Mitgliedercode mit den anderen Krankenhäusern.',
    button: 'Code vergleichen',
    short: 'Sie: Code vergleichen',
  },
  confirm: {
    text: 'In dieser Studie fehlt ein bekanntes Krankenhaus. Entscheiden Sie, ob Sie ohne es fortfahren.',
    button: 'Mitglieder ansehen',
    short: 'Sie: Mitglieder bestätigen',
  },
  resumeAll: {
    text: 'Sie haben die Studie für alle Krankenhäuser angehalten.',
    button: 'Für alle fortsetzen',
    short: 'Sie: fortsetzen',
  },
  shortage: {
    text: 'Die Studie hat zu wenige Krankenhäuser, um weiterzulaufen.',
    button: 'Krankenhäuser anzeigen',
    short: 'Sie: zu wenige Krankenhäuser',
  },
  send: {
    text: 'Noch kein anderes Krankenhaus ist beigetreten. Versenden Sie die Einladungen, falls noch nicht geschehen.',
    button: 'Einladungen speichern …',
    short: 'Sie: Einladungen versenden',
  },
  result: { text: 'Die Studie ist abgeschlossen.', button: 'Ergebnisse anzeigen' },
  runResult: { text: 'Der Lauf ist abgeschlossen.', button: 'Ergebnis ansehen' },
  import: { text: 'Dieser Import ist nicht abgeschlossen.', button: 'Import fortsetzen' },
  signImport: { text: 'Dieser Import kann jetzt unterschrieben werden.', button: 'Prüfen und unterschreiben' },
  signDataset: { text: 'Dieser Datensatz braucht eine zweite Unterschrift.', button: 'Datensatz anzeigen' },
  label: { text: 'Dieser Datensatz hat noch keine Labels.', button: 'Labeln beginnen' },
  labelMore: { text: 'Das Labeln ist noch nicht abgeschlossen.', button: 'Weiter labeln' },
  run: { text: 'Dieser Lauf ist nicht abgeschlossen. Der Fortschritt ist gespeichert.', button: 'Lauf fortsetzen' },
};
