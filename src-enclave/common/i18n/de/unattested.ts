// German text about a server that is not attested.

export const unattested = {
  notice:
    'Der Server war nicht attestiert. Sein Betreiber konnte mindestens die Summen aller Krankenhäuser und das Modell sehen, und niemand hat geprüft, welche Software dort lief.',
  server:
    'nicht attestiert: Sie können nicht prüfen, welche Software er ausführt, und sein Betreiber kann dort alles lesen und ändern',
  key: 'Er weist sich mit dem Schlüssel {{serverKey}} aus',
  sees: 'der Betreiber sieht die Summen aller Krankenhäuser, das Modell sowie wann sich jedes Krankenhaus verbindet und wie lange es rechnet. Ihr Computer sendet Daten nur mit sicherer Aggregation und nur für eine Summe aus mindestens {{minimum}} Krankenhäusern',
  can: 'der Betreiber kann die Studie anhalten, ihr Modell und ihre Ergebnisse verfälschen und Kopien davon behalten, auch nach einem Widerruf',
  probes:
    'ein unehrlicher Betreiber kann außerdem zusätzliche Summen mit selbst gewählten Modellgewichten anfordern, sodass eine Summe einzelne Texte verrät oder zeigt, was sich nach einem Widerruf geändert hat',
  probesWithDp: 'Differential Privacy begrenzt das beim Training, aber nicht bei Testergebnissen',
  independent:
    'nehmen Sie nur teil, wenn der Betreiber von der Studienleitung unabhängig ist und weder ihren Ordner noch die Einladungen anderer hat',
  exception: 'Diese Studie weicht von den Regeln für einen nicht attestierten Server ab: {{risk}}',
  risks: {
    updates: 'Sie hat keine sichere Aggregation, daher sieht der Betreiber den Adapter jedes Krankenhauses',
    embeddings: 'Sie trainiert die Wort-Embeddings, die dem Betreiber zeigen, welche Wörter in den Texten stehen',
    mostRows:
      'Sie begrenzt das Gewicht jedes Krankenhauses, daher können zwei Summen dem Betreiber zeigen, wie sich die Zeilen eines Krankenhauses geändert haben',
    added:
      'Krankenhäuser können hinzukommen, daher können die Summen davor und danach dem Betreiber den Anteil eines neuen Krankenhauses zeigen',
    minimum:
      'In einer Summe darf ein Krankenhaus fehlen, daher kann der Betreiber Summen mit und ohne dieses Krankenhaus vergleichen',
    words:
      'Sie summiert Worthäufigkeiten, daher kann der Betreiber ein seltenes Wort wie einen Namen abfragen und das Label dieser Person erfahren',
  },
  restsOn:
    'beruht auf Verschlüsselung, Isolation und sicherer Aggregation, die Ihr Computer ohne Attestierung selbst durchsetzt',
};
