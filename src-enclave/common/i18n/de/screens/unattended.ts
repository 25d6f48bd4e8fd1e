// The German translation of ../../en/screens/unattended.ts.

import type { unattended as english } from '../../en/screens/unattended.ts';
import type { Translation } from '../../message.ts';

export const unattended: Translation<typeof english> = {
  hours: {
    title: 'Trainingszeiten',
    limit: 'Nur zu bestimmten Zeiten trainieren',
    from: 'Von',
    until: 'Bis',
    weekends: 'Samstags und sonntags ganztägig',
    zone: 'Zeitzone: {{zone}}',
    invalid: 'Geben Sie zwei verschiedene Uhrzeiten ein, etwa 19:00 und 07:00.',
    save: 'Zeiten speichern',
    saved: 'Die Trainingszeiten wurden gespeichert.',
    outside: 'Außerhalb der Trainingszeiten angehalten.',
    resumes: 'Das Training wird am {{time}} fortgesetzt. Lassen Sie Cloister geöffnet.',
  },
  elsewhere: {
    tag: 'Kommandozeile',
    runs: 'Diese Studie läuft über die Kommandozeile.',
    next: 'Die App zeigt diese Verbindung nicht. Um die Studie hier fortzusetzen, beenden Sie zuerst cloister join oder dessen Dienst.',
  },
  login: {
    title: 'Start bei der Anmeldung',
    start: 'Cloister öffnen, wenn ich mich anmelde',
    help: 'Laufende Studien werden dann fortgesetzt. Haben Ihre Daten eine Passphrase, warten sie auf deren Eingabe.',
  },
};
