// Renders a one-page summary for colleagues and the ethics board: what was trained on whose data, how good it is, what left the hospital,
// any withdrawals, and what is not proven. It includes the facts of a model card (Mitchell et al. 2019, arXiv 1810.03993).

import { accuracyOf, findingOf } from '../../common/schemas/results/run-finding.ts';
import { rareFinding } from '../../common/schemas/results/case-figures.ts';
import { findingLines } from '../../common/i18n/finding-messages.ts';
import { labelConfusionsOf, sayCalibration, sayLabelConfusion } from '../../common/i18n/mistake-messages.ts';
import { formatIn } from '../../common/i18n/number-format.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { adapterName } from '../adapter-name.ts';
import { group, paragraphs, section, table } from '../render/blocks.ts';
import type { Block, Blocks, Definition } from '../render/blocks.ts';
import { renderPage } from '../render/page.ts';
import { figuresTable } from '../run/cases.ts';
import { reportMessages } from '../report-messages.ts';
import { labelTable, type LabelTable } from '../../common/i18n/label-messages.ts';
import type { PageFacts } from './page-facts.ts';
import { dataLines, learnedLines, limitations, pageMessages, withdrawals, type PageMessages } from './page-messages.ts';
import { subgroupTable } from '../../common/i18n/unit-messages.ts';

/** The maximum number of kinds of misclassification to list. */
const maxConfusions = 3;

const card = (heading: string, blocks: Blocks): Block => section({ heading, blocks });

const points = (items: readonly string[]): Blocks =>
  items.length === 1 ? paragraphs(items) : [{ kind: 'list', items }];

const explainedTable = ({ title, heads, rows, help }: LabelTable): Blocks => [
  table(title, heads, rows),
  ...paragraphs(help === null ? [] : [help]),
];

function pooledSection({ pooled }: PageFacts): Block | null {
  if (!pooled?.table) return null;
  const { title, headline, doubt, warning, table: counts, notes } = pooled;
  return card(title, [
    { kind: 'lead', text: `${headline} ${doubt?.text ?? ''}` },
    ...paragraphs(warning ? [warning] : []),
    ...explainedTable({ title, heads: counts.head, rows: counts.rows, help: notes.join(' ') }),
  ]);
}

function performanceSection(facts: PageFacts, words: PageMessages): Block {
  const { language, metrics, localOnly, worseOff, privacy } = facts;
  const isStudy = facts.kind === 'study';
  const finding = findingOf({ [isStudy ? 'test' : 'federated']: metrics, localOnly, hiding: privacy });
  const [sentence = words.noResult, ...details] = findingLines(finding, language, isStudy ? 'own' : 'each');
  const groups = metrics && subgroupTable(metrics, language);
  const byLabel = labelTable(metrics, language);
  return card(words.heads[isStudy ? 'local' : 'good'], [
    { kind: facts.pooled ? 'paragraph' : 'lead', text: sentence },
    ...paragraphs(details),
    facts.pooled || metrics === null || rareFinding(metrics) === null ? null : figuresTable(metrics, language),
    ...(byLabel === null ? [] : explainedTable(byLabel)),
    ...paragraphs(worseOff.length === 0 ? [] : [words.worseOff({ hospitals: worseOff, count: worseOff.length })]),
    ...(groups === null ? paragraphs([words.noGroups]) : explainedTable(groups)),
  ]);
}

function mistakes({ kind, language, confusion, metrics }: PageFacts, words: PageMessages): Block | null {
  if (confusion === null || accuracyOf(metrics) === null) return null;
  const mixes = labelConfusionsOf(confusion).slice(0, maxConfusions);
  const calibration = metrics === null ? null : sayCalibration(metrics, language);
  return card(words.heads[kind === 'study' ? 'localWrong' : 'wrong'], [
    ...points(mixes.length === 0 ? [words.noMistakes] : mixes.map((mix) => sayLabelConfusion(mix, language))),
    ...paragraphs(calibration === null ? [] : [calibration]),
  ]);
}

function whatLeft({ left, language }: PageFacts, { heads, left: say }: PageMessages): Block {
  if (left === null) return card(heads.left, paragraphs([say.nothing]));
  const [where, what] = [left.isFlower ? say.flower : say.server, left.sendsTexts ? say.states : say.noRows];
  const disclosures = left.disclosures.map((said) => renderMessage(said, language));
  const asSentences = disclosures.map((said) => `${said.charAt(0).toUpperCase()}${said.slice(1)}.`);
  return card(heads.left, [...paragraphs([say.sent({ bytes: left.bytes, where, what })]), ...points(asSentences)]);
}

function modelCard(facts: PageFacts, words: PageMessages): Block {
  const [{ terms }, { language, trainedNumbers: count }] = [words, facts];
  const adapter = [adapterName(facts.adapter, language), count !== null && words.parameters({ count })];
  const code = (hash: string | null) => (hash === null ? null : ({ kind: 'code', text: hash } as const));
  const rows: readonly Definition[] = [
    [terms.use, specOf(facts.task).words[language].use],
    [terms.notFor, words.notFor],
    [terms.model, [facts.model.name, ' ', code(facts.model.sha256) ?? '']],
    [terms.adapter, words.adapter({ adapter })],
    [terms.data, code(facts.data.sha256)],
    [terms.length, facts.maxTokens === null ? null : words.length({ tokens: facts.maxTokens })],
    [terms.repeat, reportMessages[language].title.seed({ seed: String(facts.seed) })],
    [terms.version, `Cloister ${facts.version}`],
  ];
  return card(words.heads.card, [{ kind: 'definitions', rows }]);
}

/** Renders a self-contained page without scripts, in the language given in the facts. */
export function renderColleaguesPage(facts: PageFacts): string {
  const words = pageMessages[facts.language];
  const day = formatIn(facts.language).longDateOf;
  const state = facts.finishedAtMs === null ? words.unfinished : words.finished({ day: day(facts.finishedAtMs) });
  const { heads } = words;
  const stages = facts.stages.length === 0 ? [] : [facts.stages.join(' ')];
  const made = words.made({ state, day: day(facts.madeAtMs), version: facts.version });
  const simulated = facts.kind === 'study' ? words.simulatedStudy : words.simulation;
  const leftAndTakenOut = [whatLeft(facts, words), card(heads.takenOut, points(withdrawals(facts)))];
  return renderPage({
    title: `${facts.isSimulated ? 'SIMULATED – ' : ''}${facts.title} – Cloister`,
    language: facts.language,
    theme: 'summary',
    blocks: [
      { kind: 'title', kicker: words.kicker, text: facts.title, facts: made },
      facts.isSimulated ? { kind: 'notice', text: simulated } : null,
      pooledSection(facts),
      performanceSection(facts, words),
      group('row', [
        card(heads.learned, paragraphs([...learnedLines(facts), ...stages])),
        card(heads.data, paragraphs(dataLines(facts))),
      ]),
      mistakes(facts, words),
      ...(facts.left === null ? [group('row', leftAndTakenOut)] : leftAndTakenOut),
      card(heads.notProved, points(limitations(facts))),
      modelCard(facts, words),
    ],
  });
}
