// The German translation of ../../en/screens/finished-study.ts.

import type { finishedStudy as english } from '../../en/screens/finished-study.ts';
import type { Translation } from '../../message.ts';

export const finishedStudy: Translation<typeof english> = {
  chart: 'Diagramm der wichtigsten Kennzahlen der Tabelle mit ihren Konfidenzintervallen',
  lossCaption: 'Der Trainingsverlust, den die Krankenhäuser gemeldet haben',
  protected: 'Wie die Studie geschützt war',
  protections: {
    secure: { title: 'Sichere Aggregation', text: 'Der Server sah nur die Summe der Updates der Krankenhäuser.' },
    securePair: {
      title: 'Sichere Aggregation ab zwei Krankenhäusern',
      text: 'Der Server sah nur die Summe der Updates. Aus einer Summe von zweien konnte jedes Krankenhaus das Update des anderen errechnen.',
    },
    notSecure: { title: 'Keine sichere Aggregation', text: 'Der Server konnte die Updates jedes Krankenhauses lesen.' },
    split: {
      title: 'Split-Training',
      text: 'Der Server erhielt Hidden States, aus denen sich Texte rekonstruieren lassen.',
    },
    private: {
      title: 'Differential Privacy (ε {{epsilon}})',
      text: 'Rauschen begrenzt, was das Modell über einzelne Patienten verrät. Für Fallzahlen und Testergebnisse gilt das nicht.',
    },
    ownPrivate: {
      title: 'Differential Privacy in diesem Krankenhaus (ε {{epsilon}})',
      text: 'Von den anderen Krankenhäusern verlangten die Bedingungen das nicht. Für Fallzahlen und Testergebnisse gilt es nicht.',
    },
    notPrivate: {
      title: 'Keine Differential Privacy in den Bedingungen',
      text: 'Das Modell kann Informationen über einzelne Patienten preisgeben.',
    },
    attested: {
      title: 'Attestierter Server',
      text: 'Er bestand bei jeder Verbindung die Attestierung nach der Richtlinie der Studie.',
    },
    attestedOpenMemory: {
      title: 'Attestierter Server, ungeschützter Speicher erlaubt',
      text: 'Die Richtlinie ließ einen Server zu, dessen Betreiber den Speicher lesen kann.',
    },
    notAttested: {
      title: 'Server nicht attestiert',
      text: 'Seine Software wurde nicht geprüft, und sein Betreiber konnte alles sehen, was er sah.',
    },
    simulated: { title: 'Simulierte Attestierung', text: 'Am Server wurde nichts geprüft.' },
    membersKnown: {
      title: 'Mitglieder bekannt',
      text: 'Jedes Krankenhaus hatte die Identität, die dieses Krankenhaus in einer früheren Studie bestätigt hat.',
    },
    codeConfirmed: {
      title: 'Mitgliedercode bestätigt',
      text: 'Dieses Krankenhaus hat bestätigt, dass die Schlüssel den anderen Krankenhäusern gehören.',
    },
    officeTrusted: {
      title: 'Mitgliedercode nicht verglichen',
      text: 'Dieses Krankenhaus vertraute darauf, dass sich die Studienleitung nicht als anderes Krankenhaus ausgibt.',
    },
    codeUnknown: {
      title: 'Mitgliedercode',
      text: 'Die Studienleitung erfährt nicht, ob die Krankenhäuser ihn verglichen haben.',
    },
    officeKeys: {
      title: 'Schlüssel von der Studienleitung ausgegeben',
      text: 'Zusammen mit dem Server hätte sie den Anteil jedes Krankenhauses an einer Summe lesen können.',
    },
    pads: {
      title: 'Schlüsselbücher',
      text: 'Die Verbindungen der Krankenhäuser waren mit vorab geteilten One-Time-Pads verschlüsselt.',
    },
    encrypted: { title: 'Verschlüsselte Verbindungen', text: 'Schlüsselbücher wurden nicht verwendet.' },
  },
};
