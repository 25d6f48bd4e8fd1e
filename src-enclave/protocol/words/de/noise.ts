// German text on the accuracy cost of differential privacy and the number of people that it needs.

export const noise = {
  cost: 'Bei {{people}} Patienten sind etwa {{points}} Prozentpunkte weniger Genauigkeit zu erwarten als ohne Differential Privacy, gemessen an ähnlichen öffentlichen Daten.',
  costBySize:
    'Bei insgesamt {{few}} Patienten sind etwa {{points}} Prozentpunkte weniger Genauigkeit zu erwarten als ohne Differential Privacy, bei {{many}} etwa {{fewer}}, gemessen an ähnlichen öffentlichen Daten.',
  notMeasured:
    'Wie viel Genauigkeit Differential Privacy kostet, ist für diese Aufgabe und diesen Adapter nicht gemessen.',
  needs:
    'Bei ε {{epsilon, epsilon}} braucht das Training insgesamt etwa {{fewest}} Patienten. Mit weniger lernt das Modell voraussichtlich wenig oder nichts.',
  needsPositives:
    'Bei ε {{epsilon, epsilon}} braucht das Training insgesamt etwa {{fewest}} Patienten und etwa {{positives}} je Label. Über ein selteneres Label lernt das Modell möglicherweise wenig oder nichts.',
  described:
    'Das Training geht von den Beschreibungen dieser Labels aus, was bei seltenen Befunden hilft und kein Privacy-Budget verbraucht: {{labels}}.',
  undescribed:
    'Das Training geht nicht von Beschreibungen der Labels aus. Die Studienleitung kann sie angeben (--meanings), was bei seltenen Befunden hilft.',
  tooFew:
    '{{people}} Patienten sind zu wenige für ε {{epsilon, epsilon}}: Das Modell lernt voraussichtlich wenig oder nichts. Das Training braucht etwa {{fewest}} Patienten oder ein größeres ε.',
};
