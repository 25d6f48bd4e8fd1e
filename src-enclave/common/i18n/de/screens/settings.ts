// The German translation of ../../en/screens/settings.ts.

import { catalogues } from '../../catalogues.ts';
import type { settings as english } from '../../en/screens/settings.ts';
import type { Translation } from '../../message.ts';

export const settings: Translation<typeof english> = {
  help: 'Die Einstellungen gelten für diesen Benutzer auf diesem Computer. Änderungen werden sofort gespeichert.',
  saved: 'Gespeichert',
  savedSpoken: '{{card}}: gespeichert.',
  appearance: {
    title: 'Erscheinungsbild',
    theme: 'Farben',
    themes: { system: 'Wie im System', light: 'Hell', dark: 'Dunkel' },
    language: 'Sprache',
    languages: { system: 'Wie im System', en: 'English', de: 'Deutsch', pseudo: 'Layouttest' },
    zoomHelp: 'Ändert die Größe von Schrift und Bedienelementen.',
  },
  charts: {
    title: 'Diagramme',
    first: 'Standardansicht',
    chart: 'Diagramm',
    chartHelp: 'Zeigt Linien und Balken. Sie können jederzeit zur Tabelle wechseln.',
    table: 'Tabelle',
    tableHelp: 'Zeigt dieselben Zahlen in Zeilen, was mit einem Screenreader einfacher ist.',
  },
  notifications: {
    title: 'Mitteilungen',
    show: 'Benachrichtigen, wenn ein Lauf fertig ist oder Aufmerksamkeit braucht',
    showHelp: 'Mitteilungen erscheinen, während Sie andere Programme verwenden. Sie enthalten keine Namen oder Zahlen.',
    browser:
      'In einem Browser zeigt Cloister keine Mitteilungen. Lassen Sie diese Seite offen, um einem Lauf zu folgen.',
  },
  closing: {
    title: 'Schließen während eines Laufs',
    question: 'Wenn das Fenster während eines Laufs geschlossen wird',
    ask: 'Jedes Mal fragen',
    askHelp: 'Sie wählen jedes Mal, ob das Training weiterläuft oder angehalten wird.',
    background: 'Im Hintergrund weiter trainieren',
    backgroundHelp: 'Das Fenster schließt sich und der Lauf geht weiter. Beim Beenden fragt Cloister weiterhin nach.',
    pause: 'Den Lauf anhalten',
    pauseHelp:
      'Cloister wird beendet. Beim nächsten Start wird der Lauf automatisch ab dem letzten gespeicherten Schritt fortgesetzt.',
    browser:
      'Das Schließen dieser Seite stoppt keinen Lauf. Läufe gehen weiter, solange Cloister im Terminal läuft. Beim Beenden wird ihr Stand gespeichert.',
  },
  hub: {
    title: 'Modell-Hub',
    help: 'Cloister kontaktiert den Hub nur, wenn Sie ein Modell von dort hinzufügen',
    mirror: 'Adresse',
    mirrorHelp: 'Geben Sie die Adresse des öffentlichen Hubs oder des Spiegelservers Ihres Krankenhauses ein.',
    mirrorSave: 'Adresse speichern',
    mirrorDefault: 'Auf {{host}} zurücksetzen',
    problems: {
      empty:
        'Geben Sie eine Adresse ein oder setzen Sie sie auf den öffentlichen Hub zurück. Es wurde nichts gespeichert.',
      notAnAddress:
        'Geben Sie eine vollständige Adresse ein, etwa https://hub.example.org. Es wurde nichts gespeichert.',
      notHttps: 'Die Adresse muss mit https:// beginnen. Es wurde nichts gespeichert.',
      hasCredentials:
        'Entfernen Sie Benutzername und Passwort aus der Adresse und verwenden Sie das Feld für das Token. Es wurde nichts gespeichert.',
      hasQuery: 'Die Adresse darf weder ? noch # enthalten. Es wurde nichts gespeichert.',
      tooLong: 'Die Adresse darf höchstens 500 Zeichen lang sein. Es wurde nichts gespeichert.',
      other: 'Diese Adresse kann nicht verwendet werden. Es wurde nichts gespeichert.',
    },
    token: 'Zugangstoken',
    tokenNew: 'Neues Zugangstoken',
    tokenHelp:
      'Ein Token brauchen Sie nur für zugangsbeschränkte Modelle, deren Bedingungen Sie auf der Website des Hubs annehmen. Ein gespeichertes Token wird nicht wieder angezeigt.',
    tokenEmpty: 'Geben Sie zuerst das Token ein. Es wurde nichts gespeichert.',
    tokenStore: 'Token speichern',
    tokenStored: 'Ein Token ist gespeichert. Es wird nur an {{host}} gesendet.',
    tokenNone: 'Es ist kein Token gespeichert.',
    tokenEncrypted: 'Das Token ist mit dem Schlüsselspeicher des Systems verschlüsselt.',
    tokenWillBeEncrypted: 'Das Token wird mit dem Schlüsselspeicher des Systems verschlüsselt.',
    tokenPlain:
      'Ohne Schlüsselspeicher des Systems wird das Token nicht verschlüsselt. Nur Dateirechte schützen es, und andere Programme dieses Benutzers können es lesen.',
    tokenReplace: 'Ersetzen …',
    tokenKeep: 'Bisheriges Token behalten',
    removeTitle: 'Das Zugangstoken entfernen?',
    removeText:
      'Das Token wird von diesem Computer gelöscht, bleibt beim Hub aber gültig. Zugangsbeschränkte Modelle können Sie erst wieder laden, wenn Sie ein Token eingeben.',
    removeConfirm: 'Token entfernen',
  },
  proxy: {
    title: 'Proxy',
    help: 'Nur nötig, wenn der Proxy des Krankenhauses Benutzername und Passwort verlangt',
    address: 'Proxy-Adresse',
    addressHelp:
      'Vertrauen › Prüfung zeigt die Adresse, etwa http://proxy.hospital.example:3128. Die Anmeldedaten werden nur an diesen Proxy gesendet.',
    addressWrong:
      'Geben Sie die Adresse des Proxys ein, etwa http://proxy.hospital.example:3128. Es wurde nichts gespeichert.',
    nameMissing: 'Geben Sie zuerst den Benutzernamen ein. Es wurde nichts gespeichert.',
    password: 'Passwort',
    store: 'Anmeldung speichern',
    stored: 'Für {{proxy}} ist eine Anmeldung gespeichert.',
    plain:
      'Ohne Schlüsselspeicher des Systems werden die Anmeldedaten nicht verschlüsselt. Nur Dateirechte schützen sie, und andere Programme dieses Benutzers können sie lesen.',
    remove: 'Anmeldung entfernen',
    browser:
      'Im Browser verwendet Cloister die Umgebungsvariable HTTPS_PROXY. Für eine Anmeldung setzen Sie diese auf http://NAME:PASSWORT@HOST:PORT.',
  },
  updates: {
    title: 'Updates',
    help: 'Cloister sucht nur in der Update-Quelle, die Ihre IT bereitstellt',
    place: 'Update-Quelle',
    placeHelp:
      'Die Adresse oder der gemeinsame Ordner, in dem die IT Updates bereitstellt, etwa https://updates.hospital.example/cloister. Ein leeres Feld schaltet die Update-Suche aus.',
    placeSave: 'Quelle speichern',
    placeClear: 'Ausschalten',
    placeRefused:
      'Geben Sie eine Adresse ein, die mit https:// beginnt, oder den vollständigen Pfad eines Ordners. Es wurde nichts gespeichert.',
    notChecked: 'Noch nicht geprüft.',
    checkedAt: 'Zuletzt geprüft: {{time}}.',
    checking: 'Suche nach Updates',
    newest: 'Cloister ist auf dem neuesten Stand.',
    available: 'Version {{version}} ist verfügbar.',
    downloading: 'Version {{version}} wird heruntergeladen',
    ready: 'Version {{version}} ist heruntergeladen und ihre Signatur ist gültig.',
    check: 'Jetzt prüfen',
    download: 'Herunterladen',
    install: 'Installieren und neu starten',
    problems: {
      unreachable: 'Die Update-Quelle ist nicht erreichbar. Fragen Sie die IT, ob die Angabe stimmt.',
      'nothing-there': 'Die Update-Quelle enthält keine Version für dieses System.',
      'not-signed':
        'Das Update wurde abgelehnt, weil es nicht vom Herausgeber der installierten Version signiert ist. Informieren Sie die IT.',
      damaged: 'Das Update wurde abgelehnt, weil es beschädigt ist. Informieren Sie die IT.',
    },
    obstacles: {
      browser:
        'Im Browser aktualisiert sich Cloister nicht selbst. Wenden Sie sich an die Person, die es installiert hat.',
      'not-installed': 'Diese Kopie läuft aus dem Quellcode und aktualisiert sich nicht selbst.',
      'for-all-users': 'Cloister ist für alle Benutzer dieses Computers installiert. Updates installiert daher die IT.',
      'no-key':
        'Diese Kopie wurde ohne Schlüssel zur Prüfung von Updates erstellt und aktualisiert sich daher nicht selbst.',
    },
  },
  stored: {
    title: 'Gespeicherte Daten',
    passphrase: 'Mit einer Passphrase verschlüsselt',
    keystore: 'Mit einem Schlüssel aus dem Schlüsselspeicher dieses Computers verschlüsselt',
    locked: 'Die gespeicherten Daten sind gesperrt.',
    lock: 'Jetzt sperren',
    forgotten:
      'Wenn Sie die Passphrase vergessen, brauchen Sie ein Wiederherstellungsblatt, um die gespeicherten Daten zu entsperren. Ohne dieses Blatt kann niemand die Daten lesen, auch nicht die Entwickler von Cloister.',
    lostKey:
      'Geht der Schlüssel im Schlüsselspeicher verloren, etwa bei einem neuen Konto oder Computer, brauchen Sie ein Wiederherstellungsblatt, um die gespeicherten Daten zu entsperren. Ohne dieses Blatt kann niemand die Daten lesen, auch nicht die Entwickler von Cloister.',
    sheet: 'Wiederherstellungsblatt speichern …',
    sheetText:
      'Das Wiederherstellungsblatt ist eine druckbare Seite mit einem Code, der die Daten entsperrt. Ein neues Blatt macht das vorige ungültig.',
    sheetSaved:
      'Gespeichert als {{file}} in {{folder}}. Drucken Sie das Blatt, verwahren Sie es sicher und löschen Sie die Datei.',
    change: 'Passphrase ändern …',
    set: 'Stattdessen Passphrase verwenden …',
    current: 'Bisherige Passphrase',
    changed: `${catalogues.de.prompts.passphraseChanged} Erstellen Sie eine neue Sicherung.`,
    newKey:
      'Eine neue Passphrase ersetzt auch den Schlüssel. Eine frühere Sicherung öffnet daher nichts, was Sie später speichern. Erstellen Sie danach eine neue Sicherung und ein neues Wiederherstellungsblatt, denn das frühere Blatt gilt nicht mehr.',
    absent: 'Es sind noch keine Daten gespeichert.',
    offer: 'Wenn Sie die Passphrase vergessen, entsperrt nur ein Wiederherstellungsblatt Ihre Daten.',
    notNow: 'Nicht jetzt',
  },
  forgot: {
    title: 'Passphrase vergessen?',
    sheet:
      'Geben Sie statt der Passphrase den Code Ihres Wiederherstellungsblatts ein. Danach können Sie die Passphrase in den Einstellungen ändern. Der Code gilt dort als bisherige Passphrase.',
    noSheet:
      'Ohne das Blatt kann niemand diese Daten lesen. Sie können eine Sicherung wiederherstellen, deren Passphrase Sie kennen, oder neu beginnen.',
    again: 'Neu beginnen …',
    againTitle: 'Ohne die gespeicherten Daten neu beginnen?',
    againText:
      'Sie müssen Ihre Dateien erneut importieren und alle Widerrufe erneut erfassen. Ihre Labels sowie die Studien und Modelle, die mit dem Schlüssel dieser Daten verschlüsselt sind, stehen dann nicht mehr zur Verfügung.',
    confirm: 'Beiseitelegen und neu beginnen',
  },
  backup: {
    make: {
      open: 'Sichern …',
      title: 'Gespeicherte Daten sichern',
      submit: 'Sicherung speichern',
      done: 'Die Sicherung ist gespeichert und geprüft',
    },
    restore: {
      open: 'Sicherung wiederherstellen …',
      title: 'Sicherung wiederherstellen',
      submit: 'Prüfen und wiederherstellen',
      done: 'Die Sicherung ist wiederhergestellt',
    },
    includes: catalogues.de.prompts.backup.includes,
    lacks: catalogues.de.prompts.backup.lacks,
    sheetKept: catalogues.de.prompts.backup.sheetKept,
    sheetNeeded: catalogues.de.prompts.backup.sheetNeeded,
    passphrase: 'Passphrase der Sicherung',
    passphraseHelp: 'Nur diese Passphrase öffnet die Sicherung. Ein Wiederherstellungsblatt öffnet sie nicht.',
    wrong: 'Die Passphrase für diese Sicherung ist falsch.',
    saved:
      'Die Sicherung liegt als {{file}} in {{folder}}. Bewahren Sie sie auf einem anderen Datenträger auf als die gespeicherten Daten.',
    choose: 'Wählen Sie den Ordner der Sicherung. Entpacken Sie eine ZIP-Datei zuerst.',
    setsAside:
      'Die jetzt gespeicherten Daten werden in einen Ordner „vault-set-aside“ im Datenordner verschoben. Widerrufe erreichen diesen Ordner nicht. Löschen Sie ihn deshalb, sobald Sie ihn nicht mehr brauchen.',
    madeOn: 'Die Sicherung wurde am {{date}} erstellt.',
    restored: 'Ab jetzt entsperrt die Passphrase der Sicherung die gespeicherten Daten.',
    later:
      'Der Sicherung fehlt das Privacy-Budget, das später auf einem anderen Computer verbraucht wurde. Gleichen Sie es vor dem Training mit Ihren Unterlagen ab.',
    datasetsAside:
      'Diese Datensätze werden beiseitegelegt, mit allem, was seit der Sicherung hinzugefügt oder gelabelt wurde:',
    datasetAside: '{{title}}: {{rows}} Zeilen, neueste Version vom {{date}}',
    datasetsUnknown: 'Solange sie gesperrt sind, lassen sich ihre Datensätze nicht auflisten.',
    unsettled: {
      title: 'Widerrufe nach dem {{date}} können fehlen.',
      text: 'Die gespeicherten Daten wurden ohne ihr Audit-Protokoll wiederhergestellt. Labeln, Training und Export sind gesperrt, bis Sie die späteren Widerrufe und Löschungen erfasst oder bestätigt haben, dass es keine gibt.',
      enter: 'Widerrufe erfassen …',
      settle: 'Es fehlt kein Widerruf',
    },
  },
  storage: {
    title: 'Speicher',
    where: 'Der Datenordner von Cloister auf diesem Computer',
    whereHelp: 'Aus Sicherheitsgründen hat dieses Fenster keinen Zugriff auf den Pfad des Ordners.',
    part: 'Kategorie',
    holds: 'Inhalt',
    runs: 'Läufe',
    runsText:
      'Einstellungen, Kennzahlen, Bericht, Adapter und Checkpoints jedes Laufs. Akten werden nicht mit dem Lauf gespeichert, aber ein Adapter kann Informationen daraus preisgeben.',
    models: 'Modelle',
    modelsText: 'Modelle, die Sie hinzugefügt haben.',
    downloads: 'Downloads',
    downloadsText: 'Unvollständige Modell-Downloads.',
    exports: 'Exporte',
    exportsText: 'Modelle und Berichte, die Sie aus einem Browser exportiert haben.',
    app: 'Anwendung',
    appText:
      'Einstellungen, das Zugangstoken, die Aktivitätsliste und Diagnoseprotokolle mit Ereignisnamen und Anzahlen.',
    amount: 'Belegung',
    runCount_one: '{{runs}} Lauf',
    runCount_other: '{{runs}} Läufe',
    modelCount_one: '{{models}} Modell, {{size}}',
    modelCount_other: '{{models}} Modelle, {{size}}',
    notCounted: 'nicht gemessen',
    removeHint: 'Einen Lauf löschen Sie auf seiner Seite, ein Modell oben unter „Basismodelle“.',
  },
  about: { title: 'Über Cloister', more: 'Lizenzen und bekannte Grenzen' },
};
