// What a model's written answers are worth, in the words that the app, the report and the terminal share.

import type { Metrics } from '../results/metrics.ts';
import type { UnsupportedCounts, WrittenScores } from '../results/written.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';

const en = {
  title: 'What it writes',
  help: (rows: string) => `Its answers to ${rows}, beside the wanted ones`,
  columns: { figure: 'Figure', model: 'This model', before: 'Before training', wanted: 'Wanted answers' },
  overlap: (share: string) => `Its answers share ${share} of their words with the wanted ones (ROUGE-1)`,
  before: (value: string) => `${value} before training`,
  alone: (share: string) => `Trained alone: ${share}.`,
  measured: (rows: string) => `Written for ${rows}. Shared words do not make an answer true: read some.`,
  unsupported: (some: string, all: string) => `${some} of ${all} answers have something that their input does not`,
  supported: 'No answer has a number, dose or name that its input does not',
  counts: (numbers: string, doses: string, names: string) => `numbers ${numbers}, doses ${doses}, names ${names}`,
  wanted: (count: string) => `${count} of the wanted answers`,
  json: (valid: string, f1: string) => `${valid} of its answers are valid JSON, with an F1 of ${f1} over all fields.`,
  of: 'of',
  figures: {
    exactMatch: 'Exactly as wanted',
    answers: 'Answers with additions',
    numbers: 'Numbers not in the input',
    doses: 'Doses not in the input',
    names: 'Names not in the input',
    valid: 'Valid JSON',
    f1: 'F1 of all fields',
  },
  field: (name: string) => `F1 of “${name}”`,
};

const de: typeof en = {
  title: 'Was es schreibt',
  help: (rows) => `Seine Antworten (${rows}) neben den gewünschten`,
  columns: { figure: 'Kennzahl', model: 'Dieses Modell', before: 'Vor dem Training', wanted: 'Gewünschte Antworten' },
  overlap: (share) => `Seine Antworten teilen ${share} ihrer Wörter mit den gewünschten (ROUGE-1)`,
  before: (value) => `${value} vor dem Training`,
  alone: (share) => `Allein trainiert: ${share}.`,
  measured: (rows) => `Geschrieben für ${rows}. Gleiche Wörter machen eine Antwort nicht wahr: Lesen Sie einige.`,
  unsupported: (some, all) => `${some} von ${all} Antworten enthalten etwas, das nicht in ihrer Eingabe steht`,
  supported: 'Keine Antwort enthält eine Zahl, eine Dosis oder einen Namen, die nicht in ihrer Eingabe stehen',
  counts: (numbers, doses, names) => `Zahlen ${numbers}, Dosen ${doses}, Namen ${names}`,
  wanted: (count) => `${count} der gewünschten Antworten`,
  json: (valid, f1) => `${valid} seiner Antworten sind gültiges JSON, mit einem F1 von ${f1} über alle Felder.`,
  of: 'von',
  figures: {
    exactMatch: 'Genau wie gewünscht',
    answers: 'Antworten mit Zusätzen',
    numbers: 'Zahlen, die nicht in der Eingabe stehen',
    doses: 'Dosen, die nicht in der Eingabe stehen',
    names: 'Namen, die nicht in der Eingabe stehen',
    valid: 'Gültiges JSON',
    f1: 'F1 aller Felder',
  },
  field: (name) => `F1 von „${name}“`,
};

export const writtenWords: Readonly<Record<ResultLanguage, typeof en>> = { en, de };

/** The headline first; none where no answers were written. @param alone ROUGE-1 of a model that was trained alone. */
export function writtenLines(metrics: Metrics, alone: number | null, language: ResultLanguage): readonly string[] {
  const { answers, rouge1, untrained, unsupported, unsupportedInWanted, json } = metrics;
  if (answers === undefined || rouge1 === undefined) return [];
  const { count, percent, testRows } = resultNumbers(language);
  const words = writtenWords[language];
  const before = untrained === undefined ? '' : `, ${words.before(percent(untrained.rouge1))}`;
  const lines = [
    `${words.overlap(percent(rouge1))}${before}.`,
    `${alone === null ? '' : `${words.alone(percent(alone))} `}${words.measured(testRows(answers))}`,
  ];
  if (unsupported !== undefined) {
    const { numbers, doses, names } = unsupported;
    const beside = [
      ...(untrained?.unsupported ? [words.before(count(untrained.unsupported.answers))] : []),
      ...(unsupportedInWanted ? [words.wanted(count(unsupportedInWanted.answers))] : []),
    ];
    const kinds = words.counts(count(numbers), count(doses), count(names));
    const found = `${words.unsupported(count(unsupported.answers), count(answers))}: ${kinds}`;
    lines.push(unsupported.answers === 0 ? `${words.supported}.` : `${found} (${beside.join('; ')}).`);
  }
  return json === undefined ? lines : [...lines, words.json(percent(json.valid), percent(json.f1))];
}

/** What stands in large type; null where no answers were written. */
export function writtenFigures(metrics: Metrics, language: ResultLanguage) {
  const { answers, rouge1, untrained, unsupported, unsupportedInWanted } = metrics;
  if (answers === undefined || rouge1 === undefined) return null;
  const { count, percent, testRows } = resultNumbers(language);
  const words = writtenWords[language];
  const detail = [...(untrained ? [words.before(percent(untrained.rouge1))] : []), testRows(answers)].join(' · ');
  const overlap = { id: 'rouge1', label: 'ROUGE-1', figure: percent(rouge1), detail };
  if (unsupported === undefined || unsupportedInWanted === undefined) return [overlap];
  const added = {
    id: 'unsupported',
    label: words.figures.answers,
    figure: count(unsupported.answers),
    unit: `${words.of} ${count(answers)}`,
    detail: words.wanted(count(unsupportedInWanted.answers)),
  };
  return [overlap, added];
}

export type WrittenRow = Readonly<Record<keyof (typeof en)['columns'], string>>;

/** The rows of a table; a cell is empty where nothing was measured. */
export function writtenRows(metrics: Metrics, language: ResultLanguage): readonly WrittenRow[] {
  const { count, percent } = resultNumbers(language);
  const { figures, field: ofField } = writtenWords[language];
  const { untrained, unsupportedInWanted: wanted, json } = metrics;
  const share = (
    figure: string,
    of: (scores: Pick<Metrics, keyof WrittenScores>) => number | undefined,
  ): WrittenRow => {
    const [model = '', before = ''] = [of(metrics), of(untrained ?? {})].map((value) =>
      value === undefined ? '' : percent(value),
    );
    return { figure, model, before, wanted: '' };
  };
  const counted = (name: keyof UnsupportedCounts): WrittenRow => {
    const cell = (counts: UnsupportedCounts | undefined): string => (counts === undefined ? '' : count(counts[name]));
    const model = cell(metrics.unsupported);
    return { figure: figures[name], model, before: cell(untrained?.unsupported), wanted: cell(wanted) };
  };
  return [
    share('ROUGE-1', ({ rouge1 }) => rouge1),
    share('ROUGE-2', ({ rouge2 }) => rouge2),
    share('ROUGE-L', ({ rougeL }) => rougeL),
    share(figures.exactMatch, ({ exactMatch }) => exactMatch),
    ...(['answers', 'numbers', 'doses', 'names'] as const).map(counted),
    share(figures.valid, (scores) => scores.json?.valid),
    share(figures.f1, (scores) => scores.json?.f1),
    ...(json?.fields ?? []).map(({ field }) =>
      share(ofField(field), (scores) => scores.json?.fields.find((one) => one.field === field)?.f1),
    ),
  ].filter(({ model }) => model !== '');
}
