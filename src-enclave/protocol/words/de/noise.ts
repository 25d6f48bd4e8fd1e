// German text on the accuracy cost of differential privacy and the number of people that it needs.

export const noise = {
  cost: 'Bei {{people}} Personen sind etwa {{points}} Prozentpunkte weniger Genauigkeit zu erwarten als ohne Rauschen, wie bei öffentlichen Daten dieser Art.',
  costBySize:
    'Bei insgesamt {{few}} Personen sind etwa {{points}} Prozentpunkte weniger Genauigkeit zu erwarten als ohne Rauschen, bei {{many}} etwa {{fewer}}, wie bei öffentlichen Daten dieser Art.',
  notMeasured: 'Was solches Rauschen kostet, ist für diese Aufgabe und diesen Adapter nicht gemessen.',
  needs:
    'Bei ε {{epsilon, epsilon}} braucht es insgesamt etwa {{fewest}} Personen. Mit weniger lernt es wohl wenig oder nichts.',
  needsPositives:
    'Bei ε {{epsilon, epsilon}} braucht das Training insgesamt etwa {{fewest}} Personen und etwa {{positives}} Personen je Label. Über ein selteneres Label lernt das Modell möglicherweise wenig oder nichts.',
  described:
    'Das Training geht von den Beschreibungen dieser Labels aus, was bei seltenen Befunden hilft und kein Privacy-Budget verbraucht: {{labels}}.',
  undescribed:
    'Das Training geht nicht von Beschreibungen der Labels aus. Die Studienleitung kann sie angeben (--meanings), was bei seltenen Befunden hilft.',
  tooFew:
    '{{people}} Personen sind zu wenige für ε {{epsilon, epsilon}}: Es lernt wohl wenig oder nichts. Es braucht etwa {{fewest}} oder ein größeres ε.',
};
