// The German questions about the form of labels, in the import wizard and when joining a study.

import type { labelForms as english } from '../../en/screens/label-forms.ts';
import type { Translation } from '../../message.ts';

export const labelForms: Translation<typeof english> = {
  values: {
    title: 'Was bedeuten diese Werte?',
    help: 'Die Label-Spalten enthalten andere Werte als Ja und Nein. Eine leere Zelle bedeutet Nein.',
    meaning: 'Bedeutung von „{{value}}“',
    meaningIn: 'Bedeutung von „{{value}}“ in {{column}}',
    place: '{{times}} × in {{column}}',
    choose: 'Bedeutung wählen',
    byColumn: 'Für jede Spalte einzeln antworten',
    meanings: {
      yes: 'Ja: Das Label trifft zu',
      no: 'Nein: Das Label trifft nicht zu',
      skip: 'Zeile weglassen',
      label: 'Der Wert ist selbst ein Label',
    },
  },
  names: {
    title: 'Namen der Labels',
    help: 'Die Label-Spalte enthält Multi-Hot-Vektoren mit je einer Position für {{positions}} Labels. Ohne Namen werden die Labels nummeriert.',
    field: 'Namen der Reihe nach, durch Kommas getrennt',
  },
  similar: {
    text: 'Diese Codes unterscheiden sich von denen der Studie nur durch Zeichensetzung oder Nullen am Ende: {{codes}}. Wenn Sie einen Code weglassen, werden seine Fälle als negativ gelernt.',
    accept: 'Schreibweise der Studie verwenden',
    blocked: 'Geben Sie an, ob die ähnlichen Codes in Ihren Daten die Codes der Studie sind.',
  },
};
