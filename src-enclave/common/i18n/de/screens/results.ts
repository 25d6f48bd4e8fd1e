// The German translation of ../../en/screens/results.ts.

import type { results as english } from '../../en/screens/results.ts';
import type { Translation } from '../../message.ts';

export const results: Translation<typeof english> = {
  wrong: {
    title: 'Vorhersagefehler',
    help: 'Im Testdatensatz, der nicht zum Training verwendet wurde',
    none: 'Das Modell hat im Testdatensatz keine Fehler gemacht.',
    more_one: 'Es gibt {{count}} weitere Fehlerart.',
    more_other: 'Es gibt {{count}} weitere Fehlerarten.',
    read: 'Fehler mit der höchsten Konfidenz anzeigen',
    hide: 'Texte ausblenden',
    shown:
      'Erkannte Identifikatoren sind geschwärzt. Das Audit-Protokoll vermerkt, dass diese Zeilen angezeigt wurden, aber nicht ihren Text.',
    list: 'Fehler mit der höchsten Konfidenz',
    said: 'Das Modell hat „{{said}}“ mit {{sure}} Konfidenz vorhergesagt. Das richtige Label ist „{{truth}}“.',
    cut: 'Der Text wird gekürzt angezeigt.',
  },
  written: {
    read: 'Beispielantworten anzeigen',
    list: 'Generierte und erwartete Antworten',
    input: 'Eingabe',
    wanted: 'Erwartet:',
    wrote: 'Generiert:',
    marked: 'Durch die Eingabe nicht belegt',
    sources: 'Quellen in der Eingabe',
    noSource: 'Keine Textstelle ähnelt dieser Aussage.',
    unmarked: 'Auch eine Aussage ohne Markierung kann falsch sein.',
  },
  use: {
    title: 'Dieses Modell verwenden',
    testRunTitle: 'Dies sind die Vorhersagen eines Testlaufs.',
    testRun:
      'Verwenden Sie sie nur zur Prüfung des Modells in diesem Krankenhaus, nicht für Behandlung, Weitergabe oder Veröffentlichung.',
    typed: 'Vorhersage für einen eingegebenen Text',
    typedHelp: 'Geben Sie einen fiktiven Fall ein. Der Text wird nicht gespeichert.',
    export: 'Modell exportieren',
    officeOnly: 'Nach den Bedingungen dieser Studie darf nur die Studienleitung das Modell exportieren.',
    saveResults: 'Ergebnisse der Studie speichern …',
    study: 'Andere Krankenhäuser können dieses Modell mit Ihnen trainieren.',
  },
  keep: {
    button: 'Dieses Modell behalten …',
    ofLabels:
      'Das Modell eines Testlaufs lässt sich nicht exportieren. Sobald Sie die Erlaubnis des Datensatzes erfasst haben, können Sie es ohne neues Training behalten und exportieren.',
    ofFile:
      'Das Modell eines Testlaufs lässt sich nicht exportieren. Importieren Sie die Datei mit ihrer Erlaubnis und trainieren Sie dann mit dem Datensatz.',
    done: 'Das Modell bleibt nun dauerhaft erhalten und lässt sich exportieren.',
  },
  threshold: {
    title: 'Schwellenwert',
    now: 'Das Modell sagt „{{label}}“ ab einer Wahrscheinlichkeit von {{threshold}} vorher.',
    slider: 'Schwellenwert verschieben',
    preview: 'Vorschau an den zurückgehaltenen Zeilen',
    precision: 'Präzision (PPV)',
    flagged: 'Als positiv markiert',
    noPreview: 'Verschieben Sie den Schwellenwert, um eine Vorschau zu sehen.',
    heldOut:
      'Die Vorschau verwendet {{rows}} zurückgehaltene Zeilen mit {{cases}} positiven Fällen aus der Validierung oder Kreuzvalidierung. Der Schwellenwert wird an ihnen gewählt, daher können neue Zeilen schlechter abschneiden.',
    notRandom:
      'Diese Zeilen sind keine Zufallsstichprobe. Präzision und markierter Anteil weichen daher im Rest des Datensatzes ab.',
    tested: 'Im getrennten Testdatensatz, beim gespeicherten Schwellenwert von {{threshold}}: {{cases}}.',
    testedInFolds:
      'In der Kreuzvalidierung an weitgehend denselben Zeilen, beim gespeicherten Schwellenwert von {{threshold}}: {{cases}}.',
    save: 'Schwellenwert speichern',
    reset: 'Schwellenwert aus dem Training wiederherstellen',
    unsaved: 'Speichern Sie zuerst den neuen Schwellenwert, oder brechen Sie die Änderung ab.',
    saved: 'Der Schwellenwert wurde gespeichert. Vorhersagen und Exporte verwenden ihn ab jetzt.',
    fixed: {
      atOffice:
        'Die Studienleitung hat keine Zeilen, an denen sich ein Schwellenwert prüfen ließe. Jedes Krankenhaus kann den Schwellenwert seiner eigenen Kopie verschieben.',
      untested: 'Ein Schwellenwert lässt sich erst wählen, wenn das Training beendet und das Modell getestet ist.',
      uncalibrated:
        'Der Schwellenwert dieses Modells lässt sich nicht verschieben. Dafür ist eine Kalibrierung an zurückgehaltenen Zeilen nötig, die bei Differential Privacy oder zu wenigen Zeilen entfällt.',
      perLabel:
        'Jedes Label hat einen eigenen Schwellenwert, der im Training festgelegt wird und sich nicht verschieben lässt. Die Metriken des Ergebnisses führen die Werte auf.',
      manyLabels:
        'Dieses Modell hat mehr als zwei Labels und sagt das wahrscheinlichste vorher. Es hat daher keinen Schwellenwert.',
      noLabels: 'Modelle, die Entitäten erkennen oder Text generieren, haben keinen Schwellenwert.',
    },
  },
  words: {
    passage: 'Einflussreichste Textstelle',
    finding: 'Die einflussreichsten Wörter werden ermittelt',
    title: 'Einflussreichste Wörter',
    for: 'Wörter, die für „{{answer}}“ statt „{{against}}“ sprechen: {{words}}.',
    quoted: '„{{word}}“',
    against: 'Wörter, die gegen diese Vorhersage sprechen: {{words}}.',
    key: 'Durchgezogen unterstrichene Wörter sprechen für die Vorhersage, gestrichelte dagegen. Je kräftiger die Farbe, desto größer der Einfluss.',
    none: 'Für diese Vorhersage lassen sich die einflussreichsten Wörter nicht ermitteln.',
  },
  cases: {
    title: 'Vorhersagen für eine neue Datei',
    help: 'Die Datei darf beliebig viele Zeilen haben. Sie wird auf diesem Computer gelesen und nicht gespeichert.',
    choose: { file: 'Datei wählen …', folder: 'Ordner mit Dokumenten wählen …' },
    columns: {
      text: 'Textspalte',
      pair: 'Zweite Textspalte',
      id: 'ID-Spalte',
      label: 'Spalte mit dem richtigen Label',
    },
    noColumn: 'keine',
    format: 'Speichern als',
    formats: { csv: 'CSV', xlsx: 'Excel-Arbeitsmappe' },
    start: 'Vorhersagen für {{file}} erstellen',
    saveHelp: 'Die Ausgabe zitiert aus dem Text jeder Zeile. Schützen Sie sie wie die Originaldatei.',
    noText: 'Wählen Sie die Textspalte.',
    same: 'Wählen Sie für jeden Text eine andere Spalte.',
    busy: 'Warten Sie, bis die laufenden Vorhersagen fertig sind, oder halten Sie sie an.',
    reading: 'Cloister liest {{file}}',
    answering: 'Vorhersagen für {{file}} werden erstellt',
    rowsOf: '{{done}} von {{rows}} Zeilen',
    asks: 'Die Vorhersagen für {{file}} brauchen eine Angabe zu den Patienten.',
    stopped: 'Die Vorhersagen für {{file}} sind unvollständig.',
    kept: 'Der Fortschritt ist gespeichert ({{rows}}). Sie können auch später fortsetzen, indem Sie dieselbe Datei und denselben Ordner wählen.',
    proceed: 'Fortsetzen',
    predicted: 'Zeilen',
    found: 'Richtig positiv',
    foundOf: '{{right}} von {{truly}}',
    saved: 'Gespeichert als {{file}} in {{folder}}.',
    download: 'Herunterladen',
  },
};
