// Suggests default answers for an import: which columns hold the text, the label and the person ID. The suggestions are based on column
// names, types and the number of distinct values in a sample; the user makes the final choice. A column is suggested as the label only if
// its name says so or it holds annotated spans: having few distinct values is no evidence, because a ward or a sex has few too.

import { identifierClasses } from '../identifiers/identifier-class.ts';
import { isLineColumn } from '../readers/column-names.ts';
import type { ColumnUse } from '../../common/schemas/datasets/dataset.ts';
import { canBeRecordId, suggestRecordId } from '../../common/schemas/datasets/id-column.ts';
import type { SourceFacts } from '../../common/schemas/datasets/import-facts.ts';
import type { ImportAnswers } from '../../common/schemas/datasets/import-steps.ts';
import type { Task } from '../../common/schemas/results/run-events.ts';

type Column = SourceFacts['columns'][number];

const names = {
  person:
    /^(person|patient|subject|participant|pat|proband|case|record)[_ .-]?(id|key|nr|no|number|identifier|source_value)$|^(person|patient|subject|mrn)[^.]*$|^pid$/i,
  /** A generic ID column. If its values repeat, it may identify a person. */
  number: /^(id|key|nr|no|number|identifier)$/i,
  date: /date|datum|time|day$|_at$|issued|authored|effective/i,
  /** A date of birth, which gives a person's age rather than the date of the text. */
  birth: /birth|\bborn\b|^dob$|geburt|^geb[._ -]*(dat|am|$)|naissance|nacimiento/i,
  sex: /^(sex|gender|geschl(echt)?|sexe|sexo|genre|g[ée]nero|p[łl]e[ćc]|性别)\.?$/i,
  group:
    /^(race|ethnicity|ward|site|department|clinic|language|age_?group|station|abteilung|service|servicio|unidad|oddzia[łl]|科室)$/i,
  /** Columns such as a person's name or a year, which may have few distinct values but are useless as labels. */
  noAnswer:
    /^((pat|patient|person|doctor|physician|provider|user)[_ .-]*)?(sur|nach|vor|first|last|family|given|full|middle|user)?[_ -]?name$|^(nom|pr[ée]nom|nombre|apellidos?|nazwisko|imi[ęe]|姓名|arzt|physician|doctor|m[ée]decin|m[ée]dico|lekarz|year|jahr|ann[ée]e|a[ñn]o|rok|yob)$|^redcap_|^(repeat inst(rument|ance)|event name)$|_complete$|^complete\?/i,
  firstOfTwo: /^(first|text_?a|text_?1|sentence_?1|question_?1|premise|left)$/i,
  secondOfTwo: /^(second|text_?b|text_?2|sentence_?2|question_?2|hypothesis|right)$/i,
  question: /^(question|prompt|query|chq|frage|pregunta|pytanie|instruction|input)$/i,
  context: /^(context|contexts|passage|abstract|reference|evidence|faq|premise|second|pair|document)$/i,
  answer:
    /^(label|labels|class|category|target|outcome|diagnosis|code|icd.*|entails|decision|final_decision|y)$|(^|[_ .-])labels?([_ .-]|$)|diagn[oó]s|\bicd\b|dignit|klasse$|kategorie$|^(ergebnis|r[ée]sultat|resultado|cat[ée]gor[ií][ae])$/i,
  /** Names that resemble those of labels but describe the patient or the record, such as `diagnosis_date` or `Altersklasse`. */
  administrative:
    /(^|[_ .-])(age|by|date|day|time|year|ward|site|version|doctor|physician|author|encounter|visit|insurance)([_ .-]|$)|^alters|^versicherung|(datum|jahr|arzt)$/i,
  several: /(codes|tags|topics|classes|categories|findings|chapters|befunde)$/i,
  longAnswer: /^(answer|completion|response|output|long_answer|reply|antwort|r[ée]ponse|respuesta|odpowied[źz])$/i,
  text: /^(text|note|note_text|report|letter|content|body|narrative|conclusion|finding|findings|medical_abstract|transcription|abstract)$/i,
} as const;

/** True if the pattern matches the column's whole name, or the last part of a dotted name such as `report.text`. */
const isNamed = (pattern: RegExp, { name }: Column): boolean =>
  pattern.test(name) || pattern.test(/\.([\p{L}_][\p{L}\d_]*)$/u.exec(name)?.[1] ?? name);

/** Suggests the task and the use of each column. A use for which no column fits is left out. */
function suggestFields({ columns, rowsSampled }: SourceFacts): {
  readonly task: Task;
  readonly columns: Readonly<Record<string, ColumnUse>>;
} {
  const filled = columns.filter((column) => column.filled > 0);
  const taken = new Map<string, ColumnUse>();
  const free = (column: Column): boolean => !taken.has(column.name);
  const take = (use: ColumnUse, column: Column | undefined): boolean => {
    if (column === undefined) return false;
    taken.set(column.name, use);
    return true;
  };
  const isCode = ({ identifier, averageCharacters }: Column): boolean =>
    identifier !== null &&
    /-(?:number|code|id)$/.test(identifier.class) &&
    identifier.share > 0.8 &&
    averageCharacters < 40;
  const isLong = (column: Column): boolean =>
    column.type === 'text' && column.averageCharacters >= 20 && !isCode(column);
  const isListed = (column: Column): boolean => column.listed !== undefined;
  const isLabel = (column: Column): boolean =>
    column.distinct >= 2 &&
    column.distinct <= Math.max(20, rowsSampled / 20) &&
    // A column whose values hardly ever repeat is a row ID.
    (column.filled < 5 || column.distinct <= column.filled * 0.7) &&
    column.averageCharacters <= 80 &&
    !column.hasSpans &&
    column.type !== 'date' &&
    !isListed(column) &&
    !isNamed(names.noAnswer, column) &&
    !(column.type === 'number' && isLineColumn(column.name));
  const named = (pattern: RegExp, fits: (column: Column) => boolean): Column | undefined =>
    filled.find((column) => free(column) && isNamed(pattern, column) && fits(column));

  const isKey = (column: Column): boolean => column.averageCharacters <= 64 && !isLabelled(column, rowsSampled);
  take(
    'person',
    // One patient can have several cases or records.
    named(
      names.person,
      (column) =>
        isKey(column) && !isNamed(/^(case|record)/i, column) && isNamed(/(id|key|nr|no|number)$|^mrn$/i, column),
    ) ??
      named(names.person, isKey) ??
      filled.find(
        ({ identifier, averageCharacters }) =>
          (identifier?.class === 'record-number' || identifier?.class === 'national-id') && averageCharacters <= 64,
      ) ??
      named(names.number, (column) => isKey(column) && column.distinct < 0.9 * column.filled),
  );
  const question = named(names.question, isLong);
  const longAnswer = named(names.longAnswer, (column) => isLong(column) && !isLabel(column));
  const isFinding = (column: Column): boolean => isLabel(column) && !names.administrative.test(column.name);
  const label =
    named(names.answer, isFinding) ??
    filled.find((column) => free(column) && column.hasSpans) ??
    named(names.answer, isListed) ??
    named(names.several, (column) => isListed(column) || isFinding(column)) ??
    named(names.longAnswer, isLabel);
  let task: Task = 'classification';
  const [conversation, completion] = ['conversation', 'completion'].map((made) =>
    filled.find(({ name }) => name === made),
  );
  if (conversation !== undefined && completion !== undefined) {
    task = 'chat';
    take('text', conversation);
    take('answer', completion);
  } else if (question !== undefined && longAnswer !== undefined && label === undefined) {
    task = 'generation';
    take('text', question);
    take('answer', longAnswer);
  } else {
    take(
      'text',
      question ??
        named(names.text, isLong) ??
        longest(filled.filter((column) => free(column) && column !== label && isLong(column))),
    );
    take('answer', label);
    if (label !== undefined && isListed(label)) task = 'multi-label';
    if (label?.hasSpans) task = 'spans';
    const [first, second] = [named(names.firstOfTwo, isLong), named(names.secondOfTwo, isLong)];
    if (first !== undefined && second !== undefined) {
      for (const [name, use] of taken) if (use === 'text') taken.delete(name);
      task = 'pair';
      take('text', first);
      take('pair', second);
    }
    const context = named(names.context, isLong);
    if (question !== undefined && take('pair', context)) task = context?.name === 'faq' ? 'pair' : 'context';
  }
  take(
    'date',
    filled.find(
      (column) =>
        free(column) &&
        (column.type === 'date' || names.date.test(column.name)) &&
        !names.birth.test(column.name) &&
        column.averageCharacters <= 40,
    ),
  );
  take('group', named(names.sex, isLabel) ?? named(names.group, isLabel));
  return { task, columns: Object.fromEntries(taken) };
}

/** The default decisions: dates are reduced to their year, ages to "90+", and all other identifiers are redacted. */
const usualDecisions = Object.fromEntries(
  identifierClasses.map((name) => [
    name,
    name === 'date' || name === 'age' ? ('generalise' as const) : ('mask' as const),
  ]),
);

export function suggestAnswers(source: SourceFacts, fileName: string): ImportAnswers {
  const { task, columns } = suggestFields(source);
  const recordId = suggestRecordId(source);
  const stem = fileName.replace(/\.(gz|zst)$/i, '').replace(/\.[A-Za-z0-9]{1,8}$/, '');
  const slug = stem
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);
  return {
    source: { kind: null, encoding: null, delimiter: null, sheet: null, hasHeader: null, onRowError: 'skip' },
    task: {
      task,
      dataset: slug === '' ? 'dataset' : slug,
      title: stem.slice(0, 300) || 'Dataset',
      noun: 'rows',
      description: '',
      licence: '',
    },
    fields: {
      columns: { ...columns },
      ...(recordId !== undefined && canBeRecordId(columns[recordId]) && { recordId }),
    },
    minimise: { mostRows: null, years: null, longestText: null },
    identifiers: {
      sitePatterns: [],
      decisions: usualDecisions,
      findings: {},
      sample: null,
      model: null,
      override: null,
    },
    split: { split: { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1, seed: 1 }, duplicates: 'refuse' },
  };
}

/** True if a column has so few distinct values that it holds labels rather than person IDs. */
function isLabelled(column: Column, rowsSampled: number): boolean {
  return rowsSampled > 40 && column.distinct <= 3;
}

function longest(columns: readonly Column[]): Column | undefined {
  return columns.toSorted((a, b) => b.averageCharacters - a.averageCharacters)[0];
}
