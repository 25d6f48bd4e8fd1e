// Widerruf: eine Person, eine Liste, ein Datensatz, das Krankenhaus.

import type { withdrawal as english } from '../en/withdrawal.ts';
import type { Texts } from '../texts.ts';

export const withdrawal: Texts<typeof english> = {
  title: 'Widerrufen',
  open: 'Personen oder Daten herausnehmen …',
  some: 'Personen oder Daten herausnehmen und in der Studie bleiben',
  someText: 'Ihre Zeilen fehlen in allem, was danach gelernt wird.',
  help: 'So leicht wie zustimmen. Sie sehen vorher, was geschieht, und bekommen eine unterschriebene Bescheinigung.',
  thisHospital: 'Dieses Krankenhaus',
  who: 'Was wird herausgenommen?',
  scopes: {
    person: 'Eine Person',
    list: 'Eine Liste von Personen',
    dataset: 'Ein Datensatz',
    hospital: 'Das ganze Krankenhaus',
  },
  scopesHelp: {
    person: 'mit ihrem Personenschlüssel',
    list: 'ein Schlüssel je Zeile',
    dataset: 'seine Zeilen werden gelöscht',
    hospital: 'alle Datensätze werden gelöscht',
  },
  from: 'Aus',
  all: 'Allen Datensätzen, auch künftigen',
  key: 'Personenschlüssel',
  keyHelp:
    'Wie er in Ihrem Export steht; bei einem Ordner mit Briefen die Datei mit ihrem Unterordner, wie „Station 3/Brief 12.docx“. Er wird als Hash mit Schlüssel aufbewahrt und nirgends gezeigt.',
  keys: 'Personenschlüssel',
  keysHelp:
    'Einer je Zeile, höchstens 5.000 auf einmal. Sie werden als Hashes mit Schlüssel aufbewahrt und nirgends gezeigt.',
  consider: 'Ansehen, was geschieht',
  now: 'Ab jetzt.',
  rows_one: '{{rows}} Zeile',
  rows_other: '{{rows}} Zeilen',
  nowWhole: 'Das löscht {{rows}}, kein Lauf benutzt sie mehr.',
  nowPeople_one: 'Jeder Lauf lässt {{rows}} von {{people}} Person aus.',
  nowPeople_other: 'Jeder Lauf lässt {{rows}} von {{people}} Personen aus.',
  stops_one: '{{runs}} aktiver Lauf hält an.',
  stops_other: '{{runs}} aktive Läufe halten an.',
  stays: 'Bleibt, wie es ist.',
  staysNone: 'Kein Lauf hat von diesen Zeilen gelernt, es gibt also nichts rückgängig zu machen.',
  staysText_one:
    'Der Adapter von {{rounds}} Runde hat schon von ihnen gelernt. Das können wir nicht rückgängig machen.',
  staysText_other:
    'Die Adapter von {{rounds}} Runden haben schon von ihnen gelernt. Das können wir nicht rückgängig machen.',
  law: 'Frühere Verarbeitung bleibt rechtmäßig',
  lawText:
    '(Art. 7 Abs. 3 DSGVO). Die Bescheinigung sagt, was rückgängig gemacht wurde und was nicht, und wie viele, nie wer.',
  withdraw: 'Entfernen und bescheinigen',
  done: 'Erledigt um {{time}}.',
  doneInPart: 'Nur zum Teil, um {{time}}.',
  nobodyOut: 'Niemand wurde herausgenommen.',
  doneBefore: 'Der Widerruf galt schon. Die Bescheinigung {{id}} sagt, dass sich keine Zeile geändert hat.',
  withUnmatched_one: '{{scope}}; {{keys}} Schlüssel passte zu niemandem',
  withUnmatched_other: '{{scope}}; {{keys}} Schlüssel passten zu niemandem',
  more: '{{keys}} weitere',
  notSearched: 'Nicht durchsucht: {{datasets}}.',
  notSearchedText:
    'Beim Import nannte keine Spalte die Person. Ist sie darin, widerrufen Sie den Datensatz und importieren Sie ihn ohne sie.',
  foundAs: 'In anderer Schreibweise gespeichert:',
  keyAs: '{{key}} als {{as}}',
  doneText:
    'Ab jetzt ausgelassen: {{rows}}. Die Bescheinigung {{id}} ist mit dem Schlüssel dieses Computers unterschrieben.',
  save: 'Bescheinigung speichern …',
  saveOf: 'Bescheinigung {{id}} speichern',
  certificates: 'Bescheinigungen',
  certificatesHelp: 'jede steht auch im Prüfprotokoll',
  unconfirmed: {
    title: 'Die Bescheinigung {{id}} ist noch nicht vollständig.',
    atWork: 'Ein Lauf soll anhalten. Die Bescheinigung nennt ihn als angehalten, sobald das bestätigt ist.',
    atServer:
      'Der Server einer Studie hat noch nicht bestätigt, dass er die verborgenen Zustände dieser Zeilen gelöscht hat, und kann noch daraus lernen. Lassen Sie die Studie hier so lange laufen.',
  },
  columns: { id: 'Bescheinigung' },
  nobody: {
    title_one: 'Niemand hier hat den Schlüssel {{keys}}.',
    title_other: 'Niemand hier hat diese {{count}} Schlüssel: {{keys}}.',
    near: 'Meinten Sie bei {{key}}: {{near}}?',
    none: 'Kein Schlüssel einer Person hier ist ihm ähnlich. Vergleichen Sie ihn mit Ihrem Export. Ist er richtig, kann er für künftige Datensätze auf die Liste.',
    take: '{{key}} nehmen',
    keep: 'Schlüssel für künftige Datensätze auf die Liste setzen',
  },
  doneNothing: 'Was hier niemand hat, steht für künftige Datensätze auf der Liste; die Bescheinigung {{id}} sagt das.',
  staysRuns: '{{run}}: Runden {{from}} bis {{to}}',
  staysRun: '{{run}}: Runde {{from}}',
};
