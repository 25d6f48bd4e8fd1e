// The German translation of ../en/backup-failures.ts.

export const backupFailures = {
  notABackup:
    '{{name}} ist keine Sicherung der gespeicherten Daten von Cloister. Wählen Sie den Ordner der Sicherung, der vault.json enthält. Entpacken Sie eine ZIP-Datei zuerst.',
  backupIncomplete:
    'Diese Sicherung ist nicht verwendbar, weil {{file}} fehlt oder beschädigt ist. Sie wurde möglicherweise abgebrochen oder nur teilweise kopiert. Kopieren Sie sie erneut oder verwenden Sie eine andere Sicherung.',
  backupUnverified:
    'Es wurde keine Sicherung erstellt, weil die Kopie die Prüfung nicht bestanden hat. Versuchen Sie einen anderen Datenträger. Schlägt auch das fehl, sind die gespeicherten Daten beschädigt. Bewahren Sie dann Ihre früheren Sicherungen auf.',
  backupLacksRows:
    'Die Sicherung wurde geschrieben, aber ihr fehlen die Zeilen von {{names}}, die auf diesem Computer beschädigt sind. Bewahren Sie Ihre früheren Sicherungen auf, und stellen Sie eine davon wieder her oder importieren Sie die Daten erneut.',
  backupModelChanged:
    'Das Modell im Einsatz für {{dataset}} hat sich während der Sicherung geändert. Versuchen Sie es erneut.',
  restoreUnderWay:
    'Eine andere Instanz von Cloister stellt auf diesem Computer gerade eine Sicherung wieder her. Warten Sie, bis sie fertig ist.',
  restoreUnsettled:
    'Die gespeicherten Daten vom {{day}} wurden ohne ihr Audit-Protokoll wiederhergestellt, und spätere Widerrufe können fehlen. Erfassen Sie diese auf der Widerrufsseite, und bestätigen Sie dort, dass keiner mehr fehlt.',
  releaseAfterRestore: 'Dieses Modell darf den Computer noch nicht verlassen. {{why}}',
  lockWhileBusy:
    'Cloister trainiert noch, berechnet Vorhersagen oder fügt ein Modell hinzu. Halten Sie diese Arbeit an oder warten Sie ihr Ende ab, und sperren Sie dann die gespeicherten Daten.',
  keyChangeUnfinished:
    'Die neue Passphrase gilt, aber noch nicht alle gespeicherten Daten haben ihren neuen Schlüssel. Sorgen Sie dafür, dass der Datenträger freien Platz hat und beschreibbar ist. Entsperren Sie die Daten dann mit der neuen Passphrase, um die Änderung abzuschließen.',
  storedDataBusy:
    'Ein Lauf oder eine Studie verwendet die gespeicherten Daten. Beenden Sie diese Arbeit und versuchen Sie es erneut.',
  studyModelOnly:
    'Eine Sicherung hat das Modell dieser Studie wiederhergestellt, aber nicht die Schlüssel und den Fortschritt, die für die Teilnahme nötig sind. Ersetzen Sie den Ordner der Studie durch das Original, oder lassen Sie den Platz dieses Krankenhauses von der Studienleitung freigeben und treten Sie mit einem neuen Ordner bei.',
};
