// The English message catalogue for the terminal, the app and the reports. ../render.ts describes the syntax. The texts that only
// screens show are in ./screens, which no other process loads.

import { colleaguesPage } from './colleagues-page.ts';
import { failures } from './failures.ts';
import { paper } from './paper.ts';
import { report } from './report.ts';
import { account } from './account.ts';
import { aggregation } from './aggregation.ts';
import { endings } from './endings.ts';
import { noise } from './noise.ts';
import { adapters, options, values } from './options.ts';
import { hours } from './hours.ts';
import { importProblems } from './import-problems.ts';
import { networkChecks } from './network-checks.ts';
import { notes } from './notes.ts';
import { sampleTitles } from './sample-titles.ts';
import { schedule } from './schedule.ts';
import { stages } from './stages.ts';
import { terms } from './terms.ts';
import { finding, verdict, remarks } from './findings.ts';
import { numbers, cases, labels, written, calibration, predicted, table } from './figures.ts';
import { software } from './software.ts';
import { sourceKinds, encodings } from './sources.ts';
import { refusals } from './refusals.ts';
import { machineChecks } from './machine-checks.ts';
import { combinations } from './combinations.ts';
import { consentReading, consentReadingNotes } from './consent-reading.ts';
import { comparison } from './comparison.ts';
import { contributors } from './contributors.ts';
import { members } from './members.ts';
import { consortium } from './consortium.ts';
import { shortTerms } from './short-terms.ts';
import { consentShare } from './consent-share.ts';
import { controls } from './controls.ts';
import { cost } from './cost.ts';
import { counts } from './counts.ts';
import { desktop } from './desktop.ts';
import { disclosures } from './disclosures.ts';
import { prompts } from './prompts.ts';
import { recovery } from './recovery.ts';
import { labelTable } from './label-table.ts';
import { jsonFields } from './json-fields.ts';
import { lawfulBases } from './lawful-bases.ts';
import { like } from './like.ts';
import { formTableNotes } from './form-tables.ts';
import { formNotes, forms } from './forms.ts';
import { kept } from './kept.ts';
import { leakage } from './leakage.ts';
import { units } from './units.ts';
import { continuation } from './continuation.ts';
import { warningNotes } from './warning-notes.ts';
import { additions, revisionNotes } from './additions.ts';

export const en = {
  account,
  adapters,
  aggregation,
  calibration,
  cases,
  colleaguesPage,
  combinations,
  comparison,
  consentReading,
  contributors,
  members,
  consortium,
  shortTerms,
  consentShare,
  controls,
  cost,
  counts,
  desktop,
  disclosures,
  sampleTitles,
  schedule,
  encodings,
  endings,
  failures,
  finding,
  forms,
  hours,
  importProblems,
  jsonFields,
  units,
  kept,
  stages,
  labels,
  labelTable,
  additions,
  lawfulBases,
  leakage,
  machineChecks,
  networkChecks,
  noise,
  continuation,
  notes: { ...notes, ...warningNotes, ...consentReadingNotes, ...formNotes, ...formTableNotes, ...revisionNotes },
  numbers,
  options,
  paper,
  predicted,
  prompts,
  recovery,
  refusals,
  remarks,
  report,
  software,
  sourceKinds,
  table,
  like,
  terms,
  values,
  verdict,
  written,
};
export type Catalogue = typeof en;
