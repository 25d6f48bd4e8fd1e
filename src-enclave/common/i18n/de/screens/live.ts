// The German texts of the live view of simulations and studies.

import type { live as english } from '../../en/screens/live.ts';
import type { Translation } from '../../message.ts';

export const live: Translation<typeof english> = {
  title: 'Krankenhäuser und Server',
  connections: 'Verbindungen',
  rows: '{{rows}} Zeilen',
  activity: { training: 'Schritt {{step}}/{{steps}}', sending: 'sendet', checking: 'wertet aus', sent: 'fertig' },
  consent: {
    pending: 'Erlaubnis steht aus',
    approved: 'Erlaubnis erteilt',
    virtual: 'Simulierte Erlaubnis',
    ended: 'Erlaubnis beendet',
  },
  attestation: {
    pending: 'Attestierung steht aus',
    hardware: 'Server attestiert',
    partial: 'Attestiert ohne Enklave',
    expired: 'Attestierung abgelaufen',
    unattested: 'Keine Attestierung',
    simulated: 'Simulierte Attestierung',
    refused: 'Nachweis abgelehnt',
  },
  pad: 'Pad übrig',
  sent: '{{bytes}} gesendet',
  received: '{{bytes}} empfangen',
  notYet: 'Die Krankenhäuser verbinden sich, sobald ihre Texte verarbeitet sind.',
  gate: 'Geprüfte Offenlegungen: {{disclosures}}.',
  direct: 'Dieser Lauf verzichtet auf das Netzwerkprotokoll einer Studie, also auf Attestierung und Verschlüsselung.',
  exchanged: '{{bytes}} im Speicher ausgetauscht.',
  whyDirect: {
    testRun: 'Um beides zu sehen, importieren Sie die Datei und simulieren Sie mit dem Datensatz eine Studie.',
    comparison: 'Ein Vergleich misst nur die Zeit und den Datenverkehr der Methoden selbst.',
  },
  channel: {
    pad: 'Der Datenverkehr ist mit vorab geteilten One-Time-Pads verschlüsselt.',
    keystream: 'Der Datenverkehr ist mit AES-256 verschlüsselt, ohne One-Time-Pads.',
    flower: 'Der Datenverkehr geht an einen Flower-Server.',
  },
  partners: 'An der Studie nehmen auch {{names}} teil.',
  ownOnly: 'Andere Computer teilen ihre Zahlen nicht.',
  withoutPads:
    'Die Simulation nutzt keine One-Time-Pads, weil die vielen Summen des Extraktors sie aufbrauchen würden.',
  tamper: 'Nachweis manipulieren …',
  tamperings: {
    'wrong-software': 'Nicht freigegebene Software melden',
    'altered-evidence': 'Signatur verändern',
    'other-connection': 'Nachweis für eine andere Verbindung verwenden',
  },
  rechecking: 'Die Krankenhäuser prüfen den simulierten Nachweis des Servers erneut.',
  refused: '{{refused}} von {{hospitals}} Krankenhäusern haben den simulierten Nachweis des Servers abgelehnt.',
  refusals: {
    'measurement-not-allowed': 'Er nennt Software, die sie nicht freigegeben haben.',
    'signature-invalid': 'Seine Signatur ist ungültig.',
    'binding-mismatch': 'Er gehört zu einer anderen Verbindung.',
  },
  waits: 'Die Krankenhäuser senden keine Daten, bis Sie ihn wiederherstellen.',
  restore: 'Nachweis wiederherstellen',
  noNetwork: 'Simulation, offline',
};
