// German descriptions of the methods that combine the hospitals' updates.

export const aggregation = {
  steps:
    'ein Optimierer in der Enklave des Servers nimmt das Mittel aller Gradienten (FedSGD); jedes Krankenhaus bekommt die neuen Werte',
  rules: {
    mean: 'gewichtetes Mittel der Adapter (FedAvg)',
    'lora-product': 'gewichtetes Mittel dessen, was die Adapter bewirken, auf ihren Rang zurückgebracht',
    median: 'Median jedes Wertes',
    'trimmed-mean': 'Mittel jedes Wertes ohne die {{hostile}} größten und kleinsten',
    krum: 'der Adapter, der den anderen am ähnlichsten ist (Krum)',
    'multi-krum': 'gewichtetes Mittel der Adapter, die den anderen am ähnlichsten sind (Multi-Krum)',
    bulyan: 'die Werte nächst dem Median, aus Adaptern, die einander ähneln (Bulyan)',
  },
  server: {
    fedavgm: 'davon ausgehend macht ein Optimierer am Server seinen Schritt (FedAvgM)',
    fedadagrad: 'davon ausgehend macht ein Optimierer am Server seinen Schritt (FedAdagrad)',
    fedyogi: 'davon ausgehend macht ein Optimierer am Server seinen Schritt (FedYogi)',
    fedadam: 'davon ausgehend macht ein Optimierer am Server seinen Schritt (FedAdam)',
  },
  clip: 'was ihn mehr als {{times}}-mal so weit bewegt wie üblich, wird gekürzt oder zählt nicht, und die Studienleitung erfährt, von wem es kam',
  ownClip: 'ein Krankenhaus, das ihn mehr als {{times}}-mal so weit bewegt hat wie üblich, kürzt seinen Teil selbst',
  secure:
    'der Server erfährt die Summe dessen, was die Krankenhäuser haben, und keinen Teil davon (sichere Aggregation)',
  clipSteps:
    'Gradienten, die weit größer sind als die der anderen, zählen weniger oder nicht, und die Studienleitung erfährt, von wem sie kamen',
  mostRows: 'ein Krankenhaus zählt für höchstens {{rows}} Zeilen',
  proximal: 'Krankenhäuser bleiben beim Training nahe am gemeinsamen Adapter (FedProx)',
  factors: {
    b: 'Krankenhäuser trainieren einen der beiden Faktoren von LoRA (FFA-LoRA)',
    'in-turn': 'Krankenhäuser trainieren die beiden Faktoren von LoRA abwechselnd (RoLoRA)',
  },
  adjusted: 'Verluste werden daran angepasst, wie häufig jedes Label im Krankenhaus und bei allen ist',
};
