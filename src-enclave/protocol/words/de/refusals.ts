// German reasons for which the coordinator rejects a hospital's contribution.

export const refusals = {
  late: 'Das kam zu spät: Runde {{round}} ging ohne diesen Beitrag weiter.',
  duplicate: 'Ein anderer Beitrag zu Runde {{round}} ist schon gezählt.',
  'wrong-round': 'Danach war in Runde {{round}} nicht gefragt.',
  'wrong-plan': 'Das beruht auf anderen Bedingungen als den vereinbarten.',
  malformed:
    'Das ist nicht lesbar oder passt nicht zu den Bedingungen. Nehmen Sie auf beiden Seiten dieselbe Version von Cloister.',
  'not-finite': 'Darin sind Werte, die keine Zahlen sind.',
  'unknown-participant': 'So heißt niemand, der teilnimmt.',
  left: 'Dieses Krankenhaus hat die Studie verlassen.',
};
