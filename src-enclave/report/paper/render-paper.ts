// Renders a study's report for a paper: the pooled metrics, followed by the TRIPOD+AI checklist. Each item has what the program knows, and
// an editable field if the authors must add more. It uses only the terms and what the server reported to the study office.

import type { Figures } from '../../protocol/study/counts.ts';
import type { OfficeView } from '../../protocol/study/office.ts';
import type { StudyTerms } from '../../protocol/study/study.ts';
import { termRows, type TermRow } from '../../protocol/study/term-rows.ts';
import { specOf, writes } from '../../protocol/tasks/index.ts';
import { describeCount, detailTables, type WordedTable } from '../../protocol/words/count-words.ts';
import { formatIn } from '../../protocol/words/number-format.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import { inWords, sentence } from '../../protocol/words/sentence.ts';
import { html, type Html } from '../html-escape.ts';
import { renderPage } from '../page.ts';
import { dataTable, numberColumn, textColumn } from '../tables.ts';
import { de } from '../words/paper-de.ts';
import { en, type PaperWords } from '../words/paper-en.ts';
import { developmentItems, evaluationItems, sections, type Item, type Section } from './items.ts';

export type PaperFacts = {
  readonly terms: StudyTerms;
  readonly termsHash: string;
  readonly view: OfficeView;
  readonly version: string;
  readonly language: ResultLanguage;
  readonly atMs: number;
};

/** What is known about a checklist item. `isWhole` is true if the authors need to add nothing. */
type Known = { readonly says: readonly (string | false | undefined)[]; readonly isWhole?: boolean };

const paperCss = `
.paper { max-width: 960px; gap: 12px; }
.paper section > * + * { margin-top: 8px; }
.paper .lead { font-size: 1.125rem; font-weight: 580; }
.paper .item { display: grid; grid-template-columns: 3em minmax(0, 1fr) minmax(0, 2fr); gap: 8px; break-inside: avoid; }
.paper .item p { overflow-wrap: anywhere; }
.paper .field { min-height: 1.8em; padding: 2px 6px; border: 1px dashed gray; border-radius: 4px; }
`;

const table = (name: string, { head, rows }: WordedTable): Html =>
  dataTable(
    name,
    head.map((text, at) => (at === 0 ? textColumn : numberColumn)(text)),
    rows,
  );

function knownOf(
  { terms, termsHash, view, version, language }: PaperFacts,
  say: PaperWords,
): Partial<Record<Item, Known>> {
  const { list, count, significant } = formatIn(language);
  const { counts = [], hospitals, completed } = view;
  const rows = termRows(terms);
  const ofTerms = (...topics: readonly TermRow['topic'][]): string[] =>
    rows
      .filter(({ topic }) => topics.includes(topic))
      .map(({ topic, says }) => `${inWords(sentence(`terms.topics.${topic}`), language)}: ${inWords(says, language)}`);
  const joined = hospitals.filter(({ state }) => state !== 'invited');
  const names = (validate: boolean): string =>
    list(joined.filter(({ validates = false }) => validates === validate).map(({ hospital }) => hospital));
  const aim = say.aims[terms.counts?.given ? 'validates' : names(true) === '' ? 'trains' : 'both'];
  const tested = counts.filter(({ pooled, byHospital }) => pooled !== undefined || byHospital.length > 0);
  const headlines = (of: typeof counts): string[] =>
    of.map((one) => describeCount(one, terms, language)).map(({ title, headline }) => `${title} – ${headline}`);
  const models = tested.flatMap(({ pooled, byHospital }) => [pooled, ...byHospital.map((one) => one.pooled)]);
  const error = Math.max(0, ...models.map((one) => one?.model.aurocError ?? 0));
  const isWritten = writes(terms.recipe.task);
  const hasFigures = tested.length > 0;
  const last = completed.at(-1);
  const whole = (...says: Known['says']): Known => ({ says, isWhole: true });
  return {
    '1': { says: [`${terms.title} (${aim})`] },
    '4': { says: [`${aim}: ${terms.purpose}`] },
    '6a': { says: [say.centres(names(false), names(true))] },
    '7': { says: ofTerms('texts') },
    '8a': { says: [specOf(terms.recipe.task).words[language].name, list(terms.recipe.labels)] },
    '9a': whole(say.predictor),
    '9b': { says: [say.predictor] },
    '10': { says: headlines(counts.filter(({ feasibility }) => feasibility !== undefined)) },
    '12a': { says: [say.partition] },
    '12b': whole(say.tokens, ...ofTerms('texts')),
    '12c': { says: ofTerms('model', 'trains', 'adapter', 'training', 'trained', 'combined', 'people') },
    '12d': { says: [counts.some(({ pooled }) => pooled !== undefined) && say.pooling] },
    '12e': {
      says: [
        hasFigures && say.measures[isWritten ? 'text' : 'labels'],
        error > 0 && say.aurocError(significant(error)),
        !isWritten && models.some((one) => one?.baseline !== undefined) && say.baseline,
      ],
      isWhole: hasFigures,
    },
    '12f': whole(say.noUpdating),
    '12g': whole(say.computed(version), ...(terms.counts?.given ? ofTerms('model', 'trains') : [])),
    '13': { says: ofTerms('first') },
    '15': { says: [['class', 'labels'].includes(specOf(terms.recipe.task).target.kind) && say.output] },
    '18c': { says: [say.protocol(termsHash)] },
    '18e': { says: [say.data] },
    '18f': { says: [say.code(version)] },
    '21': {
      says: [
        last !== undefined && last.examples > 0 && say.trainedOn(count(last.examples), last.round),
        hasFigures && say.above,
      ],
    },
    '22': { says: [last && say.model(last.adapterHash), ...ofTerms('model')] },
    '23a': { says: hasFigures ? [...headlines(tested), say.above] : [] },
    '23b': { says: [counts.some(({ byHospital }) => byHospital.length > 1) && say.above] },
    '24': whole(say.noUpdating),
  };
}

function checklist(facts: PaperFacts, say: PaperWords): Html {
  const known = knownOf(facts, say);
  const isEvaluated = facts.view.hospitals.some(({ validates, state }) => validates && state !== 'invited');
  const leftOut = new Set([
    ...(facts.terms.counts?.given ? developmentItems : []),
    ...(isEvaluated ? [] : evaluationItems),
  ]);
  const itemOf = (item: Item): Html => {
    const { says = [], isWhole = false } = known[item] ?? {};
    const field = html`<div
      class="field"
      contenteditable="true"
      role="textbox"
      aria-label="${item} ${say.items[item]}"
    ></div>`;
    return html`<div class="item">
      <b>${item}</b><span>${say.items[item]}</span>
      <div>${says.map((said) => (said ? html`<p>${said}</p>` : null))}${isWhole ? null : field}</div>
    </div>`;
  };
  const order: readonly Section[] = ['front', 'introduction', 'data', 'analysis', 'open', 'results', 'discussion'];
  return html`<h2>${say.checklist}</h2>
    <p>${say.about}</p>
    ${order.map(
      (name) =>
        html`<section class="card">
          <h3>${say.sections[name]}</h3>
          ${sections[name].filter((item) => !leftOut.has(item)).map(itemOf)}
        </section>`,
    )}`;
}

/** Renders a self-contained page without scripts. */
export function renderPaper(facts: PaperFacts): string {
  const { terms, view, language, atMs } = facts;
  const say = { en, de }[language];
  const details = (figures: Figures | undefined): readonly Html[] =>
    figures === undefined ? [] : detailTables(figures, language).map((one) => table(say.details, one));
  const figures = (view.counts ?? []).map((count) => {
    const { title, headline, table: rows, notes } = describeCount(count, terms, language);
    const { pooled, byHospital } = count;
    return html`<section class="card">
      <h2>${title}</h2>
      <p class="lead">${headline}</p>
      ${rows && table(title, rows)}
      <p>${notes.join(' ')}</p>
      ${details((pooled ?? (byHospital.length === 1 ? byHospital[0]?.pooled : undefined))?.model)}
    </section>`;
  });
  const main = html`<div class="title">
      <p class="crumbs">${say.kicker}</p>
      <h1><bdi>${terms.title}</bdi></h1>
      <p class="facts">${say.made(terms.office, formatIn(language).longDateOf(atMs))}</p>
    </div>
    ${
      terms.isSimulated
        ? html`<div class="banner">
            <p><b>${say.simulated}</b></p>
          </div>`
        : null
    }
    ${figures} ${terms.counts?.results === undefined ? html`<p>${say.noFigures}</p>` : null} ${checklist(facts, say)}`;
  const title = `${terms.isSimulated ? 'SIMULATED – ' : ''}${terms.title} – Cloister`;
  return renderPage({ title, language, css: paperCss, mainClass: 'paper', header: html``, main, footer: html`` });
}
