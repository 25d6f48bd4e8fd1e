// The German translation of ../en/units.ts.

export const units = {
  meaning: 'Die AUROC innerhalb der Krankenhäuser vergleicht nur Zeilen desselben Krankenhauses.',
  pooledHigher:
    'Die gepoolte AUROC beträgt {{pooled}}, innerhalb der Krankenhäuser aber nur {{within}}. Die gepoolten Kennzahlen spiegeln teils Unterschiede zwischen den Krankenhäusern wider und überschätzen, was ein einzelnes erwarten kann.',
  pooledLower:
    'Die gepoolte AUROC beträgt {{pooled}}, innerhalb der Krankenhäuser aber {{within}}. Derselbe Score bedeutet je nach Krankenhaus ein anderes Risiko; jedes sollte daher seinen Schwellenwert prüfen.',
  lead: '{{name}}: Das Modell der Studie {{verdict}} (Differenz der AUROC innerhalb der Krankenhäuser {{difference}}, 95-%-KI {{between}}).',
  verdicts: {
    better: 'ist besser',
    worse: 'ist schlechter',
    same: 'zeigt keinen klaren Gewinn',
    trivial: 'übertrifft nur ein Modell, das nicht besser als der Zufall ist',
  },
  leftOut:
    'Diese Ergebnisse lassen {{rows}} Testzeilen aus, deren Patient oder Text auch im Trainingsdatensatz ihres Krankenhauses vorkommt.',
  leftOutBetween:
    'Diese Ergebnisse lassen {{min}} bis {{max}} Testzeilen aus, deren Patient oder Text auch im Trainingsdatensatz ihres Krankenhauses vorkommt.',
  withheld: {
    auroc:
      'Die gepoolte AUROC wird nicht angegeben, weil die Gruppierung der Scores sie bei so kleinen Testdatensätzen verzerrt.',
    calibration:
      'Kalibrierungsklassen und Kurven werden nicht angegeben, weil die gruppierten Scores zu stark von den echten abweichen.',
  },
  patients_one: 'Die {{rows}} Zeilen gehören zu {{count}} Person; die Intervalle berücksichtigen das.',
  patients_other: 'Die {{rows}} Zeilen gehören zu {{count}} Personen; die Intervalle berücksichtigen das.',
  subgroups: 'Ergebnisse nach Subgruppe',
  subgroupsHelp:
    'In Klammern: 95-%-KI. Subgruppen werden beim Schwellenwert aus dem Training ausgewertet; kleine werden nicht gezeigt.',
  inSubgroup: 'Modell der Studie, Subgruppe {{group}}',
  subgroupRest:
    'In den Ergebnissen nach Subgruppe fehlen {{rest}} der {{rows}} Zeilen. Sie gehören zu keiner genannten Subgruppe oder fallen in ihrem Krankenhaus unter die Regel für kleine Fallzahlen.',
  subgroup: 'Subgruppe',
  positives: 'Positive',
} as const;
