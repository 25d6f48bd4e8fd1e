// The German sentences about test rows that overlap with the training set (see ../leakage-messages.ts).

export const leakage = {
  found_one:
    'Dieses Ergebnis kann zu optimistisch sein: {{count}} von {{all}} Testzeilen überschneidet sich mit dem Trainingsdatensatz{{kinds}}.',
  found_other:
    'Dieses Ergebnis kann zu optimistisch sein: {{count}} von {{all}} Testzeilen überschneiden sich mit dem Trainingsdatensatz{{kinds}}.',
  samePatient: 'gleicher Patient: {{rows}}',
  sameColumn: 'gleicher Wert in „{{column}}“: {{rows}}',
  duplicates: 'gleicher Text: {{rows}}',
  nearDuplicates: 'fast gleicher Text: {{rows}}',
  without_one: 'Auf der einzigen übrigen Zeile erreicht das Modell {{score}}.',
  without_other: 'Auf den übrigen {{count}} Zeilen erreicht das Modell {{score}}.',
  noRows: 'Für ein unabhängiges Ergebnis bleibt keine Testzeile übrig.',
  noPositives: 'Die übrigen Zeilen enthalten keinen positiven Fall und liefern daher kein unabhängiges Ergebnis.',
  wholeForms: '{{score}} vollständig richtige Formulare',
  perplexity: 'eine Perplexität von {{score}}',
  suppressed:
    'Dieses Ergebnis kann zu optimistisch sein, weil Patienten oder Texte im Trainings- und im Testdatensatz vorkommen. Die Zahlen werden wegen einer kleinen Fallzahl nicht angegeben.',
};
