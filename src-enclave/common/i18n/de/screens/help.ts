// The German translation of ../../en/screens/help.ts.

import type { help as english } from '../../en/screens/help.ts';
import type { Translation } from '../../message.ts';

export const help: Translation<typeof english> = {
  title: 'Hilfe',
  help: 'Diese Hilfe ist auf diesem Computer gespeichert und funktioniert offline.',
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
        'Krankenhäuser trainieren gemeinsam ein medizinisches Sprachmodell, ohne Akten auszutauschen (föderiertes Lernen). Jedes Krankenhaus berechnet aus seinen eigenen Texten Updates für einen Adapter, einen kleinen Satz trainierbarer Gewichte. Ein Server führt die Updates zu einem gemeinsamen Adapter zusammen.',
      today:
        'Sie können Cloister zuerst auf diesem Computer ausprobieren, in einer Simulation mit virtuellen Krankenhäusern. In einer echten Studie verbinden sich die Krankenhäuser verschlüsselt mit einem Server.',
      research:
        'Cloister ist nur für die Forschung bestimmt. Ein damit trainiertes Modell ist kein Medizinprodukt und darf nicht für Behandlungsentscheidungen verwendet werden.',
    },
    first: {
      title: 'Ihr erster Lauf',
      start:
        'Wählen Sie „Simulation starten“ auf der Willkommensseite oder im Menü „Lauf“. Vier virtuelle Krankenhäuser trainieren wenige Minuten lang mit synthetischen Entlassbriefen.',
      watch:
        'Die Seite des Laufs zeigt seinen Fortschritt und ob er im Zeitplan liegt. Sie können inzwischen andere Seiten verwenden oder das Fenster schließen.',
      result: 'Wenn der Lauf abgeschlossen ist, wählen Sie „Ergebnis ansehen“.',
      vary: 'Mit „Neue Simulation …“ im Menü „Lauf“ wählen Sie die Zahl der Krankenhäuser, die Unterschiede ihrer Daten, die Runden, das Basismodell und den Adapter. Sie können eine Studie auch mit einem eigenen Datensatz simulieren.',
    },
    result: {
      title: 'Ergebnisse lesen',
      accuracy:
        'Die Genauigkeit wird am Testdatensatz gemessen, also an Zeilen, mit denen kein Krankenhaus trainiert hat. Sie wird immer mit der Zahl der Testzeilen angegeben. Das 95-%-Konfidenzintervall (KI) zeigt, welche Genauigkeit bei ähnlichen Daten zu erwarten ist.',
      beside:
        'Die Tabelle der Krankenhäuser zeigt, ob das gemeinsame Training das Ergebnis jedes Krankenhauses verbessert, verschlechtert oder nicht eindeutig verändert hat. Aus weniger als 50 Testzeilen zieht Cloister keine Schlüsse.',
      compare:
        'Auf der Seite einer Fragestellung vergleichen Sie ein Modell mit dem eingesetzten, an Testzeilen, die keines von beiden gesehen hat.',
    },
    stop: {
      title: 'Anhalten, beenden, fortsetzen',
      pause:
        '„Nach dieser Runde anhalten“ schließt die laufende Runde ab und speichert den Stand. „Fortsetzen“ führt den Lauf weiter.',
      stop: '„Beenden …“ stoppt den Lauf beim nächsten Schritt. Sie können den Adapter der letzten abgeschlossenen Runde exportieren oder den Lauf mit „Fortsetzen“ weiterführen.',
      crash:
        'Wird Cloister, der isolierte Prozess oder der Computer beendet, wird der Lauf ab dem letzten gespeicherten Schritt fortgesetzt, meist automatisch. Kein Trainingsschritt wird doppelt angewendet.',
      one: 'Es kann immer nur ein Lauf trainieren. Einen weiteren können Sie starten, wenn der aktuelle abgeschlossen, angehalten oder beendet ist.',
    },
    exports: {
      title: 'Exporte',
      adapter:
        '„Modell exportieren …“ speichert einen Ordner im PEFT-Format: adapter_model.safetensors, adapter_config.json und eine Modellkarte. Cloister prüft die Dateien nach dem Schreiben. Sie können auch das ganze Modell für Ollama, llama.cpp, transformers oder ONNX Runtime exportieren.',
      report:
        'Bericht › Weitere Berichte bietet eine einseitige Zusammenfassung für das Kollegium und die Ethikkommission. Sie nennt Aufgabe, Daten, Ergebnisse, gesendete Daten, Widerrufe und was nicht nachgewiesen ist. Ein eigener Bericht enthält alle Zahlen, auf Englisch. Die Desktop-App kann beide als PDF speichern. Im Browser öffnen und drucken Sie den Bericht.',
      where:
        'Die Desktop-App fragt nach dem Speicherort und zeigt den Export danach in seinem Ordner. Ein Browser lädt den Export herunter, einen Ordner als ZIP-Datei. Eine Kopie bleibt im Ordner „exports“ im Datenordner von Cloister.',
      simulated:
        'Dateien aus Simulationen sind im Namen und im Inhalt mit SIMULATED gekennzeichnet. Schützen Sie einen Adapter wie seine Trainingsdaten, denn er kann Informationen aus den Texten preisgeben.',
    },
    models: {
      title: 'Modelle',
      builtIn:
        'Cloister enthält ein kleines Modell. In den Einstellungen können Sie weitere aus einem Ordner, einer GGUF-Datei oder einem Modell-Hub hinzufügen.',
      hub: 'Downloads von einem Hub verwenden das Netzwerk und werden unter Vertrauen › Gesendete Daten gezählt. Adresse und Zugangstoken des Hubs legen Sie in den Einstellungen fest.',
      try: '„Dieses Modell verwenden“ berechnet Vorhersagen für den Rest eines Datensatzes, eine neue Datei oder einen erfundenen Text. Ihre Eingabe wird nicht gespeichert.',
    },
    charts: {
      title: 'Diagramme und Tabellen',
      table:
        'Sie können jedes Diagramm als Tabelle anzeigen: Drücken Sie T oder verwenden Sie den Schalter am Diagramm. Die Standardansicht wählen Sie in den Einstellungen.',
      read: 'Hat ein Diagramm den Fokus, gehen Sie mit den Pfeiltasten durch die Runden und lesen die Werte.',
      copy: 'Über das Menü eines Diagramms kopieren oder exportieren Sie seine Daten als CSV oder exportieren das Bild als PNG.',
    },
    data: {
      title: 'Ihre eigenen Daten',
      import:
        '„Datensatz importieren …“ auf der Startseite liest eine aus Ihren Krankenhaussystemen exportierte Datei, prüft sie auf Identifikatoren wie Namen und Kennnummern und speichert den Datensatz verschlüsselt auf diesem Computer.',
      permission:
        'Bevor eine Studie mit einem Datensatz trainieren darf, trägt eine datenverantwortliche Person das Votum, das Projekt und ein Enddatum ein. Läuft diese Erlaubnis ab, endet das Training. Labelvergabe und Testläufe auf diesem Computer brauchen kein Votum.',
      where:
        'Cloister sendet nie die Zeilen Ihrer Datensätze. Eine Studie sendet Modell-Updates und Statistiken. Eine Studie mit Split-Training sendet verschlüsselte Hidden States. Wer diese entschlüsseln kann, kann den Text rekonstruieren.',
    },
    studies: {
      title: 'Studien zwischen Krankenhäusern',
      join: 'Öffnen Sie unter „Studien“ die Einladung der Studienleitung. Dabei wird nichts gesendet. Der Reiter „Bedingungen“ zeigt, was trainiert wird, was gesendet wird und wer teilnimmt.',
      agree:
        'Wählen Sie Ihre Daten und stimmen Sie den Bedingungen zu. Bevor Daten gesendet werden und danach regelmäßig muss der Server die Attestierung bestehen: eine Prüfung signierter Nachweise über seine Hardware und Software. Gewöhnliche, simulierte und Flower-Server sind nicht attestiert.',
      left: 'Der isolierte Prozess und das Netzwerk-Relay zählen die gesendeten Bytes unabhängig voneinander. Das Audit-Protokoll enthält beide Zählungen für jede Studie, und die Summen bleiben über Neustarts erhalten.',
      gate: '„Trennen“ im Menü „Vertrauen“ schließt sofort alle Verbindungen von Studien.',
    },
    withdraw: {
      title: 'Einwilligung und Widerruf',
      how: 'Die Einwilligung gibt der Patient, die Erlaubnis das Krankenhaus. Unter „Einwilligung und Widerruf …“ schlagen Sie Patienten nach, tragen Ablehnungen oder Einwilligungen ein, wenden Listen an oder löschen Datensätze. Vor dem Bestätigen sehen Sie die Auswirkungen.',
      when: 'Widerrufene Zeilen werden nur nach einer späteren Einwilligung wieder verwendet. Eine Simulation auf diesem Computer stoppt vor ihrer nächsten Runde. In einer Studie pausiert dieses Krankenhaus oder macht ab der nächsten Runde ohne diese Zeilen weiter, wie in Ihrem Eintrag zum Projekt festgelegt.',
      certificate:
        'Eine signierte Bescheinigung nennt die Runden, in denen die Zeilen verwendet wurden. Ein Widerruf entfernt nicht, was ein Modell bereits gelernt hat.',
    },
  },
  keyboard: {
    title: 'Tastenkürzel',
    help: 'Die Menüs zeigen dieselben Kürzel',
    key: 'Kürzel',
    does: 'Aktion',
    menu: 'Menü',
    tab: 'Tab wechselt zum nächsten Bedienelement, F6 zum nächsten Bereich des Fensters. Eingabe- und Leertaste lösen ein Element aus, Escape schließt Dialoge und Menüs. Mit den Pfeiltasten bewegen Sie sich in Reitern, Listen, Tabellen und Menüs.',
    browser: 'Verwenden Sie zum Schließen, Beenden und Zoomen die Tastenkürzel des Browsers.',
  },
  errors: {
    intro:
      'Jeder Fehler hat einen festen Code. Diese Seite erklärt, was jeder Code bedeutet und was zu tun ist. Die ursprüngliche Fehlermeldung kann weitere Details enthalten.',
    filter: 'Codes filtern',
    code: 'Code',
    title: 'Was geschehen ist',
    todo: 'Was zu tun ist',
    noMatch: 'Kein Fehler passt zu „{{text}}“.',
    unknownTitle: 'Diese Version hat keinen Fehlercode {{code}}.',
    unknown:
      'Der Code stammt möglicherweise aus einer anderen Version von Cloister. Alle Codes dieser Version stehen unten.',
    found_one: '{{shown}} Code',
    found_other: '{{shown}} Codes',
    areas: {
      APP: 'Anwendung',
      ENC: 'Isolierter Prozess',
      SYS: 'Dieser Computer',
      RUN: 'Läufe',
      MOD: 'Modelle und Adapter',
      HUB: 'Modell-Hub',
      DAT: 'Daten',
      REC: 'Genehmigungen und Nachweise',
      STU: 'Studien',
      ATT: 'Attestierung des Servers',
      NET: 'Verbindung',
    },
  },
  threats: {
    intro: 'Diese Seite zeigt, wovor Cloister schützt und wovor nicht.',
    holds: 'Schutzmaßnahmen',
    holdsHelp: 'in dieser Version',
    not: 'Grenzen des Schutzes',
    notHelp: 'und was Sie tun können',
  },
  holds: {
    connection: {
      title: 'Der Trainingsprozess öffnet keine Netzwerkverbindungen.',
      text: 'Der Prozess, der Daten und Adapter hält, lädt kein Netzwerkmodul, außer für die Verbindung zum Beschleuniger beim abgeschirmten Training. Ein automatischer Test prüft jedes Modul, das er lädt.',
    },
    leaves: {
      title: 'Cloister verbindet sich nur für Zwecke, die Sie wählen.',
      text: 'Cloister nutzt das Netzwerk für Studien, an denen Sie teilnehmen oder die Sie leiten, für angeforderte Modell-Downloads und für die Update-Suche, falls eine Update-Quelle eingestellt ist. Dieser Datenverkehr wird unter Vertrauen › Gesendete Daten gezählt.',
    },
    token: {
      title: 'Ihr Hub-Token wird nur an den Hub gesendet.',
      text: 'Das Token wird nur an die Adresse in den Einstellungen gesendet und bei Umleitungen nicht weitergegeben. Nach dem Speichern gelangt es nie in dieses Fenster zurück.',
    },
    downloads: {
      title: 'Downloads werden geprüft.',
      text: 'Jede heruntergeladene Datei wird mit der Prüfsumme des Hubs verglichen und bei einer Abweichung gelöscht.',
    },
    window: {
      title: 'Dieses Fenster läuft in einer Sandbox.',
      text: 'Das Fenster kann keine eigenen Netzwerkverbindungen öffnen, keinen fremden Code ausführen, keine Geräte verwenden und keine Dateipfade sehen.',
    },
    process: {
      title: 'Daten werden in einem isolierten Prozess verarbeitet.',
      text: 'Ein Fehler im Fenster kann den Speicher des Trainingsprozesses nicht erreichen. Dieser Prozess erhält weder das Hub-Token noch die Proxy-Anmeldung.',
    },
    calls: {
      title: 'Nachrichten zwischen den Prozessen von Cloister werden geprüft.',
      text: 'Name, Größe und Aufbau jeder Nachricht werden vor der Verwendung geprüft. Im Browser gilt die Anmeldeadresse nur einmal, und Anfragen anderer Websites werden abgewiesen.',
    },
    files: {
      title: 'Fremde Dateien gelten als nicht vertrauenswürdig.',
      text: 'Größen und Anzahlen werden geprüft, bevor Speicher belegt wird. Code in den Dateien eines Modells wird nie ausgeführt.',
    },
    logs: {
      title: 'Protokolle enthalten keinen Text aus Akten.',
      text: 'Protokolle enthalten Ereignisnamen, Anzahlen und Codes. Mitteilungen bestehen aus einem von zwei festen Sätzen. Was Sie unter „Dieses Modell verwenden“ eingeben, wird nicht gespeichert.',
    },
    report: {
      title: 'Berichte führen keinen Code aus.',
      text: 'Ein Bericht ist eine einzelne HTML-Datei ohne Skripte, die nichts aus dem Netzwerk lädt.',
    },
    server: {
      title: 'Ein attestierter Server weist nach, welche Software er ausführt.',
      text: 'Die Hardware des Servers muss signiert nachweisen, dass die in der Richtlinie genannte Software läuft. Cloister prüft das bei jeder Verbindung und in regelmäßigen Abständen. Gewöhnliche, simulierte und Flower-Server sind nicht attestiert; die Studienbedingungen weisen darauf hin.',
    },
  },
  notHolds: {
    wall: {
      title: 'Der isolierte Prozess ist keine Hardware-Enklave.',
      text: 'Administratoren dieses Computers und andere Programme desselben Benutzers können den Speicher des isolierten Prozesses lesen. Führen Sie auf dem Computer mit den Daten nur vertrauenswürdige Programme aus.',
    },
    simulation: {
      title: 'Eine Simulation bietet keinen Schutz zwischen Krankenhäusern.',
      text: 'Die virtuellen Krankenhäuser teilen sich einen Prozess, und die simulierte Attestierung prüft keine Hardware.',
    },
    privacy: {
      title: 'Ein Modell kann Informationen über einzelne Personen preisgeben.',
      text: 'Differential Privacy begrenzt dieses Risiko durch Rauschen beim Training. Die Studienbedingungen nennen, ob und wie stark sie eingesetzt wird. Schützen Sie ohne Differential Privacy Laufordner und exportierte Adapter wie die Daten selbst.',
    },
    identifiers: {
      title: 'Die Identifikatorenprüfung übersieht manche Identifikatoren.',
      text: 'Datensätze werden beim Import auf Namen und Kennnummern geprüft; die Importseite zeigt, wie oft die Prüfung diese übersieht. Eine Datei, die eine Studie direkt liest, wird nicht geprüft. Spaltennamen und Labels erscheinen in Berichten und dürfen daher keine personenbezogenen Angaben enthalten.',
    },
    activity: {
      title: 'Das Audit-Protokoll erfasst nicht alles.',
      text: 'Das Audit-Protokoll erfasst Aktionen mit Ihren Datensätzen, deren Genehmigungen und den Läufen, die sie verwenden. Die Liste „App-Aktivität“ ist weder signiert noch durch eine Hash-Kette gesichert. Jede Person mit Schreibzugriff auf den Datenordner kann sie ändern.',
    },
    browser: {
      title: 'Im Browser ist Cloister nur so vertraulich wie der Browser.',
      text: 'Browser-Erweiterungen können die Seite lesen. Andere Programme, die Seiten auf 127.0.0.1 anbieten, erhalten das Sitzungscookie von Cloister, wenn Sie diese Seiten im selben Browser besuchen. Verwenden Sie ein Browserprofil ohne Erweiterungen.',
    },
    keystore: {
      title: 'Ohne Schlüsselspeicher des Systems ist das Hub-Token nicht verschlüsselt.',
      text: 'In diesem Fall, und im Browser immer, schützen nur Dateirechte das Token. Die Einstellungen zeigen, ob das Token verschlüsselt ist.',
    },
    hub: {
      title: 'Der Modell-Hub sieht, wer ein Modell herunterlädt.',
      text: 'Der Hub oder Spiegelserver erfährt die Netzwerkadresse dieses Computers und den Namen des Modells.',
    },
    aggregation: {
      title: 'Ohne sichere Aggregation sieht der Server die Modell-Updates jedes Krankenhauses.',
      text: 'Updates werden verschlüsselt übertragen und auf dem Server entschlüsselt, bei einem attestierten Server in dessen Enklave. Verlangen die Bedingungen sichere Aggregation, sieht der Server nur die Summe der Updates. In einer Studie mit zwei Krankenhäusern kann jedes das Update des anderen errechnen.',
    },
  },
  limits: {
    simulation: {
      title: 'Simulationen',
      only: 'In der App teilen sich die virtuellen Krankenhäuser und ihr Server einen Prozess. Auf der Kommandozeile hat jedes einen eigenen. Die Demo nutzt denselben verschlüsselten Kanal wie eine echte Studie.',
      data: 'Importierte Datensätze werden auf Identifikatoren geprüft. Eine Datei, die eine Studie direkt liest, wird nicht geprüft.',
      turns:
        'Virtuelle Krankenhäuser teilen sich einen Computer. Die Dauer einer Simulation sagt daher wenig über die einer echten Studie.',
      same: 'Gleiche Einstellungen ergeben auf demselben Computer identische Ergebnisse, wenn Thread-Zahl und Version von Cloister gleich sind. Auf einem anderen Computer sind kleine Abweichungen möglich.',
    },
    numbers: {
      title: 'Ergebnisse interpretieren',
      interval:
        'Das 95-%-KI einer Genauigkeit berücksichtigt nur die Größe des Testdatensatzes, nicht die Streuung zwischen Startwerten (Seeds) oder Datenaufteilungen. Wiederholen Sie einen Lauf mit mehreren Startwerten, bevor Sie sich auf einen kleinen Unterschied verlassen.',
      difference:
        'Das KI eines Unterschieds wird für verbundene Stichproben berechnet, wenn der Lauf die Ergebnisse beider Modelle je Zeile gespeichert hat. Vergleiche zwischen Läufen und Läufe älterer Versionen verwenden ein KI für unverbundene Stichproben, das meist breiter ist.',
      perplexity: 'Für die Perplexität gibt es kein Konfidenzintervall.',
      names:
        'Diagramme kürzen lange Namen, Tabellen zeigen sie vollständig. Ab etwa 37 Krankenhäusern können zwei Linien gleich aussehen.',
    },
    models: {
      title: 'Modelle und Adapter',
      kinds:
        'Cloister trainiert BERT und seine Verwandten (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, SmolLM, Mistral, Qwen, Granite, Gemma 3, Phi-3, Phi-4, GLM und GPT-2. Andere Architekturen werden abgelehnt.',
      gguf: 'GGUF-Dateien können F32, F16, BF16, Q4_0 bis Q8_0 und K-Quants wie Q4_K_M verwenden. Mehrteilige GGUF-Dateien werden abgelehnt.',
      adapters:
        'Die App trainiert LoRA, P-Tuning v2 und Klassifikationsköpfe. Die Kommandozeile unterstützt auch Prompt-Tuning, DoRA und LoRA auf Embeddings.',
      dropout: 'Dropout wirkt auf Hidden States und Adaptereingaben, nicht auf die Attention-Gewichte.',
      text: 'Generierter Text wird erst am Ende eines Laufs mit dem Referenztext verglichen. Runden melden Verlust und Perplexität. Inhalte, die das Modell seiner Eingabe hinzufügt, werden per Wortvergleich erkannt. Eine falsche Aussage ohne Zahl oder Namen bleibt daher unentdeckt.',
    },
    hub: {
      title: 'Modell-Hubs',
      tested:
        'Downloads wurden mit einer lokalen Nachbildung des öffentlichen Hubs getestet, nicht mit huggingface.co selbst.',
      names: 'Geben Sie den vollständigen Namen eines Modells mit Organisation an: openai-community/gpt2 statt gpt2.',
      one: 'Laden zwei Programme gleichzeitig dasselbe Modell herunter, kann die Datei an der Prüfsumme scheitern. Laden Sie ein Modell immer nur in einem Programm herunter.',
    },
    folder: {
      title: 'Der Datenordner',
      lock: 'Nur eine Instanz von Cloister kann einen Datenordner gleichzeitig verwenden. Die Sperre wirkt aber nur innerhalb eines Computers. Teilen Sie den Ordner nicht zwischen Computern oder Containern.',
      killed:
        'Unter macOS und Windows kann der Ordner nach einem erzwungenen Beenden von Cloister gesperrt bleiben, wenn ein anderes Programm dieselbe Prozess-ID erhält. Ein Neustart des Computers hebt die Sperre auf.',
    },
  },
  about: {
    title: 'Version und System',
    version: 'Cloister',
    shell: 'Läuft als',
    shells: { electron: 'Desktop-App', browser: 'Webseite im Browser' },
    platform: 'System',
    computer: 'Computer',
    computerValue_one: '{{cores}} Kern, {{memory}} Arbeitsspeicher',
    computerValue_other: '{{cores}} Kerne, {{memory}} Arbeitsspeicher',
    copy: 'Kopieren',
    copied: 'Versionsangaben kopiert.',
    licences: 'Lizenzen',
    own: 'Cloister steht unter der Apache-Lizenz 2.0.',
    others:
      'Software von Drittanbietern und ihre Lizenzen stehen in der Datei THIRD-PARTY-LICENCES.txt, die mit Cloister installiert wird.',
    sample: 'Die Datei NOTICE nennt das mitgelieferte Modell, die Schrift und deren Urheber.',
    use: 'Zweckbestimmung',
    research: 'Nur für die Forschung. Nicht für Behandlungsentscheidungen.',
  },
};
