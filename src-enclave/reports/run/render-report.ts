// Renders a run's events as one HTML report. This file only arranges the sections on the page.

import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { textureDefinitions } from '../charts/series-style.ts';
import { html, type Html } from '../render/html-escape.ts';
import { renderPage } from '../render/page.ts';
import { viewRun, type RunView } from './run-view.ts';
import { caseCards, modelsCard } from './cases.ts';
import { confusionCard } from './confusion.ts';
import { bytesCard, timelineCard } from './exchange.ts';
import { comparisonCard, hospitalsCard, labelsCard } from './hospitals.ts';
import { lossCard, scoreCard } from './learning.ts';
import { headline, keyFigures, simulatedBanner, titleBlock } from './overview.ts';
import { privacyCard } from './privacy.ts';
import { protectionsCard } from './protections.ts';
import { machineCard, planCard, stagesCard, warningNotes } from './record.ts';
import { generatedTextCard } from './generation.ts';
import { cardRow } from '../tables.ts';

const arch = html`<svg class="arch" width="22" height="22" viewBox="0 0 24 24" aria-hidden="true">
  <path
    fill-rule="evenodd"
    d="M2 21.2V11.5a10 10 0 0 1 20 0v9.7a.8.8 0 0 1-.8.8H2.8a.8.8 0 0 1-.8-.8zM5 19h14v-7.5a7 7 0 0 0-14 0z"
  />
  <path class="court" d="M8 15.6v-4.1a4 4 0 0 1 8 0v4.1a.5.5 0 0 1-.5.5h-7a.5.5 0 0 1-.5-.5z" />
</svg>`;

function header(view: RunView): Html {
  const { brand, simulated } = view.say.page;
  const mark = view.plan.command === 'simulate' ? html`<span class="quiet">${simulated}</span>` : null;
  return html`<header class="page-head">
    <p class="brand">${arch}<b>Cloister</b><span>${brand}</span></p>
    ${mark}
  </header>`;
}

/**
 * Shows what is inside and outside this computer, like the app's boundary bar. A run connects to nothing except accelerators that the user
 * chose.
 */
function footer({ say: { page }, plan }: RunView): Html {
  const { inside, outside } = page;
  const { insideText, gate, outsideText } = plan.shielding === undefined ? page : page.shielded;
  return html`<footer class="boundary">
    <p>
      ${arch}<span><b>${inside}</b> ${insideText}</span>
    </p>
    <p class="gate"><b>${gate}</b></p>
    <p>
      <span><b>${outside}</b> ${outsideText}</span>
    </p>
  </footer>`;
}

function confusionRows(view: RunView): Html {
  const confusion = confusionCard(view);
  const bytes = bytesCard(view);
  const timeline = timelineCard(view);
  if (confusion === null) return cardRow([bytes, timeline]);
  if (confusion.isWide || (bytes === null && timeline === null))
    return html`${cardRow([confusion.card])}${cardRow([bytes, timeline])}`;
  return cardRow([confusion.card, html`<div class="stack">${[bytes, timeline]}</div>`]);
}

/**
 * Renders a run's report, which is deterministic, self-contained and free of scripts.
 * @param events A run's events from its start. The run may have stopped before its result.
 * @throws Failure run-invalid if there is no `started` event.
 */
export function renderReport(events: readonly RunEvent[], language: ResultLanguage = 'en'): string {
  const view = viewRun(events, language);
  const { plan, say } = view;
  const isSimulated = plan.command === 'simulate';
  const main = html`${textureDefinitions()}${titleBlock(view)}${simulatedBanner(view)}${warningNotes(view)}
  ${headline(view)} ${keyFigures(view)} ${modelsCard(view)} ${caseCards(view)} ${generatedTextCard(view)}
  ${cardRow([scoreCard(view), lossCard(view)])} ${cardRow([comparisonCard(view), labelsCard(view)])}
  ${hospitalsCard(view)} ${confusionRows(view)} ${protectionsCard(view)} ${cardRow([privacyCard(view)])}
  ${stagesCard(view)} ${planCard(view)} ${machineCard(view)}`;
  return renderPage({
    title: `${isSimulated ? `${say.title.simulatedMark} – ` : ''}${say.page.title({ name: plan.data.name })}`,
    language,
    header: header(view),
    main,
    footer: footer(view),
  });
}
