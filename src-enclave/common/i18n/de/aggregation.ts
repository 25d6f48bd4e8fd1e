// German descriptions of the methods that combine the hospitals' updates.

export const aggregation = {
  steps:
    'ein Optimierer auf dem Server mittelt alle Gradienten (FedSGD); jedes Krankenhaus erhält die aktualisierten Gewichte',
  rules: {
    mean: 'gewichtetes Mittel der Adapter (FedAvg)',
    'lora-product': 'gewichtetes Mittel der Gewichtsänderungen der Adapter, auf den ursprünglichen Rang reduziert',
    median: 'koordinatenweiser Median der Adapter',
    'trimmed-mean':
      'koordinatenweises Mittel der Adapter ohne die {{hostile}} größten und kleinsten Werte (getrimmtes Mittel)',
    krum: 'der Adapter, der den anderen am ähnlichsten ist (Krum)',
    'multi-krum': 'gewichtetes Mittel der Adapter, die den anderen am ähnlichsten sind (Multi-Krum)',
    bulyan: 'Mittel der Werte, die dem Median am nächsten liegen, aus den ähnlichsten Adaptern (Bulyan)',
  },
  server: {
    fedavgm: 'ein Optimierer am Server wendet das Ergebnis an (FedAvgM)',
    fedadagrad: 'ein Optimierer am Server wendet das Ergebnis an (FedAdagrad)',
    fedyogi: 'ein Optimierer am Server wendet das Ergebnis an (FedYogi)',
    fedadam: 'ein Optimierer am Server wendet das Ergebnis an (FedAdam)',
  },
  clip: 'ein Update, das mehr als {{times}}-mal so groß ist wie üblich, wird gekürzt oder ignoriert, und die Studienleitung erfährt, von wem es kam',
  ownClip: 'jedes Krankenhaus kürzt sein Update selbst, wenn es mehr als {{times}}-mal so groß ist wie üblich',
  secure: 'der Server sieht nur die Summe der Updates der Krankenhäuser (sichere Aggregation)',
  clipSteps:
    'Gradienten, die weit größer sind als die anderen, werden gekürzt oder ignoriert, und die Studienleitung erfährt, von wem sie kamen',
  mostRows: 'das Gewicht eines Krankenhauses im Mittel ist auf {{rows}} Zeilen begrenzt',
  proximal: 'ein Strafterm hält den Adapter jedes Krankenhauses beim Training nahe am gemeinsamen Adapter (FedProx)',
  factors: {
    b: 'Krankenhäuser trainieren einen der beiden Faktoren von LoRA (FFA-LoRA)',
    'in-turn': 'Krankenhäuser trainieren die beiden Faktoren von LoRA abwechselnd (RoLoRA)',
  },
  adjusted: 'Verluste werden daran angepasst, wie häufig jedes Label im Krankenhaus und insgesamt ist',
};
