// The German counterpart of ../en/schedule.ts.

export const schedule = {
  maxima:
    'Ihr Computer stoppt die Studie, wenn der Server in falscher Reihenfolge fragt oder mehr verlangt als: {{maxima}}',
  linearSums: '{{linearSums}} Summen in der linearen Stufe',
  headGradients: '{{steps}} Gradienten des Klassifikationskopfs',
  gradients: '{{gradients}} Gradienten, einen je Schritt',
  gradientsByRows:
    '{{gradients}} Gradienten, einen je Schritt, oder {{gradientsPerThousandRows}} je 1.000 Trainingszeilen der Studie, falls das mehr ist',
  adapters: 'einen Adapter je Runde',
  validationSums: '{{validationSums}} Summen über Ihren Validierungsdatensatz nach jeder Runde',
  validationMetrics: 'die Validierungsmetriken eines Modells je Runde',
  testResults: 'die Testergebnisse eines Modells',
  assumedRows: 'Erhält Ihr Computer die Zeilenzahl eines anderen Krankenhauses nicht, nimmt er {{rows}} Zeilen an',
  repeats:
    'Ein Schritt oder eine Stufe darf {{repeats}}-mal wiederholt werden, wenn sich die Krankenhäuser oder ihre Zeilen ändern, und ein neu gestarteter Server darf {{rollbacks}}-mal zurückgehen. Eine identische Anfrage erhält dieselben Werte, bis zu {{duplicates}}-mal je Verbindung',
  rest: 'Auf alles andere, was Sie senden, hat der Server keinen Einfluss',
  constant: 'der Server hat keinen Einfluss darauf, was Sie senden, und erfährt durch erneutes Fragen nichts Neues',
  secretRows: 'Ihr Computer wählt die Zeilen jedes Schritts mit einem Geheimnis aus, das ihn nie verlässt',
  minRows:
    'jeder Schritt nutzt insgesamt mindestens {{rows}} Zeilen, davon mindestens {{others}} außerhalb jedes einzelnen Krankenhauses (weniger, wenn die beitragenden Krankenhäuser weniger als {{all}} Zeilen haben oder weniger als {{rest}} außerhalb des größten); geplante Epochen: {{passes}}',
  meanRows:
    'jeder Schritt nutzt insgesamt etwa {{rows}} Zeilen, davon unter Umständen nur 2 außerhalb des größten Krankenhauses; geplante Epochen: {{passes}}',
} as const;
