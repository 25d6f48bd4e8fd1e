// Zahlen, die Krankenhäuser addieren: was nur die App dazu sagt.

import type { counts as english } from '../en/counts.ts';
import type { Texts } from '../texts.ts';

export const counts: Texts<typeof english> = {
  begin: 'Training starten',
  callOff: 'Absagen …',
  callOffTitle: 'Die Studie absagen?',
  callOffText: 'Es wird nichts trainiert, und die Krankenhäuser erfahren es. Das lässt sich nicht rückgängig machen.',
  callOffConfirm: 'Absagen',
  yours: 'Die Zahlen liegen vor. Die Krankenhäuser warten auf Ihre Entscheidung.',
  report: 'Bericht speichern …',
  testing: 'Das Modell wird auf den Zeilen dieses Krankenhauses getestet.',
  validated: 'Das Modell wurde auf den Zeilen dieses Krankenhauses validiert.',
  validates: 'validiert',
  invite: { title: 'Ein Krankenhaus zur Validierung einladen', name: 'Sein Name', button: 'Zur Validierung einladen' },
  showsOwn: 'Die Studienleitung darf die eigenen Kennzahlen dieses Krankenhauses sehen',
  agreed: 'Zugestimmt. Zeilen zum Testen: {{rows}}.',
  seers: 'Server, Studienleitung und Krankenhäuser',
  sees: 'die Summen der Zahlen, die in den Bedingungen stehen. Differential Privacy gilt für sie nicht.',
  plain: {
    validates: 'Sie trainieren nichts, sondern testen das Modell auf allen Ihren Zeilen. Keine Zeile geht hinaus.',
    feasibility: 'Vor dem Training werden Ihre Zeilen- und Fallzahlen maskiert zu denen der anderen addiert.',
    results: 'Die Zahlen der Treffer und Fehler auf Ihren Testzeilen werden maskiert zu denen der anderen addiert.',
    both: 'Ihre Fallzahlen sowie die Treffer und Fehler auf Ihren Testzeilen werden maskiert zu denen der anderen addiert.',
  },
};
