// Exports and describes the parts of a classifier that lie outside its network: windows, word counts, calibration and thresholds.

import { storedForStatements } from '../../ml/model/adapters/adapter-files.ts';
import { classesOf, isTokenHead } from '../../ml/model/model-definition.ts';
import { readingForInference } from '../runs/plan/choose-reading.ts';
import { jsonFile, type ExportFile, type Trained } from './export-parts.ts';
import { noteSeparator } from '../../common/schemas/datasets/patient-notes.ts';
import { withoutSteps } from '../../common/schemas/results/decision.ts';
import { listsTerms } from '../../ml/model/heads/word-head.ts';

/** Returns the label names. If there are none, they are named `LABEL_0`, `LABEL_1` and so on, as in transformers. */
export function labelsOf({ sidecar, published, definition }: Trained): readonly string[] {
  return (
    sidecar?.labels ??
    published?.labels ??
    Array.from({ length: classesOf(definition.head) }, (_, row) => `LABEL_${row}`)
  );
}

export const isMultiLabel = ({ definition: { head } }: Trained): boolean =>
  head.kind === 'classification' && head.isMultiLabel === true;

/** Returns cloister.json and, if there is a decision rule, decision.json. See docs/output-formats.md. */
export function classifierFiles(trained: Trained): readonly ExportFile[] {
  const { sidecar, decision } = trained;
  const described = { ...sidecar, ...readingForInference(trained), labels: labelsOf(trained) };
  return [
    jsonFile('cloister.json', described.statements ? storedForStatements(described) : described),
    ...(decision === null ? [] : [jsonFile('decision.json', withoutSteps(decision))]),
  ];
}

export function stepsOutsideNetwork(trained: Trained): readonly string[] {
  const { definition, decision } = trained;
  const { window, maxTokens, statements, patientLevel, tagger } = readingForInference(trained);
  return [
    ...(patientLevel
      ? [`the caller joins a patient’s notes into one text with \`${JSON.stringify(noteSeparator)}\``]
      : []),
    statements
      ? 'texts are split into statements, each with its heading'
      : window === undefined
        ? `texts are truncated to ${maxTokens} tokens`
        : `texts longer than ${window} tokens are split into windows`,
    ...(isTokenHead(definition.head)
      ? [
          'each word is tokenised separately and tagged at its first token, and an I tag may only follow a tag of the same label',
        ]
      : []),
    ...(tagger ? ['a semicolon is inserted between list items and paragraphs, and no entity continues across it'] : []),
    ...(listsTerms(definition.words) ? ['the logits of the word features are added'] : []),
    ...(definition.words?.keywords ? ['the logits of the descriptions’ keywords are added'] : []),
    ...(decision === null ? [] : ['probabilities are calibrated']),
    ...(decision?.labels ? ['each label has its own threshold'] : []),
    ...(decision?.finding ? [`the decision threshold is ${decision.finding.threshold.toPrecision(3)}`] : []),
  ];
}
