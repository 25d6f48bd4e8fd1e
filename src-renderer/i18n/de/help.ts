// Hilfe, ohne Netz: Anleitung, Fehlercodes, was gilt und was nicht, Grenzen, über Cloister.

import type { help as english } from '../en/help.ts';
import type { Texts } from '../texts.ts';

export const help: Texts<typeof english> = {
  title: 'Hilfe',
  help: 'Alles davon ist auf diesem Computer; nichts wird anderswo nachgeschlagen.',
  topics: {
    guide: 'Anleitung',
    errors: 'Fehlercodes',
    threats: 'Bedrohungsmodell',
    limits: 'Bekannte Grenzen',
    about: 'Über Cloister',
  },
  guide: {
    what: {
      title: 'Was Cloister tut',
      together:
        'Krankenhäuser trainieren gemeinsam ein medizinisches Sprachmodell. Jedes errechnet aus eigenem Text, wie sich ein kleiner Adapter ändern soll; nur diese Änderung wird übertragen, und alle setzen mit dem gemeinsamen Stand fort.',
      today:
        'Sie können es zuerst auf diesem Computer ausprobieren, als Simulation mit mehreren virtuellen Krankenhäusern. Dasselbe Programm nimmt dann an Studien zwischen echten Krankenhäusern teil: über ein Netz, versiegelt, mit einem Server, der beweisen muss, was auf ihm läuft.',
      research:
        'Cloister ist für die Forschung. Ein damit trainiertes Modell ist kein Medizinprodukt und darf nicht über Behandlungen entscheiden.',
    },
    first: {
      title: 'Der erste Lauf',
      start:
        'Drücken Sie „Simulation starten“, auf der Startseite oder im Menü „Lauf“. Vier virtuelle Krankenhäuser trainieren mit erfundenen Entlassbriefen, etwa anderthalb Minuten lang.',
      watch:
        'Die Startseite sagt in einem Satz, wie weit der Lauf ist und ob er im Zeitplan liegt. Sie können inzwischen die anderen Bereiche benutzen oder das Fenster schließen.',
      result: 'Wenn er fertig ist, drücken Sie „Ergebnis ansehen“.',
      vary: '„Neue Simulation …“ im Menü „Lauf“ lässt Sie Krankenhäuser, die Verschiedenheit ihrer Daten, Runden, Basismodell und Adapter wählen. Mit einem eigenen Datensatz wird hier trainiert, ohne virtuelle Krankenhäuser, wenn Sie sie nicht wählen.',
    },
    result: {
      title: 'Ein Ergebnis lesen',
      accuracy:
        'Die Genauigkeit ist an Zeilen gemessen, aus denen kein Krankenhaus gelernt hat, und wird immer mit der Fallzahl angegeben. Das 95-%-Konfidenzintervall (KI) sagt, was auf anderen Zeilen dieser Art zu erwarten ist.',
      beside:
        'Die Tabelle der Krankenhäuser sagt für jedes, ob die Teilnahme sein Ergebnis verbessert, verschlechtert oder nicht eindeutig verändert hat. Mit weniger als 50 Testzeilen wird nichts behauptet.',
      compare:
        'Kreuzen Sie unter Läufe zwei bis vier Läufe an und drücken Sie „Vergleichen“. Aufgezählt werden nur Einstellungen, die sich unterscheiden. Läufe mit verschiedenen Daten werden nicht verglichen.',
    },
    stop: {
      title: 'Anhalten, beenden, fortsetzen',
      pause:
        '„Nach dieser Runde anhalten“ wartet, bis die Runde beendet ist, und behält alles. „Fortsetzen“ macht dort weiter.',
      stop: '„Beenden …“ hört beim nächsten Schritt auf. Der Adapter der letzten ganzen Runde kann exportiert werden, und „Fortsetzen“ führt den Lauf immer noch weiter.',
      crash:
        'Wenn das Programm, der isolierte Prozess oder der Computer endet, geht der Lauf vom letzten gespeicherten Schritt weiter, sobald Sie ihn fortsetzen. Nichts geht zweimal in das Ergebnis ein.',
      one: 'Es läuft immer nur ein Lauf. Ein anderer kann starten, wenn der erste fertig, angehalten oder beendet ist.',
    },
    exports: {
      title: 'Exporte',
      adapter:
        '„Adapter exportieren …“ schreibt einen Ordner in der Form von PEFT: adapter_model.safetensors, adapter_config.json und eine Modellkarte. Das Geschriebene wird zurückgelesen, bevor Cloister sagt, dass es gespeichert ist. Es kann auch das ganze Modell für Ollama, llama.cpp, transformers oder ONNX Runtime schreiben.',
      report:
        '„Für Kollegen …“ schreibt eine Seite für Kolleginnen und Kollegen und die Ethikkommission: was gelernt wurde, mit wessen Daten, wie gut es ist, was hinausging, wer herausgenommen wurde und was nicht nachgewiesen ist. Eine andere Seite hat alle Zahlen, auf Englisch. Die Desktop-App kann beide auch als PDF schreiben; im Browser öffnen und drucken Sie die Seite.',
      where:
        'Die Desktop-App fragt, wohin. In einem Browser geht beides in den Exportordner im Datenordner von Cloister.',
      simulated:
        'Namen von Dateien aus Simulationen beginnen mit SIMULATED, und die Dateien sagen es auch innen. Behandeln Sie einen Adapter wie die Daten, aus denen er gelernt hat: Er kann Spuren des Textes tragen.',
    },
    models: {
      title: 'Modelle',
      builtIn:
        'Ein kleines Modell wird mitgeliefert. Unter Modelle können Sie eigene aus einem Ordner, einer GGUF-Datei oder von einem Modell-Hub hinzufügen.',
      hub: 'Das Laden von einem Hub benutzt das Netz. Vertrauen › Ausgehende Daten zählt es. Der Spiegelserver und das Token dafür stehen in den Einstellungen.',
      try: '„Ausprobieren“ zeigt, was ein Modell zu einem erfundenen Fall sagt, mit und ohne Adapter. Was Sie eingeben, wird nirgends aufbewahrt.',
    },
    charts: {
      title: 'Diagramme und Tabellen',
      table:
        'Jedes Diagramm ist auch eine Tabelle: Drücken Sie T oder den Schalter am Diagramm. Die Einstellungen bestimmen, was zuerst kommt.',
      read: 'Steht der Fokus auf einem Diagramm, gehen die Pfeiltasten durch die Runden und lesen alle Werte.',
      copy: 'Das Menü eines Diagramms kopiert oder exportiert seine Zahlen als CSV und sein Bild als PNG.',
    },
    data: {
      title: 'Ihre eigenen Daten',
      import:
        '„Datensatz importieren …“ unter Daten liest einen Export dieses Krankenhauses, sucht darin nach Namen und Nummern, die auf eine Person hinweisen, und bewahrt den Rest verschlüsselt auf diesem Computer auf.',
      permission:
        'Bevor etwas aus einem Datensatz lernt, sagt eine Datenverantwortliche, unter welchem Votum, für welche Studie und bis wann. Das Training endet an diesem Tag.',
      where: 'Keine Zeile verlässt diesen Computer: nicht in einer Simulation und nicht in einer Studie mit Adaptern.',
    },
    studies: {
      title: 'Studien zwischen Krankenhäusern',
      join: 'Öffnen Sie unter Studien die Einladung, die die Studienleitung gesendet hat. Dabei wird nichts gesendet. „Bedingungen“ sagt, was trainiert wird, was hinausgeht und mit wem.',
      agree:
        'Sie wählen die Zeilen und stimmen zu. Der Server muss dann beweisen, welches Programm auf ihm läuft, bevor etwas gesendet wird und immer wieder, solange es dauert.',
      left: 'Ausgehende Daten, wird zweimal gezählt und steht im Prüfprotokoll: für jede Studie und insgesamt, über jeden Neustart hinweg.',
      gate: '„Tor schließen“ im Menü „Vertrauen“ beendet alle Verbindungen sofort.',
    },
    withdraw: {
      title: 'Personen wieder herausnehmen',
      how: '„Personen oder Daten herausnehmen …“ nimmt eine Person, eine Liste, einen Datensatz oder das ganze Krankenhaus heraus. Sie sehen vorher, was es bewirkt.',
      when: 'Ihre Zeilen werden von da an nicht mehr geladen. Eine Simulation auf diesem Computer endet vor ihrer nächsten Runde; eine Studie macht ab der nächsten Runde ohne sie weiter oder endet, wie ihre Bedingungen sagen.',
      certificate:
        'Eine unterschriebene Bescheinigung nennt die Runden, in denen die Zeilen steckten. Was ein Modell dabei gelernt hat, bleibt gelernt.',
    },
  },
  keyboard: {
    title: 'Tasten',
    help: 'Dieselben wie in den Menüs',
    key: 'Taste',
    does: 'Was sie tut',
    menu: 'Menü',
    tab: 'Tab geht von einem Bedienelement zum nächsten, F6 von einem Bereich des Fensters zum nächsten. Eingabe und Leertaste drücken, Escape schließt. Pfeiltasten bewegen sich in Reitern, Listen, Tabellen und Menüs.',
    browser: 'Schließen, Beenden und die Größe der Seite sind die eigenen Tasten des Browsers.',
  },
  errors: {
    intro:
      'Jeder Fehler hat einen Code, der sich nie ändert. Diese Seite sagt, was jeder bedeutet und was zu tun ist; der Satz, den Cloister gezeigt hat, kann mehr gesagt haben.',
    filter: 'Codes filtern',
    code: 'Code',
    title: 'Was geschehen ist',
    todo: 'Was zu tun ist',
    noMatch: 'Kein Code und kein Satz enthält „{{text}}“.',
    unknownTitle: 'Diese Version hat keinen Code {{code}}.',
    unknown: 'Er gehört vielleicht zu einer anderen Version von Cloister. Alle Codes dieser Version stehen unten.',
    found_one: '{{shown}} Code',
    found_other: '{{shown}} Codes',
    areas: {
      APP: 'Fenster und Programm',
      ENC: 'Isolierter Prozess',
      SYS: 'Dieser Computer',
      RUN: 'Läufe',
      MOD: 'Modelle und Adapter',
      HUB: 'Modell-Hub',
      DAT: 'Daten',
      REC: 'Genehmigungen und Nachweise',
      STU: 'Studien',
      ATT: 'Nachweis des Servers',
      NET: 'Verbindung',
    },
  },
  threats: {
    intro: 'Beide Seiten, denn wovor ein Programm nicht schützt, ist so wichtig wie das, wovor es schützt.',
    holds: 'Was gilt',
    holdsHelp: 'in dieser Version',
    not: 'Was nicht gilt',
    notHelp: 'und was man tun kann',
  },
  holds: {
    connection: {
      title: 'Training baut keine Verbindung auf.',
      text: 'Der Prozess mit Daten und Adaptern lädt kein Netzwerkmodul, außer zum Beschleuniger eines abgeschirmten Laufs; ein Test geht alles durch, was er lädt.',
    },
    leaves: {
      title: 'Nichts geht von selbst hinaus.',
      text: 'Verbindungen macht eine Studie, der Sie zugestimmt haben, das Laden eines Modells, um das Sie bitten, und die Suche nach neuen Versionen, wo ein Ort dafür eingestellt ist. Alles wird unter Vertrauen › Ausgehende Daten gezählt.',
    },
    token: {
      title: 'Ein Hub-Token geht nur an den Hub.',
      text: 'Es wird an die Adresse in den Einstellungen gesendet, folgt keiner Umleitung und kommt nie in dieses Fenster zurück.',
    },
    downloads: {
      title: 'Downloads werden geprüft.',
      text: 'Jede Datei gegen die Prüfsumme der Liste des Hubs. Was nicht passt, wird gelöscht.',
    },
    window: {
      title: 'Dieses Fenster hat keinen Zugriff nach außen.',
      text: 'Es darf keine eigene Verbindung aufbauen, keinen fremden Code ausführen und kein Gerät benutzen, und es kennt keinen Pfad einer Datei.',
    },
    process: {
      title: 'Daten sind in einem eigenen Prozess.',
      text: 'Ein Fehler des Fensters erreicht den Speicher des Trainings nicht. Der Prozess bekommt kein Token und keinen Proxy.',
    },
    calls: {
      title: 'Jede Nachricht zwischen den Teilen wird geprüft.',
      text: 'Name, Größe und Form, bevor etwas geschieht. In einem Browser gilt die Adresse einmal, und andere Seiten werden abgewiesen.',
    },
    files: {
      title: 'Fremde Dateien werden mit Vorsicht gelesen.',
      text: 'Größen und Anzahlen werden geprüft, bevor Speicher belegt wird. Code in den Dateien eines Modells wird nie ausgeführt.',
    },
    logs: {
      title: 'Protokolle enthalten keine Inhalte.',
      text: 'Ereignisnamen, Anzahlen und Codes. Mitteilungen sind einer von zwei festen Sätzen. Was Sie unter „Ausprobieren“ eingeben, wird nirgends aufbewahrt.',
    },
    report: {
      title: 'Der Bericht führt keinen Code aus.',
      text: 'Eine HTML-Datei ohne Skripte, die nichts von anderswo lädt.',
    },
    server: {
      title: 'Der Server einer Studie wird nur mit Nachweis akzeptiert.',
      text: 'Er muss die Software der Richtlinie ausführen, auf Hardware, die das selbst sagt, nachgewiesen für diese Verbindung und immer wieder. Simulierte Studien beweisen nichts und sagen das überall.',
    },
  },
  notHolds: {
    wall: {
      title: 'Eine Prozessgrenze ist keine Hardware-Enklave.',
      text: 'Ein anderes Programm desselben Benutzers, oder wer diesen Computer verwaltet, kann den Speicher des isolierten Prozesses lesen. Halten Sie solche Programme von dem Computer mit den Daten fern.',
    },
    simulation: {
      title: 'Eine Simulation schützt nichts.',
      text: 'Ihre Krankenhäuser teilen sich einen Prozess, und ihre Attestierung beweist nichts über Hardware.',
    },
    privacy: {
      title: 'Ein Modell kann Spuren einzelner Personen tragen.',
      text: 'Es sei denn, Rauschen hat sie beim Training verborgen: Die Bedingungen einer Studie sagen das, und wie gut. Behandeln Sie andere Laufordner und exportierte Adapter wie die Daten selbst.',
    },
    identifiers: {
      title: 'Der Prüfung auf Identifikatoren entgehen einige.',
      text: 'Datensätze werden beim Import nach Namen und Nummern durchsucht; der Import sagt, wie viele der Suche entgehen. Eine Datei, die eine Studie direkt liest, wird nicht durchsucht. Namen von Spalten und Antworten erscheinen in Berichten: Schreiben Sie nichts über eine Person hinein.',
    },
    activity: {
      title: 'Nicht alles steht im Prüfprotokoll.',
      text: 'Es enthält, was mit Ihren Datensätzen, ihren Unterlagen und Läufen damit geschieht. Die Liste „Diese App“ ist weder unterschrieben noch verkettet: Wer den Datenordner beschreiben kann, kann sie ändern.',
    },
    browser: {
      title: 'In einem Browser ist Cloister so vertraulich wie der Browser.',
      text: 'Seine Erweiterungen können die Seite lesen. Andere Programme auf diesem Computer, die Seiten auf 127.0.0.1 anbieten, bekommen das Cookie der Seite, wenn dieser Browser sie besucht. Nehmen Sie ein Browserprofil ohne Erweiterungen.',
    },
    keystore: {
      title: 'Ohne Schlüsselspeicher des Systems liegt ein Token offen.',
      text: 'Dann, und in einem Browser immer, schützen es nur Dateirechte. Die Einstellungen sagen, was zutrifft.',
    },
    hub: {
      title: 'Der Hub sieht, wer fragt.',
      text: 'Ein Download zeigt dem Hub oder dem Spiegelserver die Adresse dieses Computers und den Namen des Modells.',
    },
    aggregation: {
      title: 'Die Enklave des Servers sieht jeden Adapter.',
      text: 'Adapter werden verschlüsselt übertragen, und nur die Enklave kann sie öffnen. Sie sieht den jedes Krankenhauses, außer wenn die Bedingungen sichere Aggregation verlangen: dann sieht sie nur die Summe. Mit zwei Krankenhäusern kann jedes den Teil des anderen errechnen.',
    },
  },
  limits: {
    simulation: {
      title: 'Simulationen',
      only: 'Die Simulation der App trainiert ihre Krankenhäuser in einem Prozess. Auf der Kommandozeile sind sie eigene Prozesse, über denselben Kanal wie eine echte Studie.',
      data: 'Eine Datei, die eine Studie direkt liest, wird nicht auf Identifikatoren geprüft; ein importierter Datensatz schon.',
      turns: 'Virtuelle Krankenhäuser trainieren nacheinander. Die Dauer eines Laufs sagt wenig über die eines echten.',
      same: 'Gleiche Wahl ergibt auf demselben Computer gleiche Zahlen, mit gleich vielen Threads und derselben Version. Auf einem anderen Computer sind kleine Unterschiede möglich.',
    },
    numbers: {
      title: 'Zahlen lesen',
      interval:
        'Das 95-%-KI einer Genauigkeit ergibt sich aus der Zahl der Testzeilen. Es umfasst nicht, was ein anderer Startwert oder eine andere Aufteilung ergäbe. Machen Sie mehrere Läufe, bevor Sie auf einen kleinen Unterschied bauen.',
      difference:
        'Das KI eines Unterschieds wird für verbundene Stichproben berechnet; bei Läufen älterer Versionen ist es breiter.',
      perplexity: 'Für die Perplexität gibt es kein Konfidenzintervall.',
      names:
        'Lange Namen werden in Diagrammen gekürzt; die Tabellen haben sie ganz. Ab etwa 37 Krankenhäusern können zwei Linien gleich aussehen.',
    },
    models: {
      title: 'Modelle und Adapter',
      kinds:
        'Trainiert werden BERT und seine Verwandten (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, Mistral, Qwen, GLM und GPT-2; andere werden mit Namen abgelehnt.',
      gguf: 'GGUF mit F32, F16, BF16, Q4_0 bis Q8_0 und K-Quants wie Q4_K_M. Modelle in mehreren Teilen werden abgelehnt.',
      adapters:
        'LoRA, P-Tuning v2 und Klassifikationsköpfe. Die Befehlszeile trainiert auch Prompts, DoRA und LoRA auf Einbettungen.',
      dropout: 'Dropout wirkt auf verborgene Zustände und Adaptereingaben, nicht auf die Attention-Gewichte.',
      text: 'Geschriebene Antworten werden am Ende mit den gewünschten verglichen; Runden berichten Verlust und Perplexität. Zusätze zur Eingabe findet ein Vergleich der Wörter: eine falsche Aussage ohne Zahl oder Namen nicht.',
    },
    hub: {
      title: 'Modell-Hubs',
      tested:
        'Downloads wurden gegen eine Nachbildung des öffentlichen Hubs auf einem Computer getestet, nicht gegen huggingface.co selbst.',
      names: 'Alte Modelle ohne Organisation brauchen ihren heutigen Namen: openai-community/gpt2 statt gpt2.',
      one: 'Ein Modell kann nicht zweimal gleichzeitig geladen werden. Zwei Programme, die dasselbe laden, stören einander; die Prüfung der Prüfsummen weist die Datei dann ab.',
    },
    folder: {
      title: 'Der Datenordner',
      lock: 'Es benutzt ihn immer nur ein Programm, soweit ein Computer das sehen kann. Teilen Sie ihn nicht zwischen Computern oder Containern.',
      killed:
        'Auf macOS und Windows kann nach einem gewaltsam beendeten Programm ein anderes dafür gehalten werden, bis jenes endet. Den Computer neu zu starten hilft.',
    },
  },
  about: {
    title: 'Dieses Programm',
    version: 'Cloister',
    shell: 'Läuft als',
    shells: { electron: 'Desktop-App', browser: 'Seite in einem Browser' },
    platform: 'System',
    computer: 'Computer',
    computerValue_one: '{{cores}} Kern, {{memory}} Arbeitsspeicher',
    computerValue_other: '{{cores}} Kerne, {{memory}} Arbeitsspeicher',
    copy: 'Kopieren',
    copied: 'Versionen kopiert.',
    licences: 'Lizenzen',
    own: 'Cloister steht unter der Apache-Lizenz 2.0.',
    others:
      'Die Software anderer, mit der es gemacht ist, und ihre Lizenzen stehen in der Datei THIRD-PARTY-LICENCES.txt, die mit installiert wird.',
    sample: 'Das Modell und die Schrift, die mitkommen, und wer sie gemacht hat, nennt die Datei NOTICE.',
    use: 'Verwendung',
    research: 'Für die Forschung. Nicht für Behandlungsentscheidungen.',
  },
};
