// Vertrauen: wer am anderen Ende ist, was diesen Computer abschirmt, was hinausging, Schlüsselbuch, Prüfung.

import type { trust as english } from '../en/trust.ts';
import type { Texts } from '../texts.ts';
import { server } from './trust-server.ts';
import { catalogues } from '../../../src-main/contract/index.ts';

export const trust: Texts<typeof english> = {
  title: 'Vertrauen',
  help: 'Mit welchem Server sich dieser Computer verbindet, wie Daten hier isoliert sind und was gesendet wurde.',
  tabs: {
    server: 'Server',
    computer: 'Dieser Computer',
    left: 'Ausgehende Daten',
    pad: 'Schlüsselbuch',
    checkup: 'Prüfung',
  },
  notProved: 'Nicht nachgewiesen',
  server,
  computer: {
    headline: 'Isolierter Prozess, simuliertes TEE. Keine Hardware.',
    text: 'Daten, Modelle und Training laufen in einem eigenen Prozess. Er simuliert ein TEE, also einen durch Hardware geschützten Speicherbereich. Die Liste zeigt, was das Betriebssystem durchsetzt und was vom Code von Cloister abhängt.',
    proved: 'Gilt',
    provedHelp: 'auf diesem Computer, jetzt',
    notProvedHelp: 'darauf wird nicht gebaut',
    process: 'Der isolierte Prozess',
    kinds: { 'utility-process': 'Hilfsprozess von Electron', 'child-process': 'Kindprozess von Node' },
    processId: 'Prozessnummer',
    processNone: 'es läuft keiner',
    processState: 'Zustand',
    processMemory: 'Speicher',
    processRestarts: 'Neustarts seit dem Start',
    lastExit: 'Zuletzt beendet',
    exits: {
      asked: 'mit Absicht, {{time}}',
      crashed: 'durch einen Absturz, {{time}}',
      killed: 'vom System oder einem anderen Programm, {{time}}',
      'out-of-memory': 'aus Mangel an Speicher, {{time}}',
      'launch-failed': 'noch vor dem Start, {{time}}',
      unresponsive: 'weil er nicht antwortete, {{time}}',
    },
    foot: 'Eine Prozessgrenze ist keine Hardware-Enklave: Ein anderes Programm desselben Benutzers oder wer diesen Computer verwaltet, kann den Speicher des isolierten Prozesses lesen.',
    facts: {
      isSeparateProcess: {
        title: 'Ein eigener Prozess',
        holds: 'Ein Fehler im Fenster oder im Menü erreicht den Speicher des Trainings nicht.',
        not: 'Es läuft gerade kein isolierter Prozess, oder er ist derselbe wie der des Programms.',
      },
      isEnvironmentScrubbed: {
        title: 'Eine leere Umgebung',
        holds: 'Nur wenige aufgezählte Variablen erreichen ihn: kein Token, kein Proxy, keine Optionen von Node.',
        not: 'Es ist nicht nachgewiesen, dass die Umgebung geleert wurde.',
      },
      hasNoConnectionCode: {
        title: 'Kein Code für Verbindungen',
        holds:
          'Er lädt kein Netzwerkmodul, außer für den Beschleuniger eines abgeschirmten Laufs und zum Test seiner Sandbox. Ein Test prüft jedes Modul, das er lädt.',
        not: 'Es ist nicht nachgewiesen, dass er kein Netzwerkmodul lädt.',
      },
      isSandboxed: {
        title: 'Dateien vom Betriebssystem gesperrt',
        holds: 'Getestet: Das Betriebssystem verweigert ihm fremde Dateien. Was Sie auswählen, wird ihm übergeben.',
        not: 'Es ist nicht nachgewiesen, dass das Betriebssystem ihm fremde Dateien verweigert.',
      },
      isNetworkBlockedByOs: {
        title: 'Netz vom Betriebssystem gesperrt',
        holds: 'Getestet: Das Betriebssystem verweigert ihm Verbindungen, auch innerhalb dieses Computers.',
        not: 'Es ist nicht nachgewiesen, dass das Betriebssystem ihm Verbindungen verweigert.',
      },
      isMemoryUndumpable: {
        title: 'Speicher anderen Programmen verschlossen',
        holds: 'Das Betriebssystem verweigert Debugger und Speicherauszüge.',
        not: 'Andere Programme desselben Benutzers können seinen Speicher lesen.',
      },
      deviceKey: {
        title: 'Ein Geräteschlüssel in Hardware',
        holds: 'Der Schlüssel dieses Computers liegt in seinem Sicherheitschip und verlässt ihn nicht.',
        software: 'Der Schlüssel dieses Computers ist nur durch Software geschützt.',
        not: 'Es gibt keinen Geräteschlüssel. Solange sich nichts verbindet, braucht es keinen.',
      },
      areFilesUnchanged: {
        title: 'Programmdateien unverändert',
        holds: 'Das Archiv des Programms hat die Prüfsumme, mit der es gebaut wurde.',
        not: 'Die Dateien des Programms sind nicht die, mit denen es gebaut wurde.',
        unknown:
          'Das laufende Programm kann das nicht prüfen. Installierte Programme auf macOS und Windows prüfen ihr Archiv beim Start.',
      },
    },
  },
  left: {
    headline: '0 Byte an Zeilen. Es gibt keine Art von Nachricht, die sie tragen könnte.',
    headlineStates:
      '0 Byte an Zeilen, aber verborgene Zustände von Texten: Wer sie öffnet, kann fast jedes Wort zurückgewinnen.',
    text: 'Der isolierte Prozess verschlüsselt die Nachrichten einer Studie, bevor er sie weitergibt, und meldet ihre Art. Simulationen bleiben auf diesem Computer. Ein Modell wird nur auf Ihren Wunsch geladen.',
    since: 'Seit dieses Programm gestartet wurde, {{time}}',
    table: 'Verkehr nach Art',
    connections: 'Verbindungen',
    out: 'Gesendet',
    in: 'Empfangen',
    sum: 'Alles',
    kinds: {
      adapters: 'Adapter',
      activations: 'Aktivierungen',
      counts: 'Anzahlen und Bewertungen',
      handshake: 'Verbindungsaufbau und Attestierung',
      heartbeats: 'Lebenszeichen',
      updates: 'Aktualisierungen von Cloister',
      hub: 'Geladene Modelle',
    },
    about: {
      adapters:
        'Gesendet: die Modell-Updates, verschlüsselt für den Server der Studie. Empfangen: alles, was der Server sendet.',
      activations:
        'Die verschlüsselten Hidden States, die die ersten Schichten eines geteilten Modells aus Texten berechnen.',
      counts: 'Zeilenzahlen, mittlere Verluste und wie weit das Training ist.',
      handshake: 'Prüfung des Servers, bevor etwas anderes gesendet wird, und später immer wieder.',
      heartbeats: 'Sagen einem Server, dass dieses Krankenhaus noch da ist.',
      updates:
        'Fragt den Ort aus den Einstellungen nach der Version dort; das Installationsprogramm kommt, wenn Sie es wollen.',
      hub: 'Hinaus gehen Anfragen mit dem Namen des Modells, herein kommen Dateien.',
    },
    destinations: 'Verbunden mit',
    noDestinations: 'niemandem',
    lastAt: 'Letzte Verbindung',
    measured: 'Gemessen',
    measuredValue:
      'Die Größe der Anfragen und ihrer Inhalte, ohne den Zusatz von TLS und TCP. Die Zahlen setzen voraus, dass der isolierte Prozess selbst keine Verbindung aufbaut; das hängt von seinem Code ab.',
    studies: 'Durch Studien, aus dem Protokoll',
    studiesHelp:
      'Zweimal gezählt: vom isolierten Prozess und von dem Programm, das es weitergibt. Beide Zahlen sind signiert.',
    period: '{{from}} bis {{to}}',
    counts: 'Beide Zahlen',
    agree: 'sind gleich',
    differ: 'sind verschieden: {{relay}} wurden weitergegeben. Sagen Sie es der IT und bewahren Sie das Protokoll auf.',
    copied: 'Verkehrstabelle als CSV kopiert.',
  },
  pad: {
    help: 'Ein Schlüsselbuch enthält ein One-Time-Pad: persönlich übergebene Zufallsbytes, die dieser Computer mit einem Server teilt. Kopieren Sie seinen Ordner nicht, sonst könnten Bytes zweimal verwendet werden.',
    add: 'Schlüsselbuch hinzufügen …',
    added: 'Schlüsselbuch {{name}} steht in der Liste. Sein Ordner bleibt, wo er ist.',
    again: 'Erneut prüfen',
    checkedAt: 'Geprüft {{time}}.',
    noneTitle: 'Kein Schlüsselbuch. Der Einmal-Schlüsselstrom wird benutzt.',
    noneText:
      'Es fehlt nichts. Nur eine Studie, deren Kanal vorab geteilte Schlüsselbytes benutzt, verlangt ein Schlüsselbuch.',
    browser:
      'Diese Seite kann keine Ordner des Computers öffnen, auf dem Cloister läuft. Legen Sie den Ordner eines Schlüsselbuchs, mit book.json und pad.bin darin, dort in den Ordner „pads“ des Datenordners und wählen Sie dann „Erneut prüfen“.',
    refusedTitle: '„{{folder}}“ wurde nicht hinzugefügt.',
    refusedText:
      'Wählen Sie den Ordner einer Seite eines Schlüsselbuchs, mit book.json und pad.bin darin. Ein beschädigtes Buch wird abgelehnt, ebenso eine Kopie oder die andere Seite eines Buchs aus der Liste.',
    name: 'Schlüsselbuch {{name}}',
    states: {
      ready: 'Bereit',
      low: 'Geht zu Ende',
      empty: 'Aufgebraucht',
      'in-use': 'In Gebrauch',
      missing: 'Nicht da',
      damaged: 'Beschädigt',
      cloned: 'In zwei Ordnern',
    },
    left: {
      send: 'Noch zu senden: {{left}} von {{total}}.',
      sendLasting: 'Noch zu senden: {{left}} von {{total}}, etwa {{lasts}} bei heutiger Größe.',
      receive: 'Noch zu empfangen: {{left}} von {{total}}.',
      receiveLasting: 'Noch zu empfangen: {{left}} von {{total}}, etwa {{lasts}} bei heutiger Größe.',
    },
    lasts: {
      round_one: '{{number}} Runde',
      round_other: '{{number}} Runden',
      step_one: '{{number}} Schritt',
      step_other: '{{number}} Schritte',
    },
    meters: { send: 'Noch zu senden', receive: 'Noch zu empfangen', value: '{{left}} von {{total}}' },
    low: {
      send: 'Noch {{left}} zu senden. Bitten Sie die Studienleitung um das nächste Buch; die Übergabe von Hand dauert Tage.',
      sendLasting:
        'Noch {{left}} zu senden, etwa {{lasts}}. Bitten Sie die Studienleitung um das nächste Buch; die Übergabe von Hand dauert Tage.',
      receive:
        'Noch {{left}} zu empfangen. Bitten Sie die Studienleitung um das nächste Buch; die Übergabe von Hand dauert Tage.',
      receiveLasting:
        'Noch {{left}} zu empfangen, etwa {{lasts}}. Bitten Sie die Studienleitung um das nächste Buch; die Übergabe von Hand dauert Tage.',
    },
    notes: {
      empty:
        'Schlüsselbuch {{name}} ist aufgebraucht. Das Senden wurde angehalten. Cloister weicht nicht von selbst auf den Schlüsselstrom aus.',
      'in-use':
        'Ein Programm auf diesem Computer benutzt Schlüsselbuch {{name}} gerade, und nur eines kann das. Was es zurückgelegt hat, zählt als verbraucht.',
      missing:
        'Der Ordner „{{folder}}“ von Schlüsselbuch {{name}} ist nicht erreichbar. Schließen Sie sein Laufwerk an, oder fragen Sie die IT, ob sich sein Ort oder seine Rechte geändert haben, und prüfen Sie erneut.',
      damaged:
        'Schlüsselbuch {{name}} ist beschädigt oder unvollständig und wird nicht benutzt. Bitten Sie die Studienleitung um das nächste Buch und darum, beide Hälften dieses Buchs zu vernichten.',
      cloned:
        'Schlüsselbuch {{name}} liegt in zwei Ordnern. Eine Kopie könnte Bytes zweimal verbrauchen; deshalb wird keines benutzt. Bitten Sie die IT, eines zu vernichten, und prüfen Sie erneut.',
    },
    losses: {
      'pad-skipped':
        'Ein Teil davon wurde nach einem Absturz übersprungen ({{time}}), damit kein Byte zweimal benutzt werden kann.',
      'pad-restored':
        'Dieses Schlüsselbuch wurde aus einer Sicherung wiederhergestellt oder kopiert: Der Server hatte schon Bytes jenseits unserer Marke benutzt ({{time}}). Sie wurden übersprungen und werden nie wieder benutzt. Sichern oder kopieren Sie nie ein Schlüsselbuch.',
    },
    folder: 'Ordner',
    side: 'Seite',
    sides: { a: 'A: sendet mit der ersten Hälfte', b: 'B: sendet mit der zweiten Hälfte' },
    made: 'Angelegt',
    source: 'Zufallsbytes aus',
    systemSource: 'dem Zufallsgenerator des Betriebssystems',
    listed: 'In der Liste',
    listedValue: 'solange sein Ordner im Ordner „pads“ des Datenordners liegt',
    forget: 'Vergessen',
    forgetLabel: 'Schlüsselbuch {{name}} vergessen',
    forgetTitle: 'Schlüsselbuch {{name}} von der Liste nehmen?',
    forgetText:
      'Das Buch selbst bleibt unberührt: Sein Ordner und seine Bytes bleiben, wo sie sind. Es kann wieder hinzugefügt werden.',
    forgotten: 'Schlüsselbuch {{name}} steht nicht mehr in der Liste. Das Buch selbst ist unberührt.',
    channels: 'Die beiden Kanäle',
    padChannel: 'One-Time-Pad (vorab geteilt)',
    padChannelText: 'jedes Byte wird einmal benutzt und dann gelöscht; so zufällig wie die Quelle des Schlüsselbuchs',
    streamChannel: 'Einmal-Schlüsselstrom',
    streamChannelText: 'rechnerische Sicherheit: so stark wie AES-256',
  },
  checkup: {
    again: 'Erneut prüfen',
    running: 'Dieser Computer und der Weg zu den Servern seiner Studien werden geprüft',
    headline: 'Ändert nichts. Jede Zeile sagt, was gefunden wurde, warum es zählt und worum man bitten kann.',
    checkedAt: 'Geprüft {{time}}',
    fix: 'Für den IT-Support',
    copyFix: 'Kopieren',
    copyFixLabel: 'Kopieren: Text zu {{title}} für den IT-Support',
    fixCopied: 'Text für den IT-Support kopiert.',
    summary: {
      good: 'Alles, was geprüft wurde, ist, wie es sein soll.',
      caution_one: '{{count}} Punkt sollten Sie prüfen.',
      caution_other: '{{count}} Punkte sollten Sie prüfen.',
      failed_one: '{{count}} Prüfung ist fehlgeschlagen.',
      failed_other: '{{count}} Prüfungen sind fehlgeschlagen.',
    },
    avx2: { yes: 'ja', no: 'nein', unknown: 'nicht bekannt' },
    lines: {
      ...catalogues.de.networkChecks,
      ...catalogues.de.machineChecks,
      disk: {
        title: 'Festplatte',
        why: 'Läufe werden Schritt für Schritt gesichert. Eine volle Festplatte hält sie an.',
        proved: '{{freeBytes}} sind frei, wo Cloister seine Daten ablegt.',
        caution: 'Nur {{freeBytes}} sind frei, wo Cloister seine Daten ablegt.',
        failed: '{{freeBytes}} sind frei, wo Cloister seine Daten ablegt: zu wenig, um einen Lauf zu sichern.',
        'not-checked': 'Das System sagt nicht, wie viel frei ist.',
        fix: 'Cloister braucht mindestens 2 GB freien Platz auf der Festplatte mit seinem Datenordner.',
      },
      processor: {
        title: 'Prozessor',
        why: 'Entscheidet, wie lange eine Runde dauert.',
        proved: '{{model}}, {{cores}} Kerne. Vektorbefehle (AVX2): {{avx2}}.',
        caution: '{{model}}, {{cores}} Kerne. Vektorbefehle (AVX2): {{avx2}}. Training geht, aber langsam.',
        failed: '{{model}}, {{cores}} Kerne: nicht unterstützt.',
        'not-checked': 'Das System sagt nicht, welchen Prozessor es hat.',
        fix: 'Training ist auf diesem Prozessor langsam. Ist dies eine virtuelle Maschine, geben Sie ihr bitte mindestens 2 Kerne und reichen Sie AVX2 durch.',
      },
      keystore: {
        title: 'Schlüsselspeicher',
        why: 'Hier liegt ein Hub-Token. Im Schlüsselspeicher des Systems ist es für diesen Benutzer verschlüsselt. Die Schlüssel von Studien liegen in Dateien.',
        proved:
          'Der Schlüsselspeicher des Systems schützt ein hinterlegtes Token. Die Schlüssel von Studien sind nur durch Dateirechte geschützt.',
        caution:
          'Kein Schlüsselspeicher des Systems: Ein hinterlegtes Token und die Schlüssel von Studien sind nur durch Dateirechte geschützt.',
        failed: 'Der Schlüsselspeicher des Systems hat den Zugriff verweigert.',
        'not-checked': 'Der Schlüsselspeicher wurde nicht gefragt.',
        fix: 'Cloister findet keinen Schlüsselspeicher des Systems. Unter Linux bitte einen Secret-Service-Dienst (GNOME-Schlüsselbund oder KWallet) für diesen Benutzer einrichten und entsperren.',
      },
      update: {
        title: 'Version',
        why: 'Fehler werden in neueren Versionen behoben.',
        proved: 'Dies ist die neueste Version.',
        caution: 'Es gibt eine neuere Version.',
        failed: 'Diese Version darf nicht mehr benutzt werden.',
        'not-checked': 'Der Ort für neue Versionen hat noch nicht geantwortet.',
        fix: 'Bitte die neueste Version von Cloister installieren.',
      },
    },
  },
};
