// The German texts about a further study whose hospitals differ from the earlier one's.

export const continuation = {
  made_one: 'Die neue Studie beginnt mit dem letzten Modell und trainiert die verbleibende Runde ohne {{names, list}}.',
  made_other:
    'Die neue Studie beginnt mit dem letzten Modell und trainiert die verbleibenden {{count}} Runden ohne {{names, list}}.',
  noExactSums:
    'Sie hat keine lineare Stufe und keine gemeinsamen Ergebnisse, weil deren Differenz zu den früheren Summen den Anteil eines Krankenhauses verraten könnte. Jedes Krankenhaus testet das Modell weiterhin für sich.',
  adapterOnly:
    'Sie übernimmt den Adapter und seinen Kopf, aber keine Wortmerkmale, keine Stichwörter und keinen Schwellenwert der linearen Stufe. Vergleichen Sie beide Modelle, bevor Sie eines wählen.',
  noValidators:
    'Die validierenden Krankenhäuser nehmen nicht teil. Eine eigene Studie kann das endgültige Modell validieren.',
  epsilon:
    'Sie verbraucht erneut ε = {{own}}. Für einen Patienten, der in all diesen Studien enthalten ist, verbrauchen sie zusammen höchstens ε = {{total}} (δ = {{delta}}). Ein Krankenhaus lehnt ab, wenn sein Privacy-Budget dafür nicht reicht.',
  epsilonPartly: 'Sie verbraucht erneut ε = {{own}}. Früheres Training ohne Differential Privacy deckt das nicht ab.',
  membersStop:
    'Jedes Krankenhaus genehmigt die neuen Bedingungen. Hat es die Mitglieder bestätigt, hält es einmal an, um die Studie ohne {{names, list}} zu bestätigen.',
  omitted:
    'Die Krankenhäuser sind andere als in der früheren Studie, daher verzichtet diese Studie auf {{parts, list}}. Die Differenz exakter Summen über dieselben Patienten könnte den Anteil eines Krankenhauses verraten.',
  linearStage: 'die lineare Stufe',
  results: 'die gemeinsamen Ergebnisse',
  countsAtRisk:
    'Die Krankenhäuser sind andere als in der früheren Studie. Jedes hält daher die Zahlen zurück, die sich von früheren über dieselben Patienten abziehen ließen.',
};
