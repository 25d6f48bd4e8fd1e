// German text on the limits of secure aggregation and on the minimum number of contributing hospitals.

export const contributors = {
  office:
    'Sie vertrauen der Studienleitung, die in dieser Studie die Schlüssel der Krankenhäuser ausstellt. Die Studienleitung könnte sich in einer Summe als die anderen Krankenhäuser ausgeben und Ihren Beitrag ohne fremde Hilfe lesen, und Ihr Computer kann das nicht erkennen',
  ownKeys:
    'jedes Krankenhaus erzeugt seine Schlüssel selbst und sieht einen Code über alle Schlüssel, sobald genug Krankenhäuser beigetreten sind. Solange nicht alle Krankenhäuser diesen Code miteinander vergleichen und bestätigen, könnte sich die Studienleitung in einer Summe als die anderen Krankenhäuser ausgeben und Ihren Beitrag ohne fremde Hilfe lesen',
  laterKeys:
    'die Studie kann beginnen, bevor alle Krankenhäuser beigetreten sind. Jedes spätere Krankenhaus ändert den Code und wartet, bis ein früheres online ist. Wenn Sie den Code bestätigt haben, hält Ihr Krankenhaus an, bis Sie den neuen bestätigen',
  noise:
    'wer sich als die anderen Krankenhäuser ausgibt, kann auch deren Rauschen weglassen, und Differential Privacy (ε) gilt dann nicht. Ihr Anteil am Rauschen stützt sich nur auf die Krankenhäuser, die diese Bedingungen nennen',
  member:
    'die sichere Aggregation von Fallzahlen, und von Adaptern in Runden, schützt Sie möglicherweise nicht, wenn der Server mit einem der Krankenhäuser zusammenarbeitet. Gemeinsam könnten sie den anderen widersprüchliche Listen der ausgefallenen Krankenhäuser geben',
  invitation:
    'die sichere Aggregation von Fallzahlen, und von Adaptern in Runden, schützt Sie nicht, wenn der Server mit jemandem zusammenarbeitet, der eine Einladung hat. Gemeinsam könnten sie sich als die anderen Krankenhäuser ausgeben',
  difference:
    'wenn ein Krankenhaus in einer Summe der Studie enthalten ist und in einer anderen fehlt, kann die Differenz zeigen, wie viele Zeilen es hat und wie viele je Label',
  ownEpsilon:
    'Ihre eigene Einstellung für Differential Privacy (ε) gilt nur für das Training. Die Fallzahlen, die diese Studie addiert, haben kein Rauschen und sind nicht abgedeckt',
  fewTrainingRows:
    'Dieses Krankenhaus ist zu klein, um bei der sicheren Aggregation zum Schutz der anderen beizutragen: Es hat {{rows}} Trainingszeilen, nötig sind mindestens {{needed}}. Es würde trotzdem als eines der {{fewest}} Krankenhäuser zählen, die eine Summe braucht. Ergänzen Sie Zeilen, oder informieren Sie die Studienleitung',
  fewTestRows:
    'Dieses Krankenhaus ist zu klein, um zu den Kennzahlen der Studie beizutragen: Es hat {{rows}} Testzeilen und braucht mindestens {{needed}}. {{consequence}}Ergänzen Sie Zeilen, oder informieren Sie die Studienleitung',
  othersNeeded: 'Gepoolte Kennzahlen gibt es nur, wenn {{fewest}} andere Krankenhäuser beitragen. ',
  othersTooFew: 'Gepoolte Kennzahlen brauchen {{fewest}} Krankenhäuser, ohne dieses gibt es also keine. ',
  deadline: {
    flower:
      'die Flower-App entscheidet, wie lange eine Runde wartet und ob das Training ohne ein Krankenhaus weitergeht',
    needsAll: 'keine: Jede Summe braucht alle Krankenhäuser, daher wartet die Studie auf ein fehlendes',
    form: 'nach {{time, seconds}} gilt ein fehlendes Krankenhaus als ausgefallen, wenn mindestens {{minimum}} andere bleiben',
    measured:
      'Diese Frist wächst auf das {{factor}}-Fache der gemessenen Zeit des langsamsten Krankenhauses. Wer mehr als das {{slowdown}}-Fache des Medians braucht, zählt dabei nicht',
    fixed: {
      start: 'Auf den Beitritt der Krankenhäuser wartet der Server stattdessen bis zu {{time, seconds}}',
      linear:
        'Auf den Beitritt der Krankenhäuser und in der linearen Stufe wartet der Server stattdessen bis zu {{time, seconds}}',
    },
    unmeasured: {
      start: 'Beim ersten Schritt jeder Runde wartet der Server stattdessen bis zu {{time, seconds}}',
      linear:
        'In der linearen Stufe, bei der Modellauswahl und beim ersten Schritt jeder Runde wartet der Server stattdessen bis zu {{time, seconds}}',
    },
    skipped:
      'Die Studienleitung sieht, wer Fristen verpasst, und auf ein wiederholt zu langsames Krankenhaus wird seltener gewartet',
  },
  leaving: {
    one: 'tritt ein Krankenhaus aus, endet das Training, und die anderen behalten und testen das bis dahin beste Modell',
    tooFew:
      'bleiben nach Austritten weniger als {{minimum}} Krankenhäuser, endet das Training, und die übrigen behalten und testen das bis dahin beste Modell',
    noModel: {
      linear: 'Vor dem Abschluss der linearen Stufe gibt es kein Modell',
      step: 'Vor dem Abschluss des ersten Schritts gibt es kein Modell',
      round: 'Vor dem Abschluss der ersten Runde gibt es kein Modell',
    },
    abandoned: {
      step: 'Fällt ein Krankenhaus in dieser Stufe aus und bleiben mindestens {{minimum}}, werden die Summen nicht wiederholt, und der Kopf wird in Schritten trainiert',
      round:
        'Fällt ein Krankenhaus in dieser Stufe aus und bleiben mindestens {{minimum}}, beginnen die Runden ohne lineare Stufe',
    },
  },
  late: {
    deadlines_one: '{{count}} Frist',
    deadlines_other: '{{count}} Fristen',
    missed: 'Dieses Krankenhaus hat {{deadlines}} verpasst, und die Studie wurde ohne seine Daten fortgesetzt',
    own: {
      missing: 'Um beizutragen, muss es online sein und innerhalb von {{limitMs, ms}} antworten',
      slow: 'Es ist zu langsam, um beizutragen: Es brauchte {{tookMs, ms}}, die Frist beträgt {{limitMs, ms}}. Verwenden Sie mehr Threads, einen schnelleren Computer oder eine schnellere Verbindung, oder informieren Sie die Studienleitung',
      back: 'Es trägt wieder bei',
    },
    other: {
      missing: '{{deadlines}} verpasst',
      slow: 'zu langsam, {{deadlines}} verpasst',
      back: 'wieder dabei, {{deadlines}} verpasst',
    },
  },
  shortage: {
    needs: 'Die Studie kann nicht weitergehen, denn sie braucht {{minimum}} Krankenhäuser und hat {{available}}',
    left_one: '{{names, list}} hat die Studie verlassen',
    left_other: '{{names, list}} haben die Studie verlassen',
    away_one: '{{names, list}} ist offline und kann sich wieder verbinden',
    away_other: '{{names, list}} sind offline und können sich wieder verbinden',
    remedy:
      'Die Studienleitung kann ein weiteres Krankenhaus einladen, wenn die Bedingungen es erlauben, oder die Studie beenden',
    inviteOrEnd: 'Die Studienleitung kann ein weiteres Krankenhaus einladen oder die Studie beenden',
    end: 'Die Bedingungen erlauben kein weiteres Krankenhaus, aber die Studienleitung kann die Studie beenden',
  },
} as const;
