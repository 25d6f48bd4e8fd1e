// The German translation of ../../en/screens/members.ts.

import type { members as english } from '../../en/screens/members.ts';
import type { Translation } from '../../message.ts';

export const members: Translation<typeof english> = {
  title: 'Mitgliedercode',
  waits: 'Dieses Krankenhaus wartet darauf, dass Sie den Mitgliedercode bestätigen.',
  awaits: 'Dieses Krankenhaus wartet auf den Beitritt von {{names}}.',
  awaitsNext: 'Um nicht länger zu warten, bestätigen Sie den Mitgliedercode.',
  compared: 'Jedes der anderen Krankenhäuser hat mir genau diesen Code vorgelesen.',
  differs:
    'Bestätigen Sie nicht, wenn ein Code abweicht. Informieren Sie die anderen Krankenhäuser und Ihre Datenschutzbeauftragten.',
  compareFirst: 'Vergleichen Sie zuerst den Code.',
  confirm: 'Code bestätigen',
  trust: 'Stattdessen der Studienleitung vertrauen',
  trustRisk:
    'Ohne den Vergleich könnte sich die Studienleitung als die anderen Krankenhäuser ausgeben und den Beitrag dieses Krankenhauses lesen.',
};
