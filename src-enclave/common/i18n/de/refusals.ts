// German reasons for which the coordinator rejects a hospital's contribution.

export const refusals = {
  late: 'Das Update kam zu spät, daher wurde Runde {{round}} ohne dieses Update fortgesetzt.',
  duplicate: 'Für Runde {{round}} wurde bereits ein anderes Update dieses Krankenhauses gezählt.',
  'wrong-round': 'Der Server hat dieses Update in Runde {{round}} nicht angefordert.',
  'wrong-plan': 'Die Nachricht beruht auf anderen Bedingungen als den vereinbarten.',
  malformed:
    'Die Nachricht ist nicht lesbar oder passt nicht zu den Bedingungen. Verwenden Sie im Krankenhaus und auf dem Server dieselbe Version von Cloister.',
  'not-finite': 'Das Update enthält ungültige Zahlen (NaN oder unendlich).',
  'unknown-participant': 'Die Studie hat keinen Teilnehmer mit diesem Namen.',
  left: 'Dieses Krankenhaus hat die Studie verlassen.',
};
