// The German translation of ../en/warning-notes.ts.

export const warningNotes = {
  'rounds-shortened':
    'Dieser Computer ist langsamer als erwartet, daher hat der Lauf {{rounds}} statt {{planned}} Runden.',
  'text-truncated':
    '$t(remarks.text-truncated) Erhöhen Sie $t(controls.maxTokens), um mehr von jedem Text zu behalten.',
  'text-truncated-at-limit':
    '$t(remarks.text-truncated) Kürzen oder entfernen Sie diese Zeilen, oder wählen Sie ein Modell mit längerem Kontext.',
  'linear-sample':
    'Der lineare Extraktor verwendet eine Stichprobe von {{sample}} der {{all}} Texte, weil nicht mehr in den Arbeitsspeicher passen.',
  'contribution-stands-out':
    'In Runde {{round}} war das Update von {{hospital}} ein Ausreißer. Prüfen Sie die Daten und Labels dieses Krankenhauses.',
  'labels-swapped': '$t(remarks.labels-swapped) Betroffene Labels: {{labels}}.',
  'english-encoder-facts':
    'Trainingstexte sind auf {{languages, languages}} verfasst, aber {{model}} hat nur Englisch gelernt. Für Krebs in spanischen Fallberichten erreichte der eingebaute Encoder eine AUROC von 87,7 % und ein mehrsprachiger 92,4 %. Mit Wortmerkmalen, die nur Klassifikatoren ohne Differential Privacy haben, erreichten beide 97,5 %.',
  'english-encoder':
    '$t(notes.english-encoder-facts) Fügen Sie zum Vergleich {{name}} hinzu, und trainieren Sie erneut mit diesem Basismodell.',
  'english-encoder-in-study':
    '$t(notes.english-encoder-facts) Die Bedingungen der Studie legen das Basismodell fest. Sie können der Studienleitung {{name}} vorschlagen. Die Prüfung sendet nichts.',
  'other-language':
    'Texte in einer anderen Sprache als die Trainingstexte ({{languages, languages}}): {{texts}} von {{all}}. Sie gehen in die Ergebnisse ein.',
  'pad-book-small':
    'Das Schlüsselbuch hat noch {{left, bytes}}, aber diese Studie braucht möglicherweise {{needed, bytes}}. Bitten Sie die Studienleitung rechtzeitig um ein weiteres.',
  'pad-book-declines':
    'Das Schlüsselbuch hat noch {{left, bytes}}, aber diese Studie braucht möglicherweise {{needed, bytes}}. Dieses Krankenhaus lehnt daher die lineare Stufe ab, und die ganze Studie kann deutlich ungenauer werden. Informieren Sie die Studienleitung.',
  'sum-linear-members': '$t(failures.sumOtherMembers) $t(failures.sumLinear) $t(failures.sumMembersRemedy)',
  'sum-linear-rows': '$t(failures.sumOtherRows) $t(failures.sumLinear) $t(failures.sumRowsRemedy)',
  'sum-counts-members': '$t(failures.sumOtherMembers) $t(failures.sumCounts) $t(failures.sumMembersRemedy)',
  'sum-counts-rows': '$t(failures.sumOtherRows) $t(failures.sumCounts) $t(failures.sumRowsRemedy)',
  'sum-halved-members': '$t(failures.sumOtherMembers) $t(failures.sumHalved)',
  'sum-halved-rows': '$t(failures.sumOtherRows) $t(failures.sumHalved)',
  'sum-sampled-members': '$t(failures.sumOtherMembers) $t(failures.sumSampled)',
  'sum-sampled-rows': '$t(failures.sumOtherRows) $t(failures.sumSampled)',
};
