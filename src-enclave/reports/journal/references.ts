// The works that a report's generated text can cite, by first author and year.

const works = [
  ['Abadi', 2016, 'M, Chu A, Goodfellow I, et al. Deep learning with differential privacy. Proc ACM CCS 2016:308–318.'],
  [
    'Bonawitz',
    2017,
    'K, Ivanov V, Kreuter B, et al. Practical secure aggregation for privacy-preserving machine learning. Proc ACM CCS 2017:1175–1191.',
  ],
  [
    'Collins',
    2024,
    'GS, Moons KGM, Dhiman P, et al. TRIPOD+AI statement: updated guidance for reporting clinical prediction models that use regression or machine learning methods. BMJ 2024;385:e078378.',
  ],
  [
    'DeLong',
    1988,
    'ER, DeLong DM, Clarke-Pearson DL. Comparing the areas under two or more correlated receiver operating characteristic curves: a nonparametric approach. Biometrics 1988;44:837–845.',
  ],
  [
    'Gallifant',
    2025,
    'J, Afshar M, Ameen S, et al. The TRIPOD-LLM reporting guideline for studies using large language models. Nat Med 2025;31:60–69.',
  ],
  [
    'Hanley',
    1982,
    'JA, McNeil BJ. The meaning and use of the area under a receiver operating characteristic (ROC) curve. Radiology 1982;143:29–36.',
  ],
  ['Hu', 2022, 'EJ, Shen Y, Wallis P, et al. LoRA: low-rank adaptation of large language models. Proc ICLR 2022.'],
  [
    'Korn',
    1998,
    'EL, Graubard BI. Confidence intervals for proportions with small expected number of positive counts estimated from survey data. Surv Methodol 1998;24:193–201.',
  ],
  [
    'McMahan',
    2017,
    'B, Moore E, Ramage D, et al. Communication-efficient learning of deep networks from decentralized data. Proc AISTATS 2017:1273–1282.',
  ],
  [
    'Newcombe',
    2006,
    'RG. Confidence intervals for an effect size measure based on the Mann-Whitney statistic. Part 2: asymptotic methods and evaluation. Stat Med 2006;25:559–573.',
  ],
  ['Obuchowski', 1997, 'NA. Nonparametric analysis of clustered ROC curve data. Biometrics 1997;53:567–578.'],
  [
    'Platt',
    1999,
    'JC. Probabilistic outputs for support vector machines and comparisons to regularized likelihood methods. Advances in Large Margin Classifiers 1999:61–74.',
  ],
  [
    'van Klaveren',
    2014,
    'D, Steyerberg EW, Perel P, Vergouwe Y. Assessing discriminative ability of risk models in clustered data. BMC Med Res Methodol 2014;14:5.',
  ],
  [
    'Wilson',
    1927,
    'EB. Probable inference, the law of succession, and statistical inference. J Am Stat Assoc 1927;22:209–212.',
  ],
  [
    'Zou',
    2008,
    'GY, Donner A. Construction of confidence limits about effect measures: a general approach. Stat Med 2008;27:1693–1702.',
  ],
] as const;

/** Returns the reference list for some paragraphs. A work is left out if the authors have removed its citation. */
export function referencesIn(paragraphs: readonly string[]): string[] {
  return works
    .filter(([author, year]) => paragraphs.some((said) => new RegExp(`${author} .{0,15}${year}`, 'u').test(said)))
    .map(([author, , rest]) => `${author} ${rest}`);
}
