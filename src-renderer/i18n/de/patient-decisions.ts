// The German translation of ../en/patient-decisions.ts.

import type { decisions as english } from '../en/patient-decisions.ts';
import type { Texts } from '../texts.ts';

export const decisions: Texts<typeof english> = {
  decision: 'Entscheidung',
  toRecord: 'Einzutragende Entscheidung',
  actions: {
    refuse: 'Ablehnung oder Widerruf',
    consent: 'Einwilligung',
    'opt-out': 'Vollständige Widerspruchsliste',
    keep: 'Liste derer, die bleiben dürfen',
  },
  actionsHelp: {
    refuse: 'Die Briefe werden dann nicht mehr verwendet.',
    consent: 'Sie ersetzt eine frühere Ablehnung.',
    'opt-out': 'Die Genannten werden ausgeschlossen, die anderen gelten als geprüft.',
    keep: 'Die übrigen Patienten des Datensatzes werden aus allen Datensätzen mit dieser ID-Art ausgeschlossen.',
  },
  date: 'Datum der Entscheidung',
  dateHelp: 'Ohne Angabe gilt die Entscheidung ab jetzt.',
  keepDateHelp: 'Nur eine datierte Liste holt Patienten zurück, die in einer früheren fehlten.',
  fileHelp: 'Eine Text- oder CSV-Datei kann eine Million IDs enthalten.',
  typeInstead: 'IDs stattdessen eingeben',
  column: 'Spalte mit den IDs',
  columnHelp: 'Geben Sie die Überschrift an, außer die Datei enthält nur eine ID je Zeile.',
  datasets: 'Einwilligung je Datensatz',
  dataset: 'Datensatz',
  patients: 'Patienten',
  statuses: {
    consented: 'Eingewilligt',
    'not-recorded': 'Keine Entscheidung erfasst',
    refused: 'Abgelehnt',
    expired: 'Abgelaufen',
    unknown: 'Unbekannt, daher ausgeschlossen',
    awaitingLetters: 'Später eingewilligt, Briefe erneut hinzufügen',
  },
  sources: {
    withdrawal: 'Widerruf',
    steward: 'Von Hand erfasst',
    column: 'Spalte',
    fhir: 'FHIR-Export',
    'opt-out-list': 'Widerspruchsliste',
    'keep-list': 'Liste derer, die bleiben dürfen',
  },
  idKind: 'Art der Patienten-ID',
  idKindOf: 'ID-Art in {{title}}',
  idKindHelp:
    'In Datensätzen mit derselben ID-Art bezeichnet dieselbe ID denselben Patienten. Seine Entscheidung gilt daher für alle.',
  idKinds: {
    hospital: 'Krankenhausweite IDs',
    own: 'IDs von „{{title}}“',
    none: 'Keine Patienten-IDs',
  },
  allOfKind: '{{idKind}} (alle solchen Datensätze)',
  newIdKind: 'Die Art der Patienten-ID von „{{title}}“ wird: {{idKind}}.',
  unmatchedInFile:
    'IDs der Datei, die zu keinem gespeicherten Patienten passen: {{ids}}. Die Liste gilt auch für später eintreffende Briefe.',
  returning_one: 'Läufe dürfen {{rows}} von {{people}} Patienten wieder verwenden.',
  returning_other: 'Läufe dürfen {{rows}} von {{people}} Patienten wieder verwenden.',
  noRows: 'Keine gespeicherte Zeile wird ausgeschlossen oder wieder verwendet.',
  stillRefused_one:
    '{{people}} Patient bleibt ausgeschlossen, weil nur eine spätere eigene Einwilligung eine Ablehnung ersetzt.',
  stillRefused_other:
    '{{people}} Patienten bleiben ausgeschlossen, weil nur eine spätere eigene Einwilligung eine Ablehnung ersetzt.',
  stillConsenting:
    'Patienten, deren Daten weiter verwendet werden, weil sie nach diesem Datum eingewilligt haben: {{people}}.',
  confirm: 'Ich habe das geprüft, und es ist richtig.',
  record: 'Änderung eintragen',
  recorded: 'Die Änderung ist eingetragen.',
  modelUsedWithdrawn:
    'Sein Training hat Briefe verwendet, die später widerrufen, entfernt oder geschwärzt wurden (Bescheinigung {{certificate}}). Es behält das daraus Gelernte, bis Sie erneut trainieren.',
  lookup: {
    open: 'Patienten nachschlagen',
    title: 'Dieser Patient',
    noLetters: 'Kein Datensatz enthält diese Patienten-ID. Vergleichen Sie sie mit Ihrem Export.',
    noDecisions: 'Unter dieser ID ist keine Entscheidung erfasst.',
    letters: 'Verwendete Briefe',
    inUse: '{{used}} von {{stored}} gespeicherten',
    models: 'Modelle, die sie verwendet haben',
    model: 'Modell {{number}} ({{name}})',
    noModels: 'Keine',
    buildsOn: '{{name}}, aufbauend auf {{parent}}',
    onlyLogged: 'möglicherweise {{name}}, nur aus dem Audit-Protokoll bekannt',
    decisions: 'Entscheidungen',
    source: 'Quelle',
    until: 'Eingewilligt bis {{date}}',
    undated: 'erfasst am {{date}}',
  },
};
