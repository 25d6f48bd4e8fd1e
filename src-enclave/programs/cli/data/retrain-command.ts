// Implements `cloister consent retrain`, which repeats the runs that used withdrawn rows, from the beginning and without those rows. A run
// that started from an affected adapter starts from the retrained one. The certificate is signed again after each run ends.

import { Failure } from '../../../common/base/failure.ts';
import { twoVersionsCaution } from '../../../common/schemas/datasets/records.ts';
import { releasesCloseToRun, wordListConflict } from '../../../data/registry/close-releases.ts';
import { datasetAccess } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { certificateOf, listCertificates, runsToRetrain, type Retrainable } from '../../../data/registry/withdrawal.ts';
import { earlierPlan, hasWordModels } from '../../../workflows/runs/plan/chosen-options.ts';
import { storedRunOptions } from '../../../workflows/runs/provenance/read-lineage.ts';
import { parentForRetraining } from '../../../workflows/runs/provenance/retraining-parent.ts';
import type { Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { optionalText } from '../read-flags.ts';
import { localRecords } from '../train/local-records.ts';
import { withHospital } from '../open-hospital.ts';
import { descentOf } from '../train/parent-adapter.ts';
import { parseSimulateOptions, parseTrainOptions } from '../train/parse-options.ts';
import { runToEnd, shellWord } from '../train/run-to-end.ts';

type Retraining = Retrainable & { readonly certificate: string; readonly from: string | null };

async function retrain(retraining: Retraining, data: HospitalData, asked: Invocation): Promise<ExitCode> {
  const { run, kind, folder, certificate, from } = retraining;
  const { isJson, context } = asked;
  const out = `${folder}-${certificate}`;
  const anew = { out, from, resume: { kind: 'again', path: folder }, again: { certificate, run } } as const;
  const same = { ...(kind === 'simulate' ? parseSimulateOptions : parseTrainOptions)({}, context), ...anew };
  const conflict = wordListConflict(await releasesCloseToRun(run, data, 'current'));
  const plan = conflict === null ? null : await earlierPlan(same);
  const options = { ...same, words: plan === null || !hasWordModels(plan) };
  if (conflict !== null) {
    const outcome = options.words
      ? 'The retrained model cannot be exported if it has a word list or trained embeddings.'
      : 'This run is therefore retrained without word features, which can lower its accuracy.';
    const message = `${conflict} ${outcome}`;
    asked.tell({ kind: 'warning', code: 'versions-too-close', message }, `warning: ${message}`);
  }
  const descent = await descentOf(
    options,
    localRecords(asked, async () => await Promise.resolve(data)),
  );
  const open = datasetAccess(data, context.nowMs);
  const start = (signal: AbortSignal) => {
    const events =
      options.command === 'simulate'
        ? context.commands.simulate(options, signal, open)
        : context.commands.train(options, signal, open);
    return descent?.follow(events, out) ?? events;
  };
  const resumeCommand = `cloister ${kind} --resume ${shellWord(out)}`;
  return await runToEnd({ command: kind, isJson, data: null, resumeCommand, start }, context);
}

const retrainedFolders = ({ vault, datasets }: HospitalData): readonly string[] =>
  listCertificates(vault)
    .flatMap(({ certificate }) => certificate.retrained)
    .flatMap(({ by }) => datasets.placeOf(by)?.folder ?? []);

/** @throws Failure record-missing, run-missing, vault-locked, or not-permitted (only after all other runs have been retrained). */
export async function runRetrainCommand(id: string, asked: Invocation): Promise<ExitCode> {
  const { given, context, print } = asked;
  return await withHospital(asked, { allowsSharedAccess: true }, async (data) => {
    const runs = runsToRetrain({ certificate: id, run: optionalText(given, 'run') }, data);
    const parents = runs.flatMap(({ folder }) => storedRunOptions(folder)?.from ?? []);
    const replacements = parents.length === 0 ? [] : retrainedFolders(data);
    await context.confine?.({
      named: [runs.map(({ folder }) => folder), parents, replacements],
      own: runs.map(({ folder }) => `${folder}-${id}`),
      gpuAgainstThreads: context.cores,
    });
    const refusals: string[] = [];
    for (const run of runs) {
      let from: string | null;
      try {
        from = parentForRetraining(run.folder, data);
      } catch (error) {
        if (!(error instanceof Failure) || error.code !== 'not-permitted') throw error;
        refusals.push(error.message);
        continue;
      }
      const code = await retrain({ ...run, certificate: id, from }, data, asked);
      if (code !== exitCodes.ok) return code;
    }
    if (refusals.length > 0) throw new Failure('not-permitted', refusals.join(' '));
    const signed = certificateOf(data.vault, id);
    const beyondReach = signed.certificate.notUndone.filter(
      ({ run, buildsOn }) => buildsOn !== undefined && data.datasets.placeOf(run) === null,
    );
    print({ certificate: signed }, [
      `Updated certificate ${id}. To export it, run: cloister consent certificate ${id} --out FILE`,
      ...beyondReach.map(
        ({ run, buildsOn }) =>
          `${run} was not retrained: it builds on ${buildsOn} but does not use a registered dataset. Run it again from the retrained adapter.`,
      ),
      'The original adapters still contain what they learned from the withdrawn rows. Delete them, and notify anyone who has a copy.',
      twoVersionsCaution,
    ]);
    return exitCodes.ok;
  });
}
