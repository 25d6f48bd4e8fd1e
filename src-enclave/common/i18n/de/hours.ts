// The German sentences about training hours.

export const hours = {
  share: 'Dieser Computer trainiert {{hours}} von 168 Wochenstunden und pausiert bis zu {{pause, seconds}} am Stück',
  allWait: 'Die Studie kann ohne dieses Krankenhaus nicht fortfahren, daher warten in den Pausen alle Krankenhäuser',
  withinDeadline:
    'Die anderen Krankenhäuser warten auf Sie, aber die Frist ({{deadline, seconds}}) läuft in einer Pause weiter',
  leftOut:
    'Eine Pause kann die Frist überschreiten (mindestens {{deadline, seconds}}). Sind {{minimum}} andere Krankenhäuser online, können sie dann ohne Ihre Daten trainieren, möglicherweise bis zum Ende',
  linearStage: 'Eine Pause während der linearen Stufe kann zum Abbruch dieser Stufe führen',
  together:
    'Vereinbaren Sie gemeinsame Zeiten mit den anderen Krankenhäusern, denn ohne gleichzeitige Verbindung ist diese Studie sehr langsam',
  validator:
    'Dieses Krankenhaus testet das Modell nur zu diesen Zeiten, daher können seine Ergebnisse die Frist der Studie verpassen',
} as const;
