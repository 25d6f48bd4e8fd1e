// Accounts for the hospitals, patients and documents at each stage of a run or a study. A count that is not known is named as such.

import { sumBy } from '../../common/base/sums.ts';
import { hasPatientIds, type DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import { sayFeasibilityCount } from '../../common/i18n/count-messages.ts';
import { rowsOf } from '../../data/registry/card-facts.ts';
import type { Evaluation, LocalRows, PaperFacts, StudyFacts } from './facts.ts';
import type { Flow, FlowBox } from './flow-diagram.ts';
import type { Wording } from './wording.ts';
import { sayConsent } from '../../common/i18n/consent-share-messages.ts';
import { consentStage } from './consent-stage.ts';

function positivesOf(evaluations: readonly Evaluation[], { say }: Wording): string[] {
  const findings = evaluations.flatMap(({ model }) => model.finding ?? []);
  const label = findings[0]?.label;
  if (label === undefined || findings.length < evaluations.length) return [];
  const cases = sumBy(findings, (finding) => (finding.label === label ? finding.cases : finding.others));
  return [say.flow.positives({ label, count: cases })];
}

function stagesOf(
  { dataset, sampleConsent, train, validation, test }: LocalRows,
  { reading }: PaperFacts,
  wording: Wording,
): Flow['stages'] {
  const { flow } = wording.say;
  const share = dataset?.consent ?? sampleConsent;
  const documents = (rows: number): string => flow.documents({ count: rows });
  if (train === null) {
    const consent = share?.isRecorded ? flow.consentWithheld : sayConsent(share, wording.language);
    return [{ box: [flow.analysed, flow.documents({ count: flow.withheld }), consent], excluded: null }];
  }
  const first = consentStage(share, wording);
  const used = train + (validation ?? 0) + test;
  const analysed = validation === null && train > 0 ? flow.withoutValidation : flow.analysed;
  if (dataset === null)
    return [
      first,
      {
        box: [
          analysed,
          documents(used),
          flow.patients({ count: reading.patientLevel ? used : (share?.usable ?? flow.unknown) }),
        ],
        excluded: null,
      },
    ];
  const { card, imported } = dataset;
  const patients = ({ statistics, split }: DatasetCard): string =>
    flow.patients({ count: statistics.people ?? (hasPatientIds(split) ? flow.suppressed : flow.noPatientId) });
  const removed = (reasons: readonly (readonly [string, number])[]): FlowBox | null => {
    const given = reasons.filter(([, rows]) => rows > 0);
    const total = sumBy(given, ([, rows]) => rows);
    return total === 0
      ? null
      : [flow.excluded({ count: total }), ...given.map(([why, rows]) => `${why}: ${wording.count(rows)}`)];
  };
  const leftOut = { unreadable: imported.source.rowErrors, ...imported.leftOut };
  const reasons = ['unreadable', 'withoutText', 'withoutLabel', 'outsideWindow', 'identifiers', 'duplicates'] as const;
  const excludedRows = dataset.consent?.excludedRows ?? { used: 0, imported: 0 };
  const importedRows = rowsOf(card) + (card.labelled?.without ?? 0) - excludedRows.imported;
  const keptRows = rowsOf(card) - excludedRows.used;
  const skipped = Math.min(card.labelled?.skipped ?? 0, importedRows - keptRows);
  // A version with reviewed forms does not contain the rows that were withdrawn before it was made.
  const hasLostRows = excludedRows.imported > 0 || importedRows < rowsOf(imported);
  // A card also counts the patients who withdrew later, whose number would follow from the difference to the first stage.
  const boxOf = (heading: string, version: DatasetCard, rows: number): FlowBox =>
    hasLostRows || rows !== rowsOf(version)
      ? [heading, documents(rows)]
      : [heading, documents(rows), patients(version)];
  const source = hasLostRows || first.excluded !== null ? flow.usableSource : flow.source;
  // A hospital's agreement records no validation set, so its rows cannot be told from those of people who withdrew.
  const cause = validation === null ? flow.reasons.heldOut : flow.reasons.withdrawn;
  const unused = removed([[reading.patientLevel ? flow.reasons.joined({ reason: cause }) : cause, keptRows - used]]);
  const last = (heading: string) => ({ box: boxOf(heading, card, keptRows), excluded: unused });
  return [
    first,
    {
      box: [source, documents(importedRows + sumBy(reasons, (reason) => leftOut[reason]))],
      excluded: removed(reasons.map((reason) => [flow.reasons[reason], leftOut[reason]])),
    },
    ...(card.labelled === undefined
      ? [last(flow.imported)]
      : [
          {
            box: boxOf(flow.imported, imported, importedRows),
            excluded: removed([
              [flow.reasons.unlabelled, importedRows - keptRows - skipped],
              [flow.reasons.skipped, skipped],
            ]),
          },
          last(flow.labelled),
        ]),
  ];
}

/** Returns the flow of the documents on this computer. */
export function localFlow(local: LocalRows, facts: PaperFacts, wording: Wording): Flow {
  const { flow } = wording.say;
  const { train, validation, test } = local;
  const own = facts.evaluations.filter(({ kind }) => kind === 'test' || kind === 'own');
  const set = (heading: string, rows: number | null): string[] => [
    heading,
    flow.documents({ count: rows ?? flow.withheld }),
  ];
  const { folds, examples = test } = own[0]?.model ?? {};
  const positives = positivesOf(own, wording);
  return {
    stages: stagesOf(local, facts, wording),
    sets:
      folds === undefined
        ? [
            ...(train === 0 ? [] : [set(flow.training, train)]),
            ...(validation === null || validation === 0 ? [] : [set(flow.validation, validation)]),
            [...set(flow.test, test), ...(examples === test ? positives : [flow.evaluated({ count: examples })])],
          ]
        : [[...set(flow.folds({ folds }), examples), ...positives]],
  };
}

/** Returns the flow of a study's hospitals, with the totals that the terms disclose. */
export function studyFlow(study: StudyFacts, { evaluations, training }: PaperFacts, wording: Wording): Flow {
  const { say, language } = wording;
  const { flow } = say;
  const { invited, trainers, validators, feasibility } = study;
  const shown = (value: number | null | undefined): string =>
    value === undefined || feasibility === null ? flow.undisclosed : sayFeasibilityCount(feasibility, value, language);
  const hospitals = (number: number): string => flow.hospitals({ count: number });
  const tested = (heading: string, kind: Evaluation['kind'], all: number): FlowBox => {
    const own = evaluations.filter((one) => one.kind === kind);
    if (own.length === 0) return [heading, flow.noResults];
    const reporting = sumBy(own, (one) => one.hospitals.length);
    return [
      heading,
      reporting < all ? flow.hospitals({ count: flow.someOf({ some: reporting, all }) }) : hospitals(reporting),
      flow.documents({ count: sumBy(own, ({ model }) => model.examples) }),
      flow.patients({
        count: own.every(({ model }) => model.patients)
          ? sumBy(own, ({ model }) => model.patients ?? 0)
          : flow.undisclosed,
      }),
      ...positivesOf(own, wording),
    ];
  };
  const joined = trainers.length + validators.length;
  const absent = (invited ?? joined) - joined;
  const contributed = training && training.participation !== 'unknown' ? training.hospitals : null;
  const idle = trainers.length - (contributed ?? trainers.length);
  const excluded: FlowBox | null = idle > 0 ? [flow.notTrained, hospitals(idle)] : null;
  // The counts before training describe the training data only if the same hospitals then contributed.
  const counted = contributed === null || contributed === feasibility?.hospitals ? feasibility : null;
  const development: FlowBox[] = [
    [
      flow.development,
      hospitals(contributed ?? feasibility?.hospitals ?? trainers.length),
      !counted && training?.trainingRows
        ? flow.trainingDocuments({ count: training.trainingRows })
        : flow.documents({ count: shown(counted?.training.rows) }),
      flow.trainingPatients({ count: shown(counted?.people) }),
    ],
    tested(flow.tests, 'results', trainers.length),
  ];
  return {
    stages:
      invited === null
        ? [{ box: [flow.named, hospitals(joined)], excluded }]
        : [
            { box: [flow.invited, hospitals(invited)], excluded: absent > 0 ? [flow.absent, hospitals(absent)] : null },
            { box: [flow.joined, hospitals(joined)], excluded },
          ],
    sets: [
      ...(study.given === null ? development : []),
      ...(study.given !== null || validators.length > 0
        ? [tested(flow.external, 'validation', validators.length)]
        : []),
    ],
  };
}
