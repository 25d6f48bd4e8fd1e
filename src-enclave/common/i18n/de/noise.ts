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
    'Ohne Beschreibungen der Labels war die AUROC in Benchmarks bei ε 3 um {{min}} bis {{max}} Punkte niedriger, am stärksten bei seltenen Befunden. Die Labels zu beschreiben ist besser und verbraucht kein Privacy-Budget.',
  rounds:
    'Beim Training in Runden war die AUROC in Benchmarks bei ε 3 mit vier Krankenhäusern um bis zu {{max}} Punkte niedriger. Synchrones Training mit sicherer Aggregation braucht weniger Rauschen.',
  adapter:
    'Mit einem Adapter (LoRA) war die Genauigkeit in einem Benchmark bei ε 8 um {{points}} Punkte niedriger. Bei einem Encoder wie dem eingebauten Modell ist es besser und schneller, nur den Klassifikationskopf zu trainieren.',
  withFlag: '{{advice}} Die Option heißt {{flag}}.',
  tooFew:
    '{{people}} Patienten sind zu wenige für ε {{epsilon, epsilon}}: Das Modell lernt voraussichtlich wenig oder nichts. Das Training braucht etwa {{fewest}} Patienten oder ein größeres ε.',
};
