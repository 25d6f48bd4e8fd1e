// The German translation of ../../en/screens/consortia.ts.

import type { consortia as english } from '../../en/screens/consortia.ts';
import type { Translation } from '../../message.ts';

export const consortia: Translation<typeof english> = {
  offers: {
    title: 'Neue Studien',
    check: 'Nach neuen Studien suchen',
    onRequest:
      'Cloister fragt den Server von {{offices}} nur dann nach neuen Studien, wenn Sie suchen. In den Einstellungen gibt es eine stündliche Suche.',
    hourly: 'Cloister fragt den Server von {{offices}} stündlich nach neuen Studien.',
    suspended:
      'Sie haben die Verbindung getrennt. Die stündliche Suche ruht, bis Sie hier suchen oder Cloister neu starten.',
    checked: 'Letzte Suche: {{time}}.',
    none: 'Es wurde keine neue Studie gefunden.',
    offered: '{{office}} bietet {{hospital}} diese Studie bis zum {{date}} an.',
    announced: 'Eine neue Studie wartet auf Ihre Zustimmung.',
    failed: 'Die Suche auf dem Server von {{office}} ist fehlgeschlagen.',
    locked:
      'Die gespeicherten Daten enthalten die Identität dieses Krankenhauses. Entsperren Sie sie, um nach echten Studien zu suchen.',
    traffic: 'Suche nach neuen Studien ({{key}})',
    unreadable: 'Cloister kann nicht nach neuen Studien suchen.',
  },
  setting: {
    hourly: 'Stündlich nach neuen Studien suchen',
    help: 'Cloister verbindet sich mit dem Server jedes Konsortiums, dem dieses Krankenhaus angehört. Der Server erfährt, dass das Krankenhaus online ist, aber nichts über dessen Daten. Sie stimmen weiterhin jeder Studie einzeln zu.',
  },
  known: {
    help: 'Ein Konsortium ist eine Studienleitung mit den Krankenhäusern ihrer Studien. Sobald Sie den Mitgliedercode bestätigt haben, erkennt Cloister diese Krankenhäuser an ihrer Identität, und spätere Studien brauchen keinen Vergleich. Ein Fingerabdruck ist die Kurzform einer Identität.',
    emptyTitle: 'Noch ist kein Krankenhaus bekannt',
    empty: 'Krankenhäuser erscheinen hier, nachdem Sie den Mitgliedercode einer Studie bestätigt haben.',
    consortium: 'Konsortium von {{office}}',
    own: 'Dieses Krankenhaus',
    officeCode: 'Code der Studienleitung',
    ownFingerprint: 'Eigener Fingerabdruck',
    fingerprint: 'Fingerabdruck',
    confirmed: 'Bestätigt am',
    revoked: 'Identität widerrufen',
    nobody: 'Kein anderes Krankenhaus ist bekannt, weil Sie mit keinem einen Mitgliedercode bestätigt haben.',
  },
  forget: {
    open: 'Vergessen …',
    of: '{{name}} vergessen',
    title: '{{name}} vergessen?',
    text: 'Bei der nächsten Studie mit diesem Krankenhaus muss der Mitgliedercode verglichen werden. Studien, die es bereits akzeptiert haben, laufen weiter. Niemand wird benachrichtigt.',
    confirm: 'Krankenhaus vergessen',
    done: '{{name}} ist nicht mehr bekannt.',
  },
  replace: {
    open: 'Identität ersetzen …',
    title: 'Identität dieses Krankenhauses ersetzen?',
    when: 'Tun Sie das, wenn Dritte die gespeicherten Daten oder eine Sicherung öffnen könnten. Es lässt sich nicht rückgängig machen.',
    revokes:
      'Cloister widerruft die alte Identität in jedem Konsortium, das sie verwendet, und sendet den Widerruf jetzt an deren Server. Laufende Studien gehen weiter.',
    follows:
      'Dieses Krankenhaus erhält danach keine Angebote, bis es einer Studie mit einer Einladungsdatei beigetreten ist. In dieser Studie müssen alle Krankenhäuser den Mitgliedercode erneut vergleichen.',
    confirm: 'Identität ersetzen',
    done: 'Dieses Krankenhaus hat eine neue Identität.',
    told: 'Der Server von {{office}} hat den Widerruf erhalten.',
    notTold:
      'Der Server von {{office}} hat den Widerruf nicht bestätigt. Um ihn erneut zu senden, wählen Sie Studien › Nach neuen Studien suchen. Die Ursache: {{reason}}',
    phone:
      'Ein Server kann den Widerruf zurückhalten. Rufen Sie daher die anderen Krankenhäuser an, damit sie dieses Krankenhaus vergessen. Bitten Sie die Studienleitung, die nächste Einladung als Datei zu senden.',
    backUp: 'Erstellen Sie eine neue Sicherung, denn die früheren enthalten die alte Identität.',
  },
  office: {
    newStudy: 'Neue Studie in diesem Konsortium',
    title: 'Angebote',
    again: 'Erneut anbieten',
    againHelp:
      'Bieten Sie die Studie erneut an, wenn ein Angebot abgelaufen ist oder ein Krankenhaus es nicht öffnen kann.',
    pending: 'Die Studie wird an den Server des Konsortiums übermittelt.',
    unknown:
      'Der Server hat nicht bestätigt, dass ihm diese Studie vorliegt. Wenn er läuft, bieten Sie die Studie erneut an.',
    held: 'Auf dem Server liegt ein Angebot für {{names}}. Jedes Krankenhaus findet es unter Studien › Nach neuen Studien suchen und braucht keine Datei.',
    nobody:
      'Es wartet kein Angebot. Senden Sie jedem Krankenhaus, das noch nicht beigetreten ist, seine Einladungsdatei.',
    failed: 'Die Studie konnte nicht übermittelt werden.',
    done: 'Die Studie und ihre neuen Angebote liegen dem Server vor.',
    offline: 'Der Server antwortet nicht, oder diese Studie liegt ihm nicht vor.',
    sharedServer: 'Die anderen Studien des Konsortiums verwenden denselben Server.',
    serverStops: 'Diese Studien verwenden denselben Server und können ebenfalls nicht fortfahren: {{titles}}.',
    sharedKey: 'Die Passphrase gilt auch für {{titles}}, weil die Studien eines Konsortiums denselben Schlüssel haben.',
  },
  departure: {
    title: 'Nach dem Austritt fortsetzen',
    text: 'Eine weitere Studie kann mit dem letzten Modell beginnen und die verbleibenden Runden mit {{names}} trainieren. Jedes dieser Krankenhäuser genehmigt sie.',
    action: 'Mit den verbleibenden Krankenhäusern fortsetzen',
    failed: 'Die Studie konnte nicht fortgesetzt werden.',
    notes: 'Diese Studie setzt eine frühere fort.',
  },
  form: {
    otherPatients: 'Die Krankenhäuser bringen andere Patienten ein als in jene Studie',
    otherPatientsHelp:
      'Andernfalls verzichtet eine Studie mit anderen Krankenhäusern auf exakte Summen, die sich von den früheren abziehen ließen.',
    help: 'Studienleitung, Krankenhäuser und Server stammen aus der früheren Studie. Jedes Krankenhaus stimmt den neuen Bedingungen zu.',
    title: 'Konsortium',
    use: 'Konsortium und Server von {{title}} verwenden',
    shared:
      'Die Studie wird an den laufenden Server übermittelt. Krankenhäuser, die schon teilgenommen haben, erhalten dort ein Angebot, und nur neue brauchen eine Datei.',
    separate:
      'Die Studie erhält einen neuen Schlüssel und einen eigenen Server. Jedes Krankenhaus braucht eine Datei und vergleicht die Codes erneut.',
    policy: 'Neuere Attestierungsrichtlinie (optional)',
    policyHelp: 'Wählen Sie eine, wenn die frühere Richtlinie bald abläuft. Sie darf keine andere Software zulassen.',
    submits: 'Beim Anlegen wird die Studie an den Server unter {{server}} übermittelt.',
    unlockFirst: 'Entsperren Sie zuerst den Schlüssel der Studienleitung.',
  },
};
