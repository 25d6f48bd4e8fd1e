// Renders a run's events as one HTML report. This file only arranges the sections on the page.

import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { group, type Blocks } from '../render/blocks.ts';
import { renderPage } from '../render/page.ts';
import { viewRun, type RunView } from './run-view.ts';
import { caseCards, generatedTextCard, modelsCard } from './cases.ts';
import { confusionCard } from './confusion.ts';
import { bytesCard, timelineCard } from './exchange.ts';
import { comparisonCard, hospitalsCard, labelsCard } from './hospitals.ts';
import { lossCard, scoreCard } from './learning.ts';
import { headline, keyFigures, simulatedBanner, titleBlock } from './overview.ts';
import { privacyCard, protectionsCard } from './protections.ts';
import { machineCard, planCard, stagesCard, warningNotes } from './record.ts';

function confusionRows(view: RunView): Blocks {
  const confusion = confusionCard(view);
  const exchange = [bytesCard(view), timelineCard(view)];
  if (confusion === null || confusion.isWide) return [confusion?.card ?? null, group('row', exchange)];
  return [group('row', [confusion.card, group('stack', exchange)])];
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
  const { page } = say;
  return renderPage({
    title: `${isSimulated ? `${say.title.simulatedMark} – ` : ''}${page.title({ name: plan.data.name })}`,
    language,
    theme: 'report',
    masthead: { subtitle: page.brand, mark: isSimulated ? page.simulated : null },
    blocks: [
      titleBlock(view),
      simulatedBanner(view),
      warningNotes(view),
      headline(view),
      keyFigures(view),
      modelsCard(view),
      ...caseCards(view),
      generatedTextCard(view),
      group('row', [scoreCard(view), lossCard(view)]),
      group('row', [comparisonCard(view), labelsCard(view)]),
      hospitalsCard(view),
      ...confusionRows(view),
      protectionsCard(view),
      privacyCard(view),
      stagesCard(view),
      planCard(view),
      machineCard(view),
    ],
    // A run connects to nothing except the accelerators that the user chose.
    boundary: plan.shielding === undefined ? page : { ...page, ...page.shielded },
  });
}
