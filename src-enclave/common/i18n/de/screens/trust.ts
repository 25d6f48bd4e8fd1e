// The German translation of ../../en/screens/trust.ts.

import type { trust as english } from '../../en/screens/trust.ts';
import type { Translation } from '../../message.ts';
import { server } from './trust-server.ts';
import { catalogues } from '../../catalogues.ts';

export const trust: Translation<typeof english> = {
  title: 'Vertrauen',
  help: 'Mit welchem Server sich dieser Computer verbindet, wie Daten hier isoliert sind und was gesendet wurde.',
  tabs: {
    server: 'Server',
    hospitals: 'Bekannte Krankenhäuser',
    computer: 'Dieser Computer',
    left: 'Gesendete Daten',
    pad: 'Schlüsselbuch',
    checkup: 'Prüfung',
  },
  notProved: 'Nicht nachgewiesen',
  server,
  computer: {
    headline: 'Isolierter Prozess, simuliertes TEE. Keine Hardware.',
    text: 'Daten, Modelle und Training laufen in einem eigenen Prozess. Er simuliert ein TEE, also einen durch Hardware geschützten Speicherbereich. Die Liste zeigt, was das Betriebssystem durchsetzt und was vom Code von Cloister abhängt.',
    proved: 'Nachgewiesen',
    provedHelp: 'auf diesem Computer, zum jetzigen Zeitpunkt',
    notProvedHelp: 'Cloister verlässt sich nicht auf diese Schutzmaßnahmen',
    process: 'Isolierter Prozess',
    kinds: { 'utility-process': 'Electron-Hilfsprozess', 'child-process': 'Node-Kindprozess' },
    processId: 'Prozess-ID',
    processNone: 'läuft nicht',
    processState: 'Zustand',
    processMemory: 'Speicher',
    processRestarts: 'Neustarts seit dem Start von Cloister',
    lastExit: 'Zuletzt beendet',
    exits: {
      asked: 'von Cloister beendet, {{time}}',
      crashed: 'abgestürzt, {{time}}',
      killed: 'vom System oder einem anderen Programm beendet, {{time}}',
      'out-of-memory': 'Arbeitsspeicher erschöpft, {{time}}',
      'launch-failed': 'Start fehlgeschlagen, {{time}}',
      unresponsive: 'reagierte nicht mehr, {{time}}',
    },
    foot: 'Eine Prozessgrenze ist keine Hardware-Enklave: Ein anderes Programm desselben Benutzers oder wer diesen Computer verwaltet, kann den Speicher des isolierten Prozesses lesen.',
    facts: {
      isSeparateProcess: {
        title: 'Eigener Prozess',
        holds: 'Ein Fehler im Fenster oder in den Menüs der App kann den Speicher des Trainings nicht erreichen.',
        not: 'Es läuft kein isolierter Prozess, oder das Training läuft im Prozess der App.',
      },
      isEnvironmentScrubbed: {
        title: 'Minimale Umgebungsvariablen',
        holds:
          'Der isolierte Prozess erhält nur wenige festgelegte Umgebungsvariablen, ohne Token, Proxy-Einstellungen oder Node-Optionen.',
        not: 'Cloister konnte nicht nachweisen, dass die Umgebungsvariablen bereinigt wurden.',
      },
      hasNoConnectionCode: {
        title: 'Kein Netzwerkcode',
        holds:
          'Der isolierte Prozess lädt kein Netzwerkmodul, außer für den Beschleuniger eines abgeschirmten Laufs und zum Test seiner Sandbox. Ein Test prüft jedes Modul, das er lädt.',
        not: 'Cloister konnte nicht nachweisen, dass der isolierte Prozess kein Netzwerkmodul lädt.',
      },
      isSandboxed: {
        title: 'Dateizugriff vom Betriebssystem beschränkt',
        holds:
          'Ein Test hat bestätigt, dass der isolierte Prozess nur seine eigenen Dateien öffnen kann. Dateien, die Sie auswählen, übergibt ihm Cloister.',
        not: 'Cloister konnte nicht nachweisen, dass das Betriebssystem den Zugriff auf andere Dateien sperrt.',
      },
      isNetworkBlockedByOs: {
        title: 'Netzwerk vom Betriebssystem gesperrt',
        holds:
          'Ein Test hat bestätigt, dass der isolierte Prozess keine Verbindungen aufbauen kann, auch nicht innerhalb dieses Computers.',
        not: 'Cloister konnte nicht nachweisen, dass das Betriebssystem Verbindungen des isolierten Prozesses sperrt.',
      },
      isMemoryUndumpable: {
        title: 'Speicher vor anderen Programmen geschützt',
        holds: 'Das Betriebssystem blockiert Debugger und Speicherabbilder.',
        not: 'Andere Programme desselben Benutzers können den Speicher des isolierten Prozesses lesen.',
      },
      deviceKey: {
        title: 'Geräteschlüssel in Hardware',
        holds: 'Der Schlüssel dieses Computers liegt in seinem Sicherheitschip und verlässt ihn nicht.',
        software: 'Der Schlüssel dieses Computers ist nur durch Software geschützt.',
        not: 'Dieser Computer hat keinen Geräteschlüssel und braucht keinen, solange er keine Verbindungen aufbaut.',
      },
      areFilesUnchanged: {
        title: 'Programmdateien unverändert',
        holds: 'Das Programmarchiv von Cloister stimmt mit der Prüfsumme aus seiner Erstellung überein.',
        not: 'Die Programmdateien von Cloister wurden seit ihrer Erstellung verändert.',
        unknown:
          'Cloister kann seine Dateien im laufenden Betrieb nicht prüfen. Die installierten Apps für macOS und Windows prüfen ihr Archiv beim Start.',
      },
    },
  },
  left: {
    headline: 'Es wurden keine Zeilen gesendet. Cloister hat keinen Nachrichtentyp, der sie übertragen könnte.',
    headlineStates:
      'Es wurden keine Zeilen gesendet, aber Hidden States von Texten. Wer sie entschlüsseln kann, kann fast jedes Wort rekonstruieren.',
    text: 'Der isolierte Prozess verschlüsselt die Nachrichten einer Studie, bevor er sie weitergibt, und meldet ihre Art. Simulationen bleiben auf diesem Computer. Ein Modell wird nur auf Ihren Wunsch geladen.',
    since: 'Seit dem Start von Cloister am {{time}}',
    table: 'Datenverkehr nach Art',
    connections: 'Verbindungen',
    out: 'Gesendet',
    in: 'Empfangen',
    sum: 'Gesamt',
    kinds: {
      adapters: 'Adapter',
      activations: 'Hidden States',
      counts: 'Anzahlen und Metriken',
      handshake: 'Verbindungsaufbau und Attestierung',
      heartbeats: 'Keep-alive-Nachrichten',
      updates: 'Cloister-Updates',
      hub: 'Modell-Downloads',
    },
    about: {
      adapters:
        'Gesendet: die Modell-Updates, verschlüsselt für den Server der Studie. Empfangen: alles, was der Server sendet.',
      activations:
        'Die verschlüsselten Hidden States, die die ersten Schichten eines geteilten Modells aus Texten berechnen.',
      counts: 'Zeilenzahlen, mittlere Verluste und Trainingsfortschritt.',
      handshake: 'Prüfungen des Servers, bevor Daten gesendet werden, und ihre späteren Wiederholungen.',
      heartbeats: 'Nachrichten, die dem Server zeigen, dass dieses Krankenhaus noch verbunden ist.',
      updates:
        'Versionsabfragen bei der Update-Quelle aus den Einstellungen. Das Installationsprogramm wird nur auf Ihren Wunsch geladen.',
      hub: 'Gesendet: Anfragen mit dem Namen des Modells. Empfangen: die Dateien des Modells.',
    },
    destinations: 'Ziele',
    noDestinations: 'keine',
    lastAt: 'Letzte Verbindung',
    measured: 'Was gezählt wird',
    measuredValue:
      'Die Größe der Anfragen und ihrer Inhalte, ohne den Zusatz von TLS und TCP. Die Zahlen setzen voraus, dass der isolierte Prozess selbst keine Verbindung aufbaut; das hängt von seinem Code ab.',
    studies: 'Datenverkehr der Studien, aus dem Audit-Protokoll',
    studiesHelp:
      'Der isolierte Prozess und das Relay, das seine Nachrichten weiterleitet, zählen den Datenverkehr getrennt. Beide Zählungen sind signiert.',
    period: '{{from}} bis {{to}}',
    counts: 'Die beiden Zählungen',
    agree: 'stimmen überein',
    differ:
      'weichen ab: Das Relay hat {{relay}} weitergeleitet. Informieren Sie die IT, und bewahren Sie das Audit-Protokoll auf.',
    copied: 'Verkehrstabelle als CSV kopiert.',
  },
  pad: {
    help: 'Ein Schlüsselbuch enthält ein One-Time-Pad: persönlich übergebene Zufallsbytes, die dieser Computer mit einem Server teilt. Kopieren Sie seinen Ordner nicht, sonst könnten Bytes zweimal verwendet werden.',
    add: 'Schlüsselbuch hinzufügen …',
    added: 'Schlüsselbuch {{name}} wurde hinzugefügt. Sein Ordner wurde weder verschoben noch kopiert.',
    again: 'Erneut prüfen',
    checkedAt: 'Geprüft {{time}}.',
    noneTitle: 'Es gibt kein Schlüsselbuch; Nachrichten werden daher nur mit AES-256 verschlüsselt.',
    noneText:
      'Sie brauchen ein Schlüsselbuch nur für eine Studie, die ein vorab geteiltes One-Time-Pad verlangt. Die Studienleitung erstellt es auf der Seite der Studie.',
    browser:
      'Ein Browser kann keine Ordner des Computers öffnen, auf dem Cloister läuft. Verschieben Sie dort den Ordner des Schlüsselbuchs (mit book.json und pad.bin) in diesen Ordner, und wählen Sie dann „Erneut prüfen“:',
    refusedTitle: '„{{folder}}“ wurde nicht hinzugefügt.',
    refusedText:
      'Wählen Sie den Ordner, der book.json und pad.bin Ihrer Seite des Schlüsselbuchs enthält. Cloister lehnt beschädigte Bücher ab, ebenso eine Kopie oder die Gegenseite eines Buchs aus der Liste.',
    name: 'Schlüsselbuch {{name}}',
    states: {
      ready: 'Bereit',
      low: 'Fast aufgebraucht',
      empty: 'Aufgebraucht',
      'in-use': 'In Gebrauch',
      missing: 'Nicht gefunden',
      damaged: 'Beschädigt',
      cloned: 'Doppelt vorhanden',
    },
    left: {
      send: 'Rest zum Senden: {{left}} von {{total}}.',
      sendLasting:
        'Rest zum Senden: {{left}} von {{total}}, genug für etwa {{lasts}} bei der aktuellen Nachrichtengröße.',
      receive: 'Rest zum Empfangen: {{left}} von {{total}}.',
      receiveLasting:
        'Rest zum Empfangen: {{left}} von {{total}}, genug für etwa {{lasts}} bei der aktuellen Nachrichtengröße.',
    },
    lasts: {
      round_one: '{{number}} Runde',
      round_other: '{{number}} Runden',
      step_one: '{{number}} Schritt',
      step_other: '{{number}} Schritte',
    },
    meters: { send: 'Rest zum Senden', receive: 'Rest zum Empfangen', value: '{{left}} von {{total}}' },
    low: {
      send: 'Zum Senden bleiben nur noch {{left}}. Bitten Sie die Studienleitung um ein neues Schlüsselbuch; die persönliche Übergabe dauert Tage.',
      sendLasting:
        'Zum Senden bleiben nur noch {{left}}, genug für etwa {{lasts}}. Bitten Sie die Studienleitung um ein neues Schlüsselbuch; die persönliche Übergabe dauert Tage.',
      receive:
        'Zum Empfangen bleiben nur noch {{left}}. Bitten Sie die Studienleitung um ein neues Schlüsselbuch; die persönliche Übergabe dauert Tage.',
      receiveLasting:
        'Zum Empfangen bleiben nur noch {{left}}, genug für etwa {{lasts}}. Bitten Sie die Studienleitung um ein neues Schlüsselbuch; die persönliche Übergabe dauert Tage.',
    },
    notes: {
      empty:
        'Schlüsselbuch {{name}} ist aufgebraucht; es wird nichts mehr gesendet. Cloister sendet nicht mit AES-256 allein weiter.',
      'in-use':
        'Ein Programm auf diesem Computer verwendet Schlüsselbuch {{name}}; das kann immer nur ein Programm gleichzeitig. Von ihm reservierte Bytes gelten als verbraucht.',
      missing:
        'Der Ordner „{{folder}}“ von Schlüsselbuch {{name}} ist nicht erreichbar. Schließen Sie das Laufwerk an, oder fragen Sie die IT, ob der Ordner verschoben oder seine Berechtigungen geändert wurden. Prüfen Sie dann erneut.',
      damaged:
        'Schlüsselbuch {{name}} ist beschädigt oder unvollständig und kann nicht verwendet werden. Bitten Sie die Studienleitung um ein neues Schlüsselbuch und darum, beide Seiten des beschädigten sicher löschen zu lassen.',
      cloned:
        'Schlüsselbuch {{name}} liegt in zwei Ordnern. Keine der Kopien wird verwendet, da Bytes sonst zweimal verwendet werden könnten. Bitten Sie die IT, eine Kopie sicher zu löschen, und prüfen Sie erneut.',
    },
    losses: {
      'pad-skipped':
        'Ein Teil dieses Schlüsselbuchs wurde nach einem Absturz übersprungen ({{time}}), damit kein Byte zweimal verwendet werden kann.',
      'pad-restored':
        'Dieses Schlüsselbuch wurde kopiert oder aus einer Sicherung wiederhergestellt: Der Server hatte bereits Bytes verwendet, die diese Kopie als unbenutzt führte ({{time}}). Diese Bytes wurden übersprungen und werden nicht erneut verwendet. Sichern oder kopieren Sie ein Schlüsselbuch nie.',
    },
    folder: 'Ordner',
    side: 'Seite',
    sides: {
      a: 'A: verschlüsselt Gesendetes mit der ersten Hälfte des Schlüsselbuchs',
      b: 'B: verschlüsselt Gesendetes mit der zweiten Hälfte des Schlüsselbuchs',
    },
    made: 'Erstellt',
    source: 'Quelle der Zufallsbytes',
    systemSource: 'der Zufallsgenerator des Betriebssystems',
    listed: 'In der Liste',
    listedValue: 'solange sein Ordner im Ordner „pads“ des Datenordners liegt',
    forget: 'Entfernen',
    forgetLabel: 'Schlüsselbuch {{name}} aus der Liste entfernen',
    forgetTitle: 'Schlüsselbuch {{name}} aus der Liste entfernen?',
    forgetText:
      'Der Ordner des Schlüsselbuchs wird weder verändert noch gelöscht. Sie können es später wieder hinzufügen.',
    forgotten: 'Schlüsselbuch {{name}} wurde aus der Liste entfernt. Sein Ordner wurde nicht verändert.',
    channels: 'Verschlüsselungsverfahren',
    padChannel: 'One-Time-Pad (vorab geteilt)',
    padChannelText:
      'jedes Byte wird einmal benutzt und dann auf diesem Computer gelöscht; so zufällig wie die Quelle des Schlüsselbuchs',
    streamChannel: 'AES-256',
    streamChannelText: 'rechnerische Sicherheit: so stark wie AES-256',
  },
  checkup: {
    again: 'Erneut prüfen',
    running: 'Dieser Computer und seine Verbindungen zu Studienservern werden geprüft',
    headline:
      'Die Prüfung ändert keine Einstellungen. Jeder Punkt nennt das Ergebnis, seine Bedeutung und was der IT-Support tun kann.',
    checkedAt: 'Geprüft {{time}}',
    fix: 'Für den IT-Support',
    copyFix: 'Kopieren',
    copyFixLabel: 'Kopieren: Text zu {{title}} für den IT-Support',
    fixCopied: 'Text für den IT-Support kopiert.',
    summary: {
      good: 'Alle durchgeführten Prüfungen wurden bestanden.',
      caution_one: '{{count}} Punkt sollten Sie prüfen.',
      caution_other: '{{count}} Punkte sollten Sie prüfen.',
      failed_one: '{{count}} Prüfung ist fehlgeschlagen.',
      failed_other: '{{count}} Prüfungen sind fehlgeschlagen.',
    },
    avx2: { yes: 'ja', no: 'nein', unknown: 'unbekannt' },
    lines: {
      ...catalogues.de.networkChecks,
      ...catalogues.de.machineChecks,
      disk: {
        title: 'Speicherplatz',
        why: 'Läufe speichern ihren Fortschritt laufend und stoppen, wenn die Festplatte voll ist.',
        proved: 'Auf der Festplatte mit dem Datenordner sind {{freeBytes}} frei.',
        caution: 'Auf der Festplatte mit dem Datenordner sind nur {{freeBytes}} frei.',
        failed:
          'Auf der Festplatte mit dem Datenordner sind nur {{freeBytes}} frei: zu wenig, um einen Lauf zu speichern.',
        'not-checked': 'Das Betriebssystem hat den freien Speicherplatz nicht gemeldet.',
        fix: 'Cloister braucht mindestens 2 GB freien Platz auf der Festplatte mit seinem Datenordner.',
      },
      processor: {
        title: 'Prozessor',
        why: 'Der Prozessor bestimmt, wie lange das Training dauert.',
        proved: '{{model}}, {{cores}} Kerne. Vektorbefehle (AVX2): {{avx2}}.',
        caution:
          '{{model}}, {{cores}} Kerne. Vektorbefehle (AVX2): {{avx2}}. Das Training funktioniert, ist aber langsam.',
        failed: '{{model}}, {{cores}} Kerne: nicht unterstützt.',
        'not-checked': 'Das Betriebssystem hat das Prozessormodell nicht gemeldet.',
        fix: 'Das Training ist auf diesem Prozessor langsam. Falls dies eine virtuelle Maschine ist, geben Sie ihr bitte mindestens 2 Kerne, und aktivieren Sie AVX2.',
      },
      keystore: {
        title: 'Schlüsselspeicher',
        why: 'Der Schlüsselspeicher des Systems verschlüsselt Ihr Modell-Hub-Token für diesen Benutzer. Die Schlüssel von Studien liegen in Dateien.',
        proved:
          'Der Schlüsselspeicher des Systems schützt ein hinterlegtes Token. Die Schlüssel von Studien sind nur durch Dateirechte geschützt.',
        caution:
          'Kein Schlüsselspeicher des Systems: Ein hinterlegtes Token und die Schlüssel von Studien sind nur durch Dateirechte geschützt.',
        failed: 'Der Schlüsselspeicher des Systems hat den Zugriff verweigert.',
        'not-checked': 'Der Schlüsselspeicher wurde nicht geprüft.',
        fix: 'Cloister findet keinen Schlüsselspeicher des Systems. Unter Linux bitte einen Secret-Service-Dienst (GNOME-Schlüsselbund oder KWallet) für diesen Benutzer einrichten und entsperren.',
      },
      update: {
        title: 'Version',
        why: 'Fehler werden in neueren Versionen behoben.',
        proved: 'Cloister ist auf dem neuesten Stand.',
        caution: 'Eine neuere Version ist verfügbar.',
        failed: 'Diese Version darf nicht mehr benutzt werden.',
        'not-checked': 'Die Update-Quelle hat noch nicht geantwortet.',
        fix: 'Bitte die neueste Version von Cloister installieren.',
      },
    },
  },
};
