// The German error messages about sums that could be subtracted from those of another study, and about the studies that avoid them.

export const sumFailures = {
  sumOtherMembers:
    'Diese Patienten waren in den Summen der Studie „{{study}}“ enthalten, deren Mitglieder sich um {{hospitals}} unterscheiden. Die Differenz zweier exakter Summen könnte den Beitrag eines Krankenhauses verraten.',
  sumOtherRows:
    'Die Studie „{{study}}“ hatte dieselben Mitglieder, und die Zeilen dieses Krankenhauses unterscheiden sich nur in wenigen Patienten. Die Differenz zweier exakter Summen könnte diese Patienten verraten.',
  sumLinear:
    'Dieses Krankenhaus lehnt daher die lineare Stufe ab. Das Modell der Studie kann deutlich ungenauer werden, und ein linearer Extraktor entsteht gar nicht.',
  sumCounts: 'Dieses Krankenhaus hält daher seine Zahlen zurück.',
  sumHalved:
    'Dieses Krankenhaus zählt daher in dieser Summe eine geheime zufällige Hälfte seiner Zeilen. Sie müssen nichts tun.',
  sumSampled:
    'Dieses Krankenhaus trainiert daher mit geheimen Zufallsstichproben seiner Zeilen. Sie müssen nichts tun.',
  sumMembersRemedy:
    'Für exakte Summen kann die Studienleitung eine Studie mit denselben Mitgliedern wie damals anlegen oder um andere Patienten bitten.',
  sumRowsRemedy:
    'Die Studienleitung kann die Studie wiederholen, sobald sich mindestens {{minimum}} der Patienten in dieser Summe unterscheiden.',
  roundResampled:
    'Die Mitglieder der Summe dieser Runde weichen von denen einer anderen Studie ab. Dieses Krankenhaus trainiert die Runde daher mit einer Zufallsstichprobe seiner Zeilen erneut.',
  afterNeedsLinearStage:
    'Die Krankenhäuser sind andere als in der früheren Studie und würden die lineare Stufe über dieselben Patienten ablehnen, die diese Studie braucht. Behalten Sie die Krankenhäuser bei, oder geben Sie an, dass sie andere Patienten einbringen.',
  continueFlower:
    'Eine Studie auf Flower lässt sich nicht fortsetzen. Legen Sie eine neue Studie an, die mit ihrem letzten Adapter beginnt.',
  continueSplit:
    'Eine Studie mit geteiltem Modell lässt sich so nicht fortsetzen. Legen Sie eine weitere Studie mit den verbleibenden Krankenhäusern an, die ihre Hidden States erneut senden.',
  continueLinearOnly:
    'Diese Studie besteht aus exakten Summen, und ihre Wiederholung ohne ein Krankenhaus würde dessen Anteil verraten. Legen Sie eine weitere Studie mit anderen Patienten an.',
  continueSparse:
    'Eine Studie kann nicht mit einem Modell beginnen, dessen Basisgewichte verändert wurden. Legen Sie eine weitere Studie mit den verbleibenden Krankenhäusern an.',
  continueNobodyLeft:
    'Kein Krankenhaus hat diese Studie verlassen. Um ihr Modell weiter oder ohne ein nur abwesendes Krankenhaus zu trainieren, legen Sie eine weitere Studie an, die mit ihm beginnt.',
  continueTooFew:
    'Diese Studie braucht mindestens {{minimum}} Krankenhäuser, um die einzelnen Updates zu verbergen, und hat noch {{remaining}}. Legen Sie eine weitere Studie mit einem zusätzlichen Krankenhaus an.',
  continueRunning:
    'Diese Studie ist nicht beendet. Lassen Sie sie mit den verbleibenden Krankenhäusern zu Ende laufen, oder beenden Sie sie zuerst.',
  continueNoModel:
    'Diese Studie hat kein Modell, mit dem sich beginnen ließe. Legen Sie eine weitere Studie mit den verbleibenden Krankenhäusern an.',
  continueNeedsStoredData:
    'Dieser Computer gehört auch zu einem Krankenhaus, und das Modell muss zuerst mit dessen Widerrufen und weitergegebenen Modellen abgeglichen werden. Setzen Sie die Studie auf der Kommandozeile fort. Ihr Ordner ist {{folder}}.',
  continueNeedsPads:
    'Diese Studie verwendet Schlüsselbücher, daher braucht ihre Fortsetzung neue. Setzen Sie die Studie auf der Kommandozeile fort. Ihr Ordner ist {{folder}}.',
  continueComplete: 'Diese Studie hat alle Runden abgeschlossen. Ihr letztes Modell ist daher das Ergebnis.',
};
