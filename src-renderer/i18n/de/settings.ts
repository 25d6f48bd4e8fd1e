// Einstellungen: jede wird sofort gespeichert.

import { catalogues } from '../../../src-main/contract/index.ts';
import type { settings as english } from '../en/settings.ts';
import type { Texts } from '../texts.ts';

export const settings: Texts<typeof english> = {
  help: 'Auf diesem Computer aufbewahrt, für diesen Benutzer. Jede Wahl wird sofort gespeichert.',
  saved: 'Gespeichert',
  savedSpoken: '{{card}}: gespeichert.',
  appearance: {
    title: 'Erscheinungsbild',
    theme: 'Farben',
    themes: { system: 'Wie im System', light: 'Hell', dark: 'Dunkel' },
    language: 'Sprache',
    languages: { system: 'Wie im System', en: 'English', de: 'Deutsch', pseudo: 'Probe des Layouts' },
    zoomHelp: 'Von Schrift und Bedienelementen.',
  },
  charts: {
    title: 'Diagramme',
    first: 'Zuerst zeigen',
    chart: 'Das Diagramm',
    chartHelp: 'Linien und Balken. Die Tabelle ist einen Tastendruck entfernt.',
    table: 'Die Tabelle',
    tableHelp: 'Dieselben Zahlen in Zeilen, leichter mit einem Screenreader.',
  },
  notifications: {
    title: 'Mitteilungen',
    show: 'Melden, wenn ein Lauf fertig ist oder Aufmerksamkeit braucht',
    showHelp: 'Einer von zwei festen Sätzen, während Sie auf anderes schauen. Keine Namen, keine Zahlen.',
    browser:
      'In einem Browser zeigt Cloister keine Mitteilungen. Lassen Sie diese Seite offen, um einem Lauf zu folgen.',
  },
  closing: {
    title: 'Schließen während eines Laufs',
    question: 'Wenn das Fenster während eines Laufs geschlossen wird',
    ask: 'Jedes Mal fragen',
    askHelp: 'Weiter trainieren oder anhalten, wie Sie dann wählen.',
    background: 'Im Hintergrund weiter trainieren',
    backgroundHelp: 'Das Fenster schließt sich, der Lauf geht weiter. Beim Beenden wird weiterhin gefragt.',
    pause: 'Den Lauf anhalten',
    pauseHelp: 'Er geht vom letzten gespeicherten Schritt weiter, wenn Sie ihn fortsetzen.',
    browser:
      'Diese Seite zu schließen hält nichts an: Läufe gehen weiter, solange das Programm im Terminal läuft. Wird es beendet, bleibt ihr Stand erhalten.',
  },
  hub: {
    title: 'Modell-Hub',
    help: 'Wird nur gefragt, wenn Sie ein Modell von dort hinzufügen',
    mirror: 'Adresse',
    mirrorHelp: 'Der öffentliche Hub oder der Spiegelserver Ihres Krankenhauses.',
    mirrorSave: 'Diese Adresse benutzen',
    mirrorDefault: 'Zurück zu {{host}}',
    problems: {
      empty: 'Geben Sie eine Adresse ein, oder gehen Sie zum öffentlichen Hub zurück. Nichts wurde gespeichert.',
      notAnAddress:
        'Das ist keine vollständige Adresse. Sie sieht aus wie https://hub.example.org. Sie wurde nicht gespeichert.',
      notHttps: 'Die Adresse muss mit https:// beginnen. Sie wurde nicht gespeichert.',
      hasCredentials:
        'Name und Passwort gehören nicht in die Adresse; für ein Token gibt es ein eigenes Feld. Sie wurde nicht gespeichert.',
      hasQuery: 'Die Adresse darf keinen Teil nach ? oder # haben. Sie wurde nicht gespeichert.',
      tooLong: 'Die Adresse hat mehr als 500 Zeichen. Sie wurde nicht gespeichert.',
      other: 'Diese Adresse kann nicht benutzt werden. Sie wurde nicht gespeichert.',
    },
    token: 'Zugangstoken',
    tokenNew: 'Neues Zugangstoken',
    tokenHelp:
      'Nur für Modelle, deren Bedingungen Sie auf der Seite des Hubs angenommen haben. Es wird nicht wieder gezeigt.',
    tokenEmpty: 'Geben Sie zuerst das Token ein. Nichts wurde gespeichert.',
    tokenStore: 'Token hinterlegen',
    tokenStored: 'Ein Token ist hinterlegt. Es wird an {{host}} gesendet und sonst nirgendwohin.',
    tokenNone: 'Kein Token ist hinterlegt.',
    tokenEncrypted: 'Der Schlüsselspeicher des Systems schützt es.',
    tokenWillBeEncrypted: 'Der Schlüsselspeicher des Systems wird es schützen.',
    tokenPlain:
      'Hier gibt es keinen Schlüsselspeicher des Systems: Ein Token ist nur durch Dateirechte geschützt, und andere Programme dieses Benutzers können es lesen.',
    tokenReplace: 'Ersetzen …',
    tokenKeep: 'Das hinterlegte behalten',
    removeTitle: 'Das Zugangstoken entfernen?',
    removeText:
      'Es wird von diesem Computer gelöscht. Modelle, die eines verlangen, können nicht geladen werden, bis Sie es wieder eingeben. Beim Hub bleibt es gültig.',
    removeConfirm: 'Token entfernen',
  },
  proxy: {
    title: 'Proxy',
    help: 'Nur wo der Proxy des Krankenhauses Benutzername und Passwort verlangt, bevor er verbindet',
    address: 'Proxy',
    addressHelp:
      'Vertrauen › Prüfung nennt ihn, etwa http://proxy.hospital.example:3128. Die Anmeldung geht nur an diesen.',
    addressWrong:
      'Geben Sie die Adresse des Proxys ein, etwa http://proxy.hospital.example:3128. Es wurde nichts gespeichert.',
    nameMissing: 'Geben Sie zuerst den Namen ein. Es wurde nichts gespeichert.',
    password: 'Passwort',
    store: 'Anmeldung speichern',
    stored: 'Für {{proxy}} ist eine Anmeldung gespeichert.',
    plain:
      'Hier gibt es keinen Schlüsselspeicher des Systems: Nur Dateirechte schützen sie, und andere Programme dieses Benutzers können sie lesen.',
    remove: 'Anmeldung entfernen',
    browser:
      'Das Programm im Terminal richtet sich nach HTTPS_PROXY. Eine Anmeldung steht darin als http://NAME:PASSWORT@HOST:PORT.',
  },
  updates: {
    title: 'Neue Versionen',
    help: 'Werden nur dort gesucht, wo Ihre IT es sagt',
    place: 'Adresse oder Ordner',
    placeHelp:
      'Der Ort, an den die IT neue Versionen legt, etwa https://updates.hospital.example/cloister oder ein gemeinsamer Ordner. Leer: Cloister fragt niemanden.',
    placeSave: 'Hier suchen',
    placeClear: 'Niemanden fragen',
    placeRefused:
      'Geben Sie eine Adresse ein, die mit https:// beginnt, oder den ganzen Pfad eines Ordners. Nichts wurde gespeichert.',
    notChecked: 'Es wurde noch niemand gefragt.',
    checkedAt: 'Gefragt {{time}}.',
    checking: 'Frage nach neuen Versionen',
    newest: 'Dies ist die neueste Version.',
    available: 'Version {{version}} liegt bereit.',
    downloading: 'Version {{version}} wird geladen',
    ready: 'Version {{version}} ist geladen und richtig signiert.',
    check: 'Jetzt fragen',
    download: 'Laden',
    install: 'Installieren und neu starten',
    problems: {
      unreachable: 'Der Ort ist nicht zu erreichen. Fragen Sie die IT, ob er stimmt.',
      'nothing-there': 'Dort liegt keine Version für dieses System.',
      'not-signed':
        'Was dort liegt, ist nicht von den Herstellern der installierten Version signiert und wurde abgelehnt. Bitte sagen Sie es der IT.',
      damaged: 'Was dort liegt, ist beschädigt und wurde abgelehnt. Bitte sagen Sie es der IT.',
    },
    obstacles: {
      browser: 'Das Programm im Terminal hält aktuell, wer es installiert hat.',
      'not-installed': 'Diese Kopie läuft aus ihren Quellen und ersetzt sich nicht selbst.',
      'for-all-users':
        'Cloister wurde für alle Benutzer dieses Computers installiert; neue Versionen bringt deshalb die IT.',
      'no-key':
        'Diese Kopie wurde ohne einen Schlüssel für Signaturen gemacht und nimmt deshalb von selbst keine neue Version an.',
    },
  },
  stored: {
    title: 'Gespeicherte Daten',
    passphrase: 'Mit einer Passphrase verschlüsselt',
    keystore: 'Verschlüsselt; den Schlüssel verwahrt der Schlüsselbund dieses Computers',
    locked: 'Die gespeicherten Daten sind gesperrt.',
    forgotten:
      'Wer die Passphrase vergisst, verliert die gespeicherten Daten: Niemand kann sie wieder lesen, auch die Hersteller von Cloister nicht. Ein Wiederherstellungsblatt öffnet sie trotzdem.',
    lostKey:
      'Verliert der Schlüsselbund den Schlüssel, etwa mit einem neuen Konto oder Computer, sind die gespeicherten Daten verloren: Niemand kann sie wieder lesen, auch die Hersteller von Cloister nicht. Ein Wiederherstellungsblatt öffnet sie trotzdem.',
    sheet: 'Wiederherstellungsblatt speichern …',
    sheetText:
      'Eine Seite zum Drucken, mit einem Code, der die Daten öffnet. Ein neues Blatt macht das vorige ungültig.',
    sheetSaved: 'Gespeichert als {{file}} in {{folder}}. Drucken Sie es, legen Sie es weg und löschen Sie die Datei.',
    change: 'Passphrase ändern …',
    set: 'Stattdessen mit einer Passphrase schützen …',
    current: 'Bisherige Passphrase',
    changed: catalogues.de.prompts.passphraseChanged,
  },
  storage: {
    title: 'Speicher',
    where: 'Der Datenordner von Cloister auf diesem Computer',
    whereHelp: 'Sein Pfad steht hier nicht: Dieses Fenster kennt ihn nicht.',
    part: 'Teil',
    holds: 'Inhalt',
    runs: 'Läufe',
    runsText:
      'Plan, Zahlen, Bericht, Adapter und gespeicherte Schritte jedes Laufs. Kein Text aus Akten. Ein Adapter kann Spuren davon tragen.',
    models: 'Modelle',
    modelsText: 'Modelle, die Sie hinzugefügt haben.',
    downloads: 'Downloads',
    downloadsText: 'Teile von Modellen, die noch nicht vollständig sind.',
    exports: 'Exporte',
    exportsText: 'Adapter und Berichte, die Sie aus einem Browser exportiert haben.',
    app: 'Dieses Programm',
    appText:
      'Diese Einstellungen, das Zugangstoken, die Aktivitätsliste und Protokolle aus Ereignisnamen und Anzahlen.',
    amount: 'Zurzeit',
    runCount_one: '{{runs}} Lauf',
    runCount_other: '{{runs}} Läufe',
    modelCount_one: '{{models}} Modell, {{size}}',
    modelCount_other: '{{models}} Modelle, {{size}}',
    notCounted: 'nicht gezählt',
    removeHint: 'Läufe werden unter Läufe gelöscht, Modelle unter Modelle.',
  },
  about: { title: 'Über Cloister', more: 'Lizenzen, und was diese Version nicht kann' },
};
