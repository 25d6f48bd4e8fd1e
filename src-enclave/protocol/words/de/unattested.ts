// German text about a server that is not attested.

export const unattested = {
  notice:
    'Der Server war nicht attestiert. Sein Betreiber konnte die Summen aller Krankenhäuser und das Modell sehen, und niemand hat geprüft, welche Software dort lief.',
  server:
    'nicht attestiert: Sie können nicht prüfen, welche Software er ausführt, und sein Betreiber kann dort alles lesen und ändern. Er weist sich mit dem Schlüssel {{serverKey}} aus',
  sees: 'der Betreiber sieht die Summen aller Krankenhäuser, das Modell sowie wann sich jedes Krankenhaus verbindet und wie lange es rechnet. Ihr Computer sendet Daten nur mit sicherer Aggregation und nur für eine Summe aus mindestens {{minimum}} Krankenhäusern',
  can: 'der Betreiber kann die Studie anhalten, ihr Modell und ihre Ergebnisse verfälschen und Kopien davon behalten, auch nach einem Widerruf',
  probes:
    'ein unehrlicher Betreiber kann außerdem zusätzliche Summen mit selbst gewählten Modellgewichten anfordern, sodass eine Summe einzelne Texte verrät oder zeigt, was sich nach einem Widerruf geändert hat. Differential Privacy begrenzt das beim Training, aber nicht bei Testergebnissen',
  independent:
    'nehmen Sie nur teil, wenn der Betreiber von der Studienleitung unabhängig ist und weder ihren Ordner noch die Einladungen anderer hat',
  waitsForAll:
    'jede Summe braucht alle Krankenhäuser. Die Studie wartet auf ein fehlendes und kann nicht weitergehen, wenn eines sie verlässt',
  restsOn:
    'beruht auf Verschlüsselung, Isolation und sicherer Aggregation, die Ihr Computer ohne Attestierung selbst durchsetzt',
};
