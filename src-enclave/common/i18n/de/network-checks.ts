// German text for the check-up of the proxy, server, TLS, clock and confinement. Each verdict lists its causes under the names from
// `checkCauses`, and `fix` holds the remedies under the same names.

const unasked = {
  'no-server': 'Auf diesem Computer läuft keine Studie, daher gibt es keinen Server zu prüfen.',
  'studies-unread': 'Die Studien dieses Krankenhauses ließen sich nicht lesen, daher wurde kein Server kontaktiert.',
  'server-address': 'Die Serveradresse einer Studie ist ungültig, daher wurde dieser Server nicht kontaktiert.',
  broken: 'Diese Prüfung konnte nicht ausgeführt werden ({{code}}).',
};

const clockFix =
  'Bitte synchronisieren Sie die Uhr dieses Computers mit dem Zeitserver des Krankenhauses (NTP) und prüfen Sie die Zeitzone. Geht diese Uhr richtig, teilen Sie der Studienleitung bitte mit, dass die Uhr von {{host}} falsch geht.';
const authorityFix =
  'Bitte fügen Sie das Wurzelzertifikat von {{signer}} dem Zertifikatspeicher dieses Computers hinzu, oder nehmen Sie {{host}} von der TLS-Inspektion aus.';
const comparePlease = 'Bitte vergleichen Sie die Adresse {{host}} mit der in der Einladung';
const connectPlease =
  'Bitte erlauben Sie ausgehende TCP-Verbindungen von diesem Computer zu {{host}}. Cloister nutzt eine dauerhafte WebSocket-Verbindung.';

export const networkChecks = {
  proxy: {
    title: 'Proxy',
    why: 'Viele Krankenhäuser erlauben ausgehende Verbindungen nur über einen Proxy. Cloister muss daher den richtigen verwenden.',
    proved: {
      none: 'Für {{host}} ist kein Proxy gesetzt: Cloister verbindet sich direkt.',
      excluded: '{{variable}} ist gesetzt, und {{exceptions}} nimmt {{host}} aus: Cloister verbindet sich direkt.',
      used: 'Cloister verbindet sich mit {{host}} über {{proxy}}, wie in {{variable}} festgelegt.',
      'system-none':
        'Die Systemeinstellungen enthalten keinen HTTP-Proxy für {{host}}: Cloister verbindet sich direkt.',
      'system-used': 'Cloister verbindet sich mit {{host}} über {{proxy}}, wie in den Systemeinstellungen festgelegt.',
    },
    caution: {
      'no-scheme':
        '{{variable}} beginnt nicht mit http://. Cloister verbindet sich daher per TLS mit dem Proxy {{proxy}}, was nur wenige Proxys unterstützen.',
      'two-spellings': '{{lower}} und {{upper}} haben verschiedene Werte. Cloister verwendet {{lower}} ({{proxy}}).',
      ranges:
        'Cloister verbindet sich mit {{host}} über {{proxy}}. {{exceptions}} enthält Adressbereiche wie 10.0.0.0/8, die Cloister nicht unterstützt.',
    },
    failed: {
      'no-address': '{{variable}} ist keine gültige Proxy-Adresse.',
      'no-http': '{{variable}} nennt einen Proxy, der kein HTTP-Proxy ist (sondern etwa SOCKS).',
      'system-unusable': 'Der System-Proxy für {{host}} ist kein HTTP-Proxy, oder seine Adresse ist ungültig.',
    },
    'not-checked': unasked,
    fix: {
      'no-scheme': 'Bitte geben Sie in {{variable}} das Schema an. Für einen üblichen Proxy ist das {{address}}.',
      'two-spellings':
        'Bitte setzen Sie {{lower}} und {{upper}} auf denselben Wert, oder entfernen Sie eine der Variablen.',
      ranges:
        'Wenn {{host}} im Krankenhaus steht und keinen Proxy braucht, tragen Sie {{host}} bitte für den Benutzer, der Cloister startet, in {{exceptions}} ein.',
      'no-address':
        'Bitte setzen Sie {{variable}} für den Benutzer, der Cloister startet, auf den HTTP-Proxy des Krankenhauses, etwa http://proxy.hospital.example:3128. Schreiben Sie in Benutzername und Passwort % als %25, @ als %40 und : als %3A.',
      'no-http':
        'Bitte setzen Sie {{variable}} für den Benutzer, der Cloister startet, auf den HTTP-Proxy des Krankenhauses, etwa http://proxy.hospital.example:3128.',
      'system-unusable':
        'Bitte tragen Sie in den Systemeinstellungen einen HTTP-Proxy für {{host}} ein, oder entfernen Sie den Proxy, wenn der Server direkt erreichbar ist.',
    },
  },
  server: {
    title: 'Server',
    why: 'Das Training nutzt eine ausgehende Verbindung zum Studienserver. Ist sie unterbrochen, wartet das Training, und kein Fortschritt geht verloren.',
    proved: {
      serving: '{{host}} ist erreichbar. Dort läuft Cloister {{version}}.',
      finished: '{{host}} ist erreichbar. Dort läuft Cloister {{version}}, und die Studie ist abgeschlossen.',
    },
    caution: {
      answered: '{{host}} ist erreichbar, aber die Statusabfrage liefert HTTP {{status}}.',
      stranger:
        '{{host}} ist erreichbar, aber die Antwort stammt nicht von einem Cloister-Server. Möglicherweise ist die Adresse falsch, oder das Netzwerk zeigt eine Anmeldeseite.',
    },
    failed: {
      refused: '{{host}} hat die Verbindung abgelehnt. Der Server läuft nicht, oder eine Firewall blockiert ihn.',
      'name-unknown': 'Der Hostname von {{host}} lässt sich per DNS nicht auflösen.',
      'name-service': 'Der DNS-Server dieses Computers antwortet nicht, daher ließ sich {{host}} nicht auflösen.',
      timeout: '{{host}} hat nicht rechtzeitig geantwortet. Vielleicht verwirft eine Firewall die Verbindung.',
      'no-route': 'Es gibt keine Route zu {{host}}, oder dieser Computer ist offline.',
      'not-reached': '{{host}} ist nicht zu erreichen ({{code}}).',
      'proxy-unreached':
        'Der Proxy {{proxy}} ist nicht erreichbar ({{code}}), daher kann sich Cloister nicht mit {{host}} verbinden.',
      'proxy-password':
        'Der Proxy {{proxy}} verlangt Benutzername und Passwort, bevor er sich mit {{host}} verbindet (407).',
      'proxy-password-wrong':
        'Der Proxy {{proxy}} hat Benutzername und Passwort für die Verbindung zu {{host}} abgelehnt (407).',
      'proxy-failed': 'Der Proxy {{proxy}} konnte sich nicht mit {{host}} verbinden ({{status}}).',
      'proxy-refuses': 'Der Proxy {{proxy}} verweigert die Verbindung zu {{host}} ({{status}}).',
      'proxy-strange':
        '{{proxy}} antwortet nicht wie ein HTTP-Proxy ({{code}}); deshalb ist {{host}} nicht zu erreichen.',
      'no-tls': '{{host}} nimmt Verbindungen an, aber der TLS-Handshake schlägt fehl ({{code}}).',
      'no-answer': '{{host}} nimmt Verbindungen an, antwortet aber nicht ({{code}}).',
      'cannot-serve': '{{host}} liefert HTTP {{status}}: Der Reverse-Proxy läuft, der Server dahinter aber nicht.',
      'cannot-save':
        '{{host}} kann seinen Zustand nicht speichern; möglicherweise ist die Festplatte voll. Die Krankenhäuser warten, und kein Fortschritt geht verloren.',
      'no-websocket':
        '{{host}} ist erreichbar, aber ein Proxy oder eine Firewall blockiert die WebSocket-Verbindung, die eine Studie braucht (HTTP {{status}} statt 101).',
    },
    'not-checked': {
      ...unasked,
      'proxy-unusable': 'Der Proxy ist nicht verwendbar, daher wurde {{host}} nicht kontaktiert.',
    },
    fix: {
      answered: `${comparePlease} und fragen Sie die Studienleitung, ob der Server läuft. Er liefert HTTP {{status}} auf /health.`,
      stranger: `${comparePlease}. Hat dieses Netzwerk eine Anmeldeseite, erlauben Sie diesem Computer bitte den Zugriff auf {{host}} ohne Anmeldung.`,
      refused: `${connectPlease} Ist die Verbindung bereits erlaubt, fragen Sie bitte die Studienleitung, ob der Server läuft.`,
      'name-unknown': `${comparePlease}. Stimmt die Adresse, muss dieser Computer sie auflösen können (DNS) oder einen Proxy verwenden, der das kann.`,
      'name-service':
        'Bitte prüfen Sie die DNS-Einstellungen dieses Computers. Er muss den Hostnamen von {{host}} auflösen können.',
      timeout: connectPlease,
      'no-route':
        'Bitte prüfen Sie, ob dieser Computer eine Netzwerkroute zu {{host}} hat. Falls ein Proxy nötig ist, senden Sie mir bitte seine Adresse.',
      'not-reached': connectPlease,
      'proxy-unreached':
        'Bitte prüfen Sie, ob {{proxy}} der richtige HTTP-Proxy für diesen Computer ist und läuft. Cloister braucht ihn, um {{host}} zu erreichen.',
      'proxy-password':
        'Bitte erlauben Sie diesem Computer den Zugriff auf {{host}} über den Proxy {{proxy}} ohne Anmeldung, oder geben Sie mir ein Proxy-Konto mit Basic-Authentifizierung. Die Zugangsdaten werden unter Einstellungen › Proxy eingetragen, für die Kommandozeile in HTTPS_PROXY als http://NAME:PASSWORT@HOST:PORT. Cloister unterstützt weder NTLM noch Kerberos.',
      'proxy-password-wrong':
        'Bitte senden Sie mir Benutzername und Passwort für den Zugriff auf {{host}} über den Proxy {{proxy}}, oder erlauben Sie diesem Computer den Zugriff ohne Anmeldung. Die Zugangsdaten werden unter Einstellungen › Proxy eingetragen, für die Kommandozeile in HTTPS_PROXY.',
      'proxy-failed':
        'Bitte prüfen Sie, ob der Proxy {{proxy}} den Server {{host}} auflösen und erreichen kann. Falls ja, fragen Sie die Studienleitung, ob der Server läuft.',
      'proxy-refuses':
        'Bitte erlauben Sie CONNECT-Anfragen von diesem Computer an {{host}} über den Proxy {{proxy}}. Cloister nutzt eine dauerhafte WebSocket-Verbindung.',
      'proxy-strange':
        'Bitte senden Sie mir die richtige Adresse und den Port des HTTP-Proxys für {{host}}. Derzeit verwendet Cloister {{proxy}}.',
      'no-tls':
        'Bitte prüfen Sie, ob etwas zwischen diesem Computer und {{host}} TLS blockiert, und vergleichen Sie die Adresse mit der Einladung: wss:// verwendet TLS, ws:// nicht.',
      'no-answer':
        'Bitte prüfen Sie, ob etwas zwischen diesem Computer und {{host}} HTTP oder WebSocket blockiert, und vergleichen Sie die Adresse mit der Einladung: wss:// verwendet TLS, ws:// nicht.',
      'cannot-serve': 'Bitte teilen Sie der Studienleitung mit, dass {{host}} auf /health HTTP {{status}} liefert.',
      'cannot-save':
        'Bitte teilen Sie der Studienleitung mit, dass der Server auf {{host}} nicht speichern kann. Der Betreiber muss Speicherplatz freigeben.',
      'no-websocket':
        'Bitte aktivieren Sie WebSocket-Verbindungen am Proxy oder Load Balancer vor {{host}}: HTTP/1.1 mit den Headern Upgrade und Connection und ein Leerlauf-Timeout von mindestens einer Minute.',
    },
  },
  tls: {
    title: 'TLS-Inspektion',
    why: 'Viele Krankenhäuser entschlüsseln TLS-Verkehr und signieren ihn neu. Außer in Flower-Studien verschlüsselt Cloister zusätzlich Ende-zu-Ende bis zum Server, unabhängig von TLS. Das Zertifikat muss trotzdem vertrauenswürdig sein, sonst scheitert die Verbindung.',
    proved: {
      public:
        'Das Zertifikat von {{host}} ist von {{signer}} signiert, einer öffentlichen Zertifizierungsstelle. Nichts deutet auf TLS-Inspektion hin.',
    },
    caution: {
      private:
        'Das Zertifikat von {{host}} ist von {{signer}} signiert, keiner öffentlichen Zertifizierungsstelle. Entweder inspiziert ein Proxy TLS, oder die Studie hat eine eigene Zertifizierungsstelle. Cloister funktioniert in beiden Fällen.',
    },
    failed: {
      expired: 'Das Zertifikat von {{host}} (signiert von {{signer}}) ist laut der Uhr dieses Computers abgelaufen.',
      'not-yet-valid':
        'Das Zertifikat von {{host}} (signiert von {{signer}}) ist noch nicht gültig. Wahrscheinlich geht die Uhr dieses Computers nach.',
      'other-name':
        'Das Zertifikat von {{host}} (signiert von {{signer}}) wurde für einen anderen Hostnamen ausgestellt.',
      'refused-public': 'Das Zertifikat von {{host}} (signiert von {{signer}}) wurde abgelehnt ({{code}}).',
      'unknown-authority':
        'Das Zertifikat von {{host}} ist von {{signer}} signiert. Cloister vertraut dieser Zertifizierungsstelle nicht. Entweder inspiziert ein Proxy TLS, oder die Studie hat eine eigene Zertifizierungsstelle.',
      'authority-unreadable':
        'Das Zertifikat von {{host}} ist von {{signer}} signiert. Cloister vertraut dieser Zertifizierungsstelle nicht. Die Datei in NODE_EXTRA_CA_CERTS ist nicht lesbar.',
      'authority-other':
        'Das Zertifikat von {{host}} ist von {{signer}} signiert. Cloister vertraut dieser Zertifizierungsstelle nicht, obwohl NODE_EXTRA_CA_CERTS gesetzt ist.',
    },
    'not-checked': {
      ...unasked,
      plain:
        'Die Verbindung zu {{host}} verwendet kein TLS. Außer in Flower-Studien schützt Cloisters eigene Verschlüsselung die gesendeten Daten trotzdem.',
      'no-connection': 'Eine TLS-Verbindung zu {{host}} kam nicht zustande.',
    },
    fix: {
      private:
        'Es ist keine Änderung nötig. Wenn Sie keine Zertifikate von {{signer}} erwarten, klären Sie bitte, wer TLS zwischen diesem Computer und {{host}} inspiziert.',
      expired:
        'Bitte prüfen Sie zuerst die Uhr dieses Computers. Geht sie richtig, teilen Sie dem Betreiber von {{host}} bitte mit, dass das Zertifikat abgelaufen ist.',
      'not-yet-valid':
        'Bitte synchronisieren Sie die Uhr dieses Computers mit dem Zeitserver des Krankenhauses (NTP). Laut dieser Uhr ist das Zertifikat von {{host}} noch nicht gültig.',
      'other-name':
        'Bitte vergleichen Sie {{host}} mit der Adresse in der Einladung. Der Hostname muss im Zertifikat des Servers stehen.',
      'refused-public':
        'Bitte teilen Sie dem Betreiber von {{host}} mit, dass die Zertifikatskette mit {{code}} abgelehnt wird. Möglicherweise fehlt ein Zwischenzertifikat.',
      'unknown-authority': authorityFix,
      'authority-unreadable':
        'Bitte geben Sie dem Benutzer, der Cloister startet, Lesezugriff auf die Datei in NODE_EXTRA_CA_CERTS. Sie muss das Wurzelzertifikat von {{signer}} enthalten, das für {{host}} nötig ist.',
      'authority-other': authorityFix,
    },
  },
  clock: {
    title: 'Uhr',
    why: 'Attestierungsnachweise, Einladungen und Zertifikate gelten nur begrenzte Zeit. Bei falscher Uhrzeit kann Cloister gültige ablehnen oder abgelaufene annehmen.',
    proved: {
      agrees: 'Diese Uhr stimmt mit {{host}} auf die Sekunde überein (Grenze: {{limitMs, ms}}).',
      behind: 'Diese Uhr geht gegenüber {{host}} {{offMs, ms}} nach (Grenze: {{limitMs, ms}}).',
      ahead: 'Diese Uhr geht gegenüber {{host}} {{offMs, ms}} vor (Grenze: {{limitMs, ms}}).',
    },
    failed: {
      behind: 'Diese Uhr geht gegenüber {{host}} {{offMs, ms}} nach (Grenze: {{limitMs, ms}}).',
      ahead: 'Diese Uhr geht gegenüber {{host}} {{offMs, ms}} vor (Grenze: {{limitMs, ms}}).',
    },
    'not-checked': {
      ...unasked,
      'proxy-unusable': 'Der Proxy ist nicht verwendbar, daher ließ sich die Uhr nicht mit {{host}} vergleichen.',
      'not-reached': '{{host}} war nicht erreichbar, daher ließen sich die Uhren nicht vergleichen.',
      'no-time': '{{host}} meldet keine Uhrzeit.',
    },
    fix: {
      behind: `Die Uhr dieses Computers geht gegenüber der von {{host}} {{offMs, ms}} nach. ${clockFix}`,
      ahead: `Die Uhr dieses Computers geht gegenüber der von {{host}} {{offMs, ms}} vor. ${clockFix}`,
    },
  },
  isolation: {
    title: 'Abschottung',
    why: 'Der Prozess, der Patientendaten verarbeitet, soll weder auf das Netzwerk noch auf fremde Dateien zugreifen können.',
    proved: {
      confined: 'Getestet: Das Betriebssystem sperrt für den isolierten Prozess das Netzwerk und fremde Dateien.',
    },
    caution: {
      'network-only':
        'Getestet: Der Netzwerkzugriff ist gesperrt, der Zugriff auf fremde Dateien nicht. Dieser Kernel hat kein Landlock oder nur dessen erste Version.',
      'unconfined-off':
        'Die Abschottung ist ausgeschaltet: Der isolierte Prozess kann das Netzwerk nutzen und alle Dateien öffnen, die Sie öffnen können.',
      'unconfined-system':
        'Auf diesem System kann sich der isolierte Prozess nicht selbst abschotten. Im Test hat er einen Port auf diesem Computer erreicht.',
      'unconfined-library':
        'Die Bibliothek koffi lässt sich nicht laden. Der isolierte Prozess kann daher das Netzwerk nutzen und alle Dateien öffnen, die Sie öffnen können.',
      'unconfined-kernel': 'Getestet: Der isolierte Prozess kann weiterhin Netzwerkverbindungen öffnen.',
      'firewall-set':
        'Die Windows-Firewall ist so eingestellt, dass sie den isolierten Prozess sperrt. Cloister hat die Regel gelesen, konnte sie aber nicht testen, weil die Firewall lokale Verbindungen nicht filtert. Der Dateizugriff ist nicht eingeschränkt.',
      'firewall-not-applied':
        'Eine Regel sperrt den Prozess, aber in manchen Netzen ist die Windows-Firewall ausgeschaltet oder ignoriert lokale Regeln.',
      'firewall-none': 'In der Windows-Firewall wurde keine Regel gefunden, die den Prozess sperrt.',
    },
    failed: {
      required:
        'Dieser Computer darf nur mit Abschottung trainieren, und die Abschottung ist fehlgeschlagen. Das Training ist gesperrt.',
    },
    'not-checked': { broken: unasked.broken, 'no-process': 'Es läuft kein isolierter Prozess.' },
    fix: {
      'network-only':
        'Bitte verwenden Sie Linux 5.19 oder neuer, mit landlock in der Liste der Sicherheitsmodule (lsm=).',
      'unconfined-off':
        'Bitte entfernen Sie „off“ aus /etc/cloister/confinement oder die Variable CLOISTER_CONFINEMENT.',
      'unconfined-system':
        'Bitte verwenden Sie Linux oder unter Windows die für alle Benutzer installierte App, für die eine Firewall-Regel gilt (docs/deploy.md).',
      'unconfined-library':
        'Bitte installieren Sie Cloister neu und prüfen Sie, ob ein Sicherheitsprogramm seine nativen Dateien zurückhält.',
      'unconfined-kernel': 'Bitte verwenden Sie Linux 5.19 oder neuer, mit seccomp-Filtern und Landlock.',
      'firewall-set': 'Es ist nichts zu ändern: Mehr kann Cloister unter Windows nicht sperren.',
      'firewall-not-applied':
        'Bitte schalten Sie die Firewall für alle Profile ein und verteilen Sie die Regel für cloister-enclave.exe per Gruppenrichtlinie oder Intune (docs/deploy.md).',
      'firewall-none':
        'Bitte installieren Sie Cloister für alle Benutzer oder sperren Sie cloister-enclave.exe in der Firewall (docs/deploy.md).',
      required:
        'Die Abschottung braucht Linux 5.19 oder neuer mit seccomp-Filtern und Landlock, unter Windows die App mit ihrer Firewall-Regel. Bitte stellen Sie das bereit oder heben Sie die Vorgabe auf (docs/deploy.md).',
    },
  },
};
