// The German texts of a comparison of methods (reports/comparison).

export const comparison = {
  title: 'Vergleich der Methoden',
  page: { heading: 'SIMULIERTE Ergebnisse', chart: 'Diagramm' },
  methods: {
    local: 'Jedes Krankenhaus allein',
    plain: 'Einfach föderiert, LoRA',
    shielded: 'Methode 1, LoRA',
    'shielded-prefix': 'Methode 1, P-Tuning v2',
    prefix: 'P-Tuning v2, nicht abgeschirmt',
    split: 'Methode 2, LoRA',
    'split-spf': 'Methode 2, LoRA + SPF',
  },
  heads: {
    method: 'Methode',
    model: 'Bewertetes Modell',
    difference: 'Differenz zu „einfach“',
    time: 'Dauer',
    traffic: 'Datenverkehr',
    trusted: 'Vertrauen nötig in',
  },
  measures: {
    auroc: 'AUROC (%)',
    accuracy: 'Genauigkeit (%)',
    macroF1: 'Makro-F1 (%)',
    microF1: 'Mikro-F1 (%)',
    perplexity: 'Perplexität',
  },
  ownModels: 'Eigene Modelle (Mittel)',
  between: '{{value}} ({{low}} bis {{high}})',
  trusted: {
    updates: 'Server (Updates)',
    totals: 'Server (Summen)',
    texts: 'Server (Texte)',
    accelerator: 'Beschleuniger',
  },
  estimate: 'Auf diesem Computer dauert das zwischen {{least}} und {{most}}.',
  spendsEpsilon: 'Jede Methode ist ein eigenes Training und verbraucht ihr eigenes ε.',
  notes: {
    data: 'Daten: {{data}}. Simulierte Krankenhäuser: {{hospitals}}. Trainingszeilen: {{train}}. Testzeilen, für alle Methoden dieselben: {{test}}. Basismodell: {{model}}.',
    skewed:
      'Die Daten der Krankenhäuser unterscheiden sich. Das senkt das Ergebnis des alleinigen Trainings, weil jedes auf den Zeilen aller getestet wird.',
    perplexity: 'Eine niedrigere Perplexität ist besser. Sie zeigt nicht, ob erzeugter Text wahr ist.',
    intervals:
      'In Klammern stehen 95-%-Konfidenzintervalle. Eine Differenz, deren Intervall 0 einschließt, kann Zufall sein. Die Streuung zwischen Seeds ist nicht enthalten.',
    fewRows:
      'Für eine Rangfolge der Methoden gibt es zu wenige Testzeilen, und die 95-%-Konfidenzintervalle in Klammern sind unzuverlässig.',
    discarded:
      'Wo der Validierungsdatensatz für die lineare Stufe sprach, bewertet eine zweite Zeile den Adapter ohne Wortmerkmale.',
    unshielded:
      'Die Zeile ohne Abschirmung zeigt näherungsweise das Ergebnis von Methode 1, hat aber weder deren Schutz noch deren Dauer.',
    privacy:
      'Jedes föderierte Modell hat Differential Privacy mit ε = {{epsilon}}. Allein trainierte Modelle haben diesen Schutz nicht.',
    costs:
      'Die Dauer umfasst alle Beteiligten auf diesem Computer. Der Datenverkehr ist der zwischen den Krankenhäusern und dem Server.',
    trust:
      'Der Server sieht die Modell-Updates jedes Krankenhauses, nur deren Summen oder Hidden States, aus denen sich Texte rekonstruieren lassen. Ein Beschleuniger, etwa die GPU eines Krankenhauses, sieht die Texte, sofern Methode 1 sie nicht abschirmt.',
  },
} as const;
