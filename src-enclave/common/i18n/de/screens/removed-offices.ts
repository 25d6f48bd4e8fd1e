// The German translation of ../../en/screens/removed-offices.ts.

import type { removedOffices as english } from '../../en/screens/removed-offices.ts';
import type { Translation } from '../../message.ts';

export const removedOffices: Translation<typeof english> = {
  title: '{{title}} aus der Liste entfernen?',
  continues:
    'Die Studie endet dadurch nicht. Sie erhalten keine Ergebnisse, und die Krankenhäuser warten womöglich auf Ihre Entscheidungen.',
  serverStops:
    'Der Server der Studie auf diesem Computer wird beendet, sodass die Krankenhäuser nicht fortfahren können.',
  stays:
    'Der Ordner {{folder}} wird nicht gelöscht. Sie können die Studie unter Studien › Entfernte Studien wiederherstellen.',
  list: 'Entfernte Studien',
  restore: 'Wiederherstellen',
  restoreOne: '{{folder}} wiederherstellen',
};
