// The German translation of ../en/office.ts.

import type { office as english } from '../en/office.ts';
import type { Texts } from '../texts.ts';

export const office: Texts<typeof english> = {
  list: {
    title: 'Alle Studien',
    help: 'Die Studien, die Sie leiten, denen Sie beigetreten oder zu denen Sie eingeladen sind.',
    choose: 'Studienordner öffnen …',
    opened: '{{title}} geöffnet.',
  },
  columns: { waits: 'Wartet auf', role: 'Ihre Rolle' },
  roles: { office: 'Studienleitung', both: 'Studienleitung und {{hospital}}' },
  states: {
    connecting: 'Verbindungsaufbau',
    offline: 'Server antwortet nicht',
    stopped: 'Getrennt',
    failed: 'Unterbrochen',
    over: 'Beendet',
    waiting: 'Nicht begonnen',
    running: 'Läuft',
    paused: 'Angehalten',
    finished: 'Beendet',
  },
  missing: 'Öffnen Sie die Einladung oder den Ordner der Studie erneut.',
  validatorWaits: 'Dieses Krankenhaus testet das Modell, sobald der Server es bereitstellt.',
  help: 'Sie leiten diese Studie. Die Ergebnisse werden im Ordner {{folder}} gespeichert.',
  status: {
    connecting: 'Der Status der Studie wird vom Server abgerufen.',
    offline: 'Der Server antwortet nicht.',
    proxyLogin: 'Der Proxy verlangt Benutzername und Passwort. Geben Sie beides unter Einstellungen › Proxy ein.',
    sendFirst: 'Prüfen Sie, ob der Betreiber die unten genannte Datei erhalten und den Server gestartet hat.',
    seenBefore: 'Angezeigt wird der letzte bekannte Stand.',
    stopped:
      'Sie haben die Verbindung getrennt; dieser Computer erhält weder Status noch Ergebnisse. Die Studie läuft auf dem Server weiter.',
    notBegun: 'Bisher ist kein Krankenhaus beigetreten.',
    waits: 'Runde {{round}} von {{rounds}} wartet auf {{names}}.',
    busy: 'Runde {{round}} von {{rounds}} wartet auf kein Krankenhaus.',
    paused: 'Sie haben die Studie in Runde {{round}} von {{rounds}} angehalten. Es beginnt kein neues Training.',
    finished: 'Die Studie ist beendet. Ihr Ergebnis ist der Adapter aus Runde {{round}}.',
    diskFull:
      'Der Server kann keine Daten speichern. Der Betreiber muss Speicherplatz freigeben. Die Krankenhäuser warten, und nichts geht verloren.',
    since: 'Seit {{time}}.',
    goesOn:
      'Frist {{time}}: Danach läuft die Studie ohne die fehlenden Krankenhäuser weiter, wenn mindestens {{minimum}} teilnehmen.',
    needsAll: 'Die Studie braucht jedes Krankenhaus und wartet deshalb, wenn eines fehlt.',
    noDeadline: 'Es gibt keine Frist.',
    retries: 'Cloister versucht es automatisch erneut.',
  },
  actions: {
    saveResult: 'Adapter speichern …',
    end: 'Vorzeitig beenden …',
    wait: 'Frist ändern …',
    policy: 'Richtlinie erneuern …',
    menu: 'Studie verwalten',
    pause: 'Für alle Krankenhäuser anhalten',
  },
  done: {
    pause: 'Die Studie ist angehalten. Laufende Arbeit wird noch abgeschlossen.',
    resume: 'Die Studie wird fortgesetzt.',
    end: 'Die Studie ist beendet.',
    wait: 'Die Frist wurde geändert.',
    without: 'Die Studie läuft ohne {{hospital}} weiter, bis das Krankenhaus wieder verbunden ist.',
    free: '{{hospital}} kann jetzt mit einem neuen Computer beitreten. Senden Sie eine neue Einladung.',
    policy: 'Die Krankenhäuser erhalten die neue Richtlinie vom Server.',
  },
  end: {
    title: 'Die Studie jetzt beenden?',
    text: 'Der Adapter aus Runde {{round}} wird zum Ergebnis, nach weniger Runden als in den Bedingungen vorgesehen. Das lässt sich nicht rückgängig machen.',
    confirm: 'Studie beenden',
  },
  wait: {
    title: 'Frist der aktuellen Runde',
    minutes: 'Zeit ab jetzt',
    unit: 'Minuten',
    resultsTitle: 'Frist für die Testergebnisse',
    resultsHelp: 'Fehlt bei Ablauf der Frist noch ein Krankenhaus, endet die Studie ohne diese Ergebnisse.',
    help: 'Mit 0 endet das Warten, wenn mindestens {{minimum}} Krankenhäuser teilnehmen. Für spätere Runden gilt die Frist aus den Bedingungen.',
  },
  hospitals: {
    states: {
      invited: 'Noch nicht beigetreten',
      excused: 'Bis zur Rückkehr übersprungen',
      left: 'Ausgetreten',
      away: 'Nicht verbunden',
      connected: 'Verbunden',
    },
    awaited: 'Ausstehend',
    heard: 'Letzter Kontakt',
    examples: '{{examples}} genutzte Zeilen in der letzten Runde',
    noRound: 'noch keine abgeschlossene Runde',
    validates: 'testet nur das fertige Modell',
    actions: 'Aktionen für {{hospital}}',
    without: 'Ohne dieses Krankenhaus fortfahren',
    needed: {
      training:
        'Die Studie kann ohne {{hospital}} nicht fortfahren, weil ihre Bedingungen jedes Krankenhaus verlangen.',
      results:
        'Die Testergebnisse lassen sich ohne {{hospital}} nicht summieren. Um ohne sie abzuschließen, ändern Sie die Frist.',
    },
    invite: 'Neue Einladung',
    free: 'Für neuen Computer zurücksetzen',
  },
  add: {
    title: 'Ein weiteres Krankenhaus einladen',
    help: 'Die Bedingungen erlauben weitere Krankenhäuser; die übrigen müssen nicht erneut zustimmen.',
    name: 'Name des Krankenhauses',
    nameHelp: 'Geben Sie den Namen des Krankenhauses ein.',
    button: 'Einladung erstellen',
  },
  rounds: {
    help: 'Adapter und Modellkarte jeder Runde liegen im Ordner „results“.',
    contributions: 'Genutzte Zeilen je Krankenhaus',
    share: '{{hospital}} {{examples}}',
    examples: 'Genutzte Zeilen insgesamt',
  },
  refusals: { title: 'Vom Server abgelehnt', why: 'Grund', somebody: 'Unbekannter Absender' },
  files: {
    title: 'Zu versendende Dateien',
    help: 'Behandeln Sie jede Datei wie ein Passwort, und senden Sie sie nur an ihren Empfänger.',
    file: 'Datei',
    for: 'Empfänger',
    hospital: '{{hospital}}; dort unter „Studien“ zu öffnen',
    operator: 'Der Betreiber des Servers {{server}}. Er führt aus: cloister serve {{file}}',
    operatorUnattested:
      'Der Betreiber des Servers unter {{server}}. Er darf keine andere Datei erhalten und führt aus: cloister serve {{file}} (für wss:// mit --tls-cert und --tls-key, oder mit --listen hinter einem TLS-Proxy)',
    operatorAttested:
      'Der Betreiber des Servers {{server}}, auf einem Rechner, der der Richtlinie entspricht. Er legt die Datei auf den Studiendatenträger des System-Images von Cloister oder führt aus: cloister serve {{file}} --evidence tsm (tpm mit einem TPM, nsm bei AWS Nitro)',
    key: 'Lesen Sie jedem Krankenhaus diesen Bestätigungscode vor, etwa am Telefon. Er belegt, dass die Einladung von Ihnen stammt.',
    save: 'Speichern …',
    saveAll: 'Alle speichern …',
    takePart: 'Als dieses Krankenhaus beitreten',
  },
  server: {
    start: 'Server auf diesem Computer starten',
    stop: 'Server anhalten',
    here: 'Der Server läuft auf diesem Computer, solange Cloister geöffnet ist. Wenn Sie Cloister schließen, warten die Krankenhäuser; nichts geht verloren.',
    portTaken: 'Ein anderes Programm belegt den Port des Servers. Beenden Sie es, und starten Sie den Server erneut.',
    failed: 'Der Server läuft nicht.',
  },
  facts: {
    key: 'Schlüssel der Studienleitung',
    policy: 'Attestierungsrichtlinie',
    policyValue: 'Version {{version}}, gültig bis {{date}}',
  },
};
