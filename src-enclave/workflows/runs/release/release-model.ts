// The one function through which a model leaves this computer: in an export from the command line or the app, or in the files of a new
// study. It reads the provenance record, refuses test runs, the study office's models and those that learned from withdrawn data, checks
// for close versions that have left and for memorisation, and writes the audit entry.

import { basename, resolve } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { releaseAfterRestore } from '../../../data/registry/permission.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { auditName } from '../../../common/schemas/datasets/audit-event.ts';
import { guaranteeOf, type Lineage } from '../../../common/schemas/results/provenance.ts';
import { expectNoWordListConflict } from '../../../data/registry/close-releases.ts';
import { languagesFileName } from '../predict/model-languages.ts';
import { profileFileName } from '../predict/text-profile.ts';
import { folderAround } from '../folder/folder-around.ts';
import { readLineage } from '../provenance/read-lineage.ts';
import { adapterFacts, listsWords, type AdapterFacts } from './adapter-facts.ts';
import { modelCard, type CardContent } from './model-card.ts';
import {
  closeStatements,
  guaranteeStatement,
  plainText,
  textStatements,
  withdrawalStatements,
  memorisationStatements,
  usualStatements,
  type Withdrawals,
} from './privacy-statements.ts';
import { historyOf, type LocalRecords } from './withdrawals.ts';
import { expectMayTake } from '../../../ml/model/adapters/sealed-adapter.ts';
import { readMemorisation } from '../../../ml/model/adapters/memorisation-file.ts';
import { expectUsable, isMarkedUnusable } from '../../../ml/model/adapters/unusable-mark.ts';

export type ReleaseRequest = {
  /** The folder of a run, of a hospital's study or of an adapter. Null stands for a base model as it was published. */
  readonly adapter: string | null;
  /** The format of an export. Alternatively `study-from` or `study-validate`, which send the adapter to the study named in `study`. */
  readonly format: string;
  readonly study?: string;
  /** The object that the audit entry refers to. The default is the name of the folder of the adapter's run. */
  readonly object?: { readonly kind: string; readonly id: string } | undefined;
  /** The lineage to assume if the adapter has no provenance record. */
  readonly fallback?: Lineage | undefined;
};

export type Release = {
  /** Null if a base model is released as it was published, without an adapter. */
  readonly adapter: AdapterFacts | null;
  /** What the card says about this model's risks, in plain text. */
  readonly risks: readonly string[];
  /** Those of the risks that most models do not have. */
  readonly warnings: readonly string[];
  readonly card: (content: CardContent) => string;
  /** Writes the audit entry. Call it before any file becomes visible, and keep none of them if it throws. */
  readonly log: (weights: { readonly sha256: string; readonly sizeBytes: number }) => Promise<void>;
};

/**
 * Refuses an adapter whose lineage includes a test run, because a test run uses data that no data steward has approved.
 * @throws Failure not-permitted.
 */
export function expectNoTestRun(lineage: Lineage): void {
  const place = lineage.findIndex(({ isTestRun }) => isTestRun);
  if (place === -1) return;
  throw failureFor('not-permitted', 'testRunStays', {
    origin: sentence(place === 0 ? 'failures.comesFrom' : 'failures.buildsOn'),
  });
}

/** Returns the name of the adapter's run or study, or of a model, without its path. */
export const auditIdOf = (path: string): string => auditName(basename(folderAround(path))) || 'unnamed';

/**
 * @param deliver Writes the model to its destination. It is not called if the model may not leave.
 * @throws Failure not-permitted, model-withdrawn, versions-too-close, vault-locked, adapter-invalid, those of the audit log and the stored data, and whatever `deliver` throws.
 */
export async function releaseModel<Result>(
  request: ReleaseRequest,
  records: LocalRecords,
  deliver: (release: Release) => Promise<Result>,
): Promise<Result> {
  const { format, study } = request;
  const folder = request.adapter === null ? null : adapterFolder(resolve(request.adapter));
  const subject = folder === null ? null : await inspect(folder, request, records);
  const {
    adapter = null,
    withdrawals = { certificates: [], isChecked: true },
    close = [],
    memorisation = null,
  } = subject ?? {};
  const risks =
    adapter === null
      ? []
      : [
          ...withdrawalStatements(withdrawals),
          ...closeStatements(close),
          guaranteeStatement(adapter),
          ...memorisationStatements(adapter, memorisation),
          ...textStatements(adapter),
        ];
  const usual = adapter === null ? [] : usualStatements(adapter, memorisation);
  const warnings = risks.filter((risk) => !usual.includes(risk));
  const run = auditName(adapter?.provenance.lineage[0].run ?? '');
  const certificate = withdrawals.isChecked ? withdrawals.certificates.at(-1) : undefined;
  let isLogged = false;
  const log: Release['log'] = async ({ sha256, sizeBytes }) => {
    await records.log.append({
      action: 'adapter.exported',
      role: 'researcher',
      outcome: 'done',
      ...(study !== undefined && { study }),
      object: request.object ?? { kind: 'adapter', id: auditIdOf(folder ?? '') },
      ids: {
        format,
        ...(run !== '' && { run }),
        ...(certificate !== undefined && { certificate }),
        ...(adapter?.isGenerative && { memorisation: memorisation?.verdict ?? 'not-tested' }),
      },
      counts: {
        bytes: sizeBytes,
        ...(adapter && run !== '' && { listsWords: Number(listsWords(adapter)) }),
        ...((close === null || !withdrawals.isChecked) && { unchecked: 1 }),
        ...(certificate !== undefined && { allowWithdrawn: 1 }),
        ...(records.allowsUnusable && isMarkedUnusable(folder) && { allowUnusable: 1 }),
      },
      hashes: { weights: sha256 },
    });
    isLogged = true;
    if (run !== '') await records.reconcile?.(run);
  };
  const card: Release['card'] = (content) => modelCard(content, { adapter, withdrawals, close, memorisation });
  const result = await deliver({ adapter, risks: risks.map(plainText), warnings: warnings.map(plainText), card, log });
  if (!isLogged) throw new TypeError('a model was released without its audit entry');
  return result;
}

async function inspect(folder: string, { fallback, format }: ReleaseRequest, records: LocalRecords) {
  expectMayTake(folder);
  const lineage = readLineage(folder, fallback);
  expectNoTestRun(lineage);
  // A study trains or tests the model again, and judges it by its own results.
  if (!records.allowsUnusable && !format.startsWith('study-')) expectUsable(folder);
  // A study that continues an adapter sends only its trained tensors.
  const adapter = adapterFacts(folder, lineage, format === 'study-from');
  const isCompared = adapter.filesWithoutNoise.length > 0 || guaranteeOf(lineage) === null;
  const { withdrawals, close, hasOtherWordList, unsettledSinceMs } = await historyOf(
    folder,
    lineage,
    records,
    isCompared,
  );
  if (unsettledSinceMs !== undefined) throw releaseAfterRestore(unsettledSinceMs);
  if (listsWords(adapter)) {
    if (close !== null) expectNoWordListConflict(close, remedyFor(adapter));
    else if (hasOtherWordList) expectComparisonWaived(records);
  }
  expectNoWithdrawals(withdrawals, records);
  // The difference of two text profiles is a projection of the missing texts' tokens, and that of two lists may show their language.
  const telling = close?.length === 0 ? [] : [profileFileName, languagesFileName];
  const filesWithoutNoise = adapter.filesWithoutNoise.filter((name) => !telling.includes(name));
  return {
    adapter: { ...adapter, filesWithoutNoise },
    withdrawals,
    close,
    memorisation: await readMemorisation(folder),
  };
}

/** A check for withdrawals that could not be made has not passed. */
function expectNoWithdrawals({ certificates, isChecked }: Withdrawals, records: LocalRecords): void {
  if (!isChecked && !records.allowsUnchecked) throw failureFor('vault-locked', 'withdrawalsNeedVault');
  const latest = certificates.at(-1);
  if (!isChecked || latest === undefined || records.allowsWithdrawn) return;
  throw failureFor('model-withdrawn', 'modelWithdrawn', { certificates: certificates.join(', '), latest });
}

/** A comparison that could not be made has not passed. */
function expectComparisonWaived({ allowsUnchecked }: LocalRecords): void {
  if (allowsUnchecked) return;
  throw failureFor('vault-locked', 'releaseNeedsVault');
}

function remedyFor({ hasWords, hasEmbeddings, sidecar }: AdapterFacts): string {
  if (hasWords && sidecar?.form) return 'To share a model, train a generative extractor';
  const changes = [
    ...(hasWords ? ['with --no-words'] : []),
    ...(hasEmbeddings ? ['without embeddings in --targets'] : []),
  ];
  return `To share a model, train it ${changes.join(' and ')}`;
}
