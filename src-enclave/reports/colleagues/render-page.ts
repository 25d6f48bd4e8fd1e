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
import { html, type Html } from '../render/html-escape.ts';
import { renderPage } from '../render/page.ts';
import { figuresTable, byLabelTable } from '../run/cases.ts';
import { reportMessages } from '../report-messages.ts';
import { dataTable, definitions, namedNumbers, type Cell, type Definition } from '../tables.ts';
import { labelTable } from '../../common/i18n/label-messages.ts';
import type { PageFacts } from './page-facts.ts';
import { dataLines, learnedLines, limitations, pageMessages, withdrawals, type PageMessages } from './page-messages.ts';
import { subgroupTable } from '../../common/i18n/unit-messages.ts';

/** The maximum number of kinds of misclassification to list. */
const maxConfusions = 3;

/** Compact styles, so that the page fits on one A4 sheet. */
const pageCss = `
.sheet { max-width: 860px; gap: 12px; }
.sheet section h2 { margin-bottom: 4px; }
.sheet section p + p, .sheet section ul + p { margin-top: 4px; }
.sheet .points { list-style: disc; padding-left: 18px; }
.sheet table.data :is(th, td) { height: auto; padding-block: 2px; }
.sheet .lead { font-size: 1.125rem; font-weight: 580; line-height: 1.4; }
.sheet .pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 12px; }
.sheet .columns dl { columns: 1; }
.sheet .columns dl > div { grid-template-columns: minmax(0, 1fr) minmax(0, 3fr); padding: 3px 0; }
@media screen and (max-width: 640px) { .sheet .pair { grid-template-columns: minmax(0, 1fr); } }
@media print { html { font-size: 11.5px; } .sheet { max-width: none; gap: 8px; padding: 8px 0 0; } section.card { padding: 8px 12px; } }
`;

const paragraphs = (sentences: readonly string[]): Html => html`${sentences.map((one) => html`<p>${one}</p>`)}`;

const points = (sentences: readonly string[]): Html =>
  sentences.length === 1
    ? paragraphs(sentences)
    : html`<ul class="points">
        ${sentences.map((one) => html`<li>${one}</li>`)}
      </ul>`;

function section(heading: string, content: Html): Html {
  return html`<section class="card">
    <h2>${heading}</h2>
    ${content}
  </section>`;
}

function pooledSection({ pooled }: PageFacts): Html | null {
  if (!pooled?.table) return null;
  const { title, headline, doubt, warning, table, notes } = pooled;
  return section(
    title,
    html`<p class="lead">${headline} ${doubt?.text ?? ''}</p>
      ${paragraphs(warning ? [warning] : [])} ${dataTable(title, namedNumbers(...table.head), table.rows)}
      <p>${notes.join(' ')}</p>`,
  );
}

function performanceSection(facts: PageFacts, words: PageMessages): Html {
  const { language, metrics, localOnly, worseOff, privacy } = facts;
  const isStudy = facts.kind === 'study';
  const finding = findingOf({ [isStudy ? 'test' : 'federated']: metrics, localOnly, hiding: privacy });
  const [sentence = words.noResult, ...details] = findingLines(finding, language, isStudy ? 'own' : 'each');
  const groups = metrics && subgroupTable(metrics, language);
  const byLabel = labelTable(metrics, language);
  return section(
    words.heads[isStudy ? 'local' : 'good'],
    html`${facts.pooled ? paragraphs([sentence]) : html`<p class="lead">${sentence}</p>`} ${paragraphs(details)}
    ${facts.pooled || metrics === null || rareFinding(metrics) === null ? null : figuresTable(metrics, language)}
    ${byLabel && html`${byLabelTable(byLabel)}${paragraphs(byLabel.help === null ? [] : [byLabel.help])}`}
    ${worseOff.length === 0 ? null : html`<p>${words.worseOff({ hospitals: worseOff, count: worseOff.length })}</p>`}
    ${groups === null ? html`<p>${words.noGroups}</p>` : html`${byLabelTable(groups)}${paragraphs([groups.help])}`}`,
  );
}

function mistakes({ kind, language, confusion, metrics }: PageFacts, words: PageMessages): Html | null {
  if (confusion === null || accuracyOf(metrics) === null) return null;
  const mixes = labelConfusionsOf(confusion).slice(0, maxConfusions);
  const calibration = metrics === null ? null : sayCalibration(metrics, language);
  return section(
    words.heads[kind === 'study' ? 'localWrong' : 'wrong'],
    html`${
      mixes.length === 0
        ? html`<p>${words.noMistakes}</p>`
        : points(mixes.map((mix) => sayLabelConfusion(mix, language)))
    }${calibration === null ? null : html`<p>${calibration}</p>`}`,
  );
}

function whatLeft({ left, language }: PageFacts, { heads, left: say }: PageMessages): Html {
  if (left === null) return section(heads.left, paragraphs([say.nothing]));
  const [where, what] = [left.isFlower ? say.flower : say.server, left.sendsTexts ? say.states : say.noRows];
  const disclosures = left.disclosures.map((said) => renderMessage(said, language));
  const asSentences = disclosures.map((said) => `${said.charAt(0).toUpperCase()}${said.slice(1)}.`);
  return section(
    heads.left,
    html`<p>${say.sent({ bytes: left.bytes, where, what })}</p>
      ${points(asSentences)}`,
  );
}

function modelCard(facts: PageFacts, words: PageMessages): Html {
  const [{ terms }, { language, trainedNumbers: count }] = [words, facts];
  const adapter = [adapterName(facts.adapter, language), count !== null && words.parameters({ count })];
  const code = (hash: string | null): Cell | null => (hash === null ? null : html`<code>${hash}</code>`);
  const rows: readonly Definition[] = [
    [terms.use, specOf(facts.task).words[language].use],
    [terms.notFor, words.notFor],
    [terms.model, html`${facts.model.name} ${code(facts.model.sha256)}`],
    [terms.adapter, words.adapter({ adapter })],
    [terms.data, code(facts.data.sha256)],
    [terms.length, facts.maxTokens === null ? null : words.length({ tokens: facts.maxTokens })],
    [terms.repeat, reportMessages[language].title.seed({ seed: String(facts.seed) })],
    [terms.version, `Cloister ${facts.version}`],
  ];
  return section(words.heads.card, html`<div class="columns">${definitions(rows)}</div>`);
}

/** Renders a self-contained page without scripts, in the language given in the facts. */
export function renderColleaguesPage(facts: PageFacts): string {
  const words = pageMessages[facts.language];
  const day = formatIn(facts.language).longDateOf;
  const state = facts.finishedAtMs === null ? words.unfinished : words.finished({ day: day(facts.finishedAtMs) });
  const { heads } = words;
  const stages = facts.stages.length === 0 ? [] : [facts.stages.join(' ')];
  const left = whatLeft(facts, words);
  const takenOut = section(heads.takenOut, points(withdrawals(facts)));
  const main = html`<div class="title">
      <p class="crumbs">${words.kicker}</p>
      <h1><bdi>${facts.title}</bdi></h1>
      <p class="facts">${words.made({ state, day: day(facts.madeAtMs), version: facts.version })}</p>
    </div>
    ${
      facts.isSimulated
        ? html`<div class="banner">
            <p><b>${facts.kind === 'study' ? words.simulatedStudy : words.simulation}</b></p>
          </div>`
        : null
    }
    ${pooledSection(facts)} ${performanceSection(facts, words)}
    <div class="pair">
      ${section(heads.learned, paragraphs([...learnedLines(facts), ...stages]))}
      ${section(heads.data, paragraphs(dataLines(facts)))}
    </div>
    ${mistakes(facts, words)}
    ${facts.left === null ? html`<div class="pair">${left} ${takenOut}</div>` : html`${left} ${takenOut}`}
    ${section(heads.notProved, points(limitations(facts)))} ${modelCard(facts, words)}`;
  return renderPage({
    title: `${facts.isSimulated ? 'SIMULATED – ' : ''}${facts.title} – Cloister`,
    language: facts.language,
    css: pageCss,
    mainClass: 'sheet',
    header: html``,
    main,
    footer: html``,
  });
}
