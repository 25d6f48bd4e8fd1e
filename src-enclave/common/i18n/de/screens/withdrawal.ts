// The German translation of ../../en/screens/withdrawal.ts.

import type { withdrawal as english } from '../../en/screens/withdrawal.ts';
import type { Translation } from '../../message.ts';

export const withdrawal: Translation<typeof english> = {
  title: 'Einwilligung und Widerruf',
  open: 'Einwilligung und Widerruf …',
  some: 'Daten widerrufen und in der Studie bleiben',
  someText: 'Die widerrufenen Zeilen werden von jedem weiteren Training ausgeschlossen.',
  help: 'Sie sehen die Auswirkung, bevor Sie bestätigen. Für einen Widerruf erhalten Sie eine signierte Bescheinigung.',
  thisHospital: 'Dieses Krankenhaus',
  who: 'Um wen oder was geht es?',
  scopes: {
    letters: 'Zurückgezogene oder entfernte Briefe',
    person: 'Ein Patient',
    list: 'Eine Liste von Patienten',
    dataset: 'Ein Datensatz',
    hospital: 'Das ganze Krankenhaus',
  },
  scopesHelp: {
    person: 'Entscheidung nachschlagen oder eintragen',
    list: 'aus einer Datei oder eingegeben',
    dataset: 'seine Zeilen werden gelöscht',
    hospital: 'alle Datensätze werden gelöscht',
  },
  from: 'Gilt für',
  all: 'Alle aktuellen und künftigen Datensätze',
  key: 'Patienten-ID',
  keyHelp:
    'Geben Sie die ID wie in Ihrem Export ein, bei einem Ordner mit Briefen den Pfad der Datei, etwa „Station 3/Brief 12.docx“. Die ID wird nur als Hash mit geheimem Schlüssel gespeichert.',
  keys: 'Patienten-IDs',
  keysHelp:
    'Geben Sie eine ID je Zeile ein, höchstens 5.000. IDs werden nur als Hash mit geheimem Schlüssel gespeichert.',
  consider: 'Auswirkung anzeigen',
  now: 'Was sich ändert.',
  rows_one: '{{rows}} Zeile',
  rows_other: '{{rows}} Zeilen',
  nowWhole: 'Das löscht {{rows}}; kein Lauf kann die Daten mehr verwenden.',
  nowPeople_one: 'Alle Läufe schließen {{rows}} von {{people}} Patienten aus.',
  nowPeople_other: 'Alle Läufe schließen {{rows}} von {{people}} Patienten aus.',
  stops_one: '{{runs}} aktiver Lauf hält an.',
  stops_other: '{{runs}} aktive Läufe halten an.',
  stays: 'Was sich nicht ändert.',
  staysNone: 'Kein Lauf hat mit diesen Zeilen trainiert, es ist also nichts rückgängig zu machen.',
  staysText_one:
    'Das Modell aus {{rounds}} Runde wurde bereits mit diesen Zeilen trainiert. Cloister kann das nicht rückgängig machen.',
  staysText_other:
    'Die Modelle aus {{rounds}} Runden wurden bereits mit diesen Zeilen trainiert. Cloister kann das nicht rückgängig machen.',
  law: 'Frühere Verarbeitung bleibt rechtmäßig',
  lawText:
    '(Art. 7 Abs. 3 DSGVO). Die Bescheinigung nennt, was rückgängig gemacht wurde und was nicht. Sie enthält Anzahlen und identifiziert nie Patienten.',
  withdraw: 'Widerrufen und bescheinigen',
  done: 'Widerruf um {{time}} abgeschlossen.',
  doneInPart: 'Widerruf um {{time}} teilweise abgeschlossen.',
  nobodyOut: 'Es wurden keine Patienten ausgeschlossen.',
  doneBefore:
    'Für diese Patienten lag bereits ein Widerruf vor. Die Bescheinigung {{id}} hält fest, dass sich keine Zeile geändert hat.',
  withUnmatched_one: '{{scope}}; {{keys}} ID passte zu keinem Patienten',
  withUnmatched_other: '{{scope}}; {{keys}} IDs passten zu keinem Patienten',
  more: '{{keys}} weitere',
  notSearched: 'Nicht durchsucht: {{datasets}}.',
  notSearchedText:
    'Der Import hatte keine Spalte mit Patienten-ID. Falls die Patienten in einem solchen Datensatz vorkommen, widerrufen Sie ihn und importieren Sie ihn ohne diese Patienten neu.',
  stillIn: 'Zeilen mit diesen IDs werden weiter verwendet in: {{datasets}}.',
  stillInText: 'Wenn es dieselben Patienten sind, tragen Sie den Widerruf auch dort ein.',
  foundAs: 'In anderer Schreibweise gespeichert:',
  keyAs: '{{key}} als {{as}}',
  doneText:
    'Ab jetzt ausgeschlossen: {{rows}}. Die Bescheinigung {{id}} ist mit dem Schlüssel dieses Computers signiert.',
  save: 'Bescheinigung speichern …',
  saveOf: 'Bescheinigung {{id}} speichern',
  certificates: 'Bescheinigungen',
  certificatesHelp: 'jede Bescheinigung steht auch im Audit-Protokoll',
  unconfirmed: {
    title: 'Die Bescheinigung {{id}} ist noch nicht vollständig.',
    atWork:
      'Ein Lauf wurde zum Anhalten aufgefordert. Die Bescheinigung wird aktualisiert, sobald das Anhalten bestätigt ist.',
    atServer:
      'Der Server einer Studie hat noch nicht bestätigt, dass er die Hidden States dieser Zeilen gelöscht hat, und kann noch damit trainieren. Lassen Sie die Studie auf diesem Computer bis zur Bestätigung laufen.',
  },
  columns: { id: 'Bescheinigung' },
  nobody: {
    title_one: 'Kein Patient auf diesem Computer hat die ID {{keys}}.',
    title_other: 'Kein Patient auf diesem Computer hat eine dieser {{count}} IDs: {{keys}}.',
    near: 'Meinten Sie bei {{key}}: {{near}}?',
    none: 'Es wurde keine ähnliche Patienten-ID gefunden. Vergleichen Sie die ID mit Ihrem Export. Ist sie richtig, können Sie sie aus künftigen Datensätzen ausschließen.',
    take: '{{key}} verwenden',
    keep: 'Diese ID aus künftigen Datensätzen ausschließen',
  },
  doneNothing:
    'Die nicht gefundenen IDs werden aus künftigen Datensätzen ausgeschlossen. Die Bescheinigung {{id}} hält das fest.',
  staysUnattested:
    'Der Server von {{run}} ist nicht attestiert. Sein Betreiber kann Summen und Modelle behalten haben, in die die widerrufenen Daten eingeflossen sind.',
  staysOnlyLogged:
    'Diese Läufe sind nur aus dem Audit-Protokoll bekannt und können mit diesen Zeilen trainiert haben: {{runs}}.',
  staysUnknown:
    'Läufe seit dem {{date}} können hier fehlen, weil die gespeicherten Daten von ihrem Audit-Protokoll getrennt wurden.',
  missing: {
    withdrawal: 'Der Widerruf {{id}} vom {{date}} fehlt in den gespeicherten Daten.',
    erasure: 'Die Löschung von {{id}} am {{date}} fehlt in den gespeicherten Daten.',
    text: 'Entweder ist der Vorgang fehlgeschlagen, oder ältere Daten wurden wiederhergestellt. Die betroffenen Datensätze sind gesperrt. Erfassen Sie ihn unten erneut, sofern er gilt, und markieren Sie ihn dann als geklärt.',
    settle: 'Als geklärt markieren',
  },
  staysRuns: '{{run}}: Runden {{from}} bis {{to}}',
  staysRun: '{{run}}: Runde {{from}}',
};
