// cloister consent retrain: the runs that had learned from withdrawn rows, trained again from their beginning without them. The
// certificate of the withdrawal is signed again when each has ended.

import { datasetAccess } from '../registry/dataset-access.ts';
import { certificateOf, runsToRetrain } from '../registry/withdrawal.ts';
import type { Asked } from './asked.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { optionalText } from './given-flags.ts';
import { withHospital } from './open-hospital.ts';
import { parseSimulateOptions, parseTrainOptions } from './parse-options.ts';
import { runToEnd, shellWord } from './run-to-end.ts';

/** @throws Failure record-missing, run-missing, vault-locked. */
export async function runRetrainCommand(id: string, asked: Asked): Promise<ExitCode> {
  const { given, isJson, context, print } = asked;
  return await withHospital(asked, { isBeside: true }, async (data) => {
    const runs = runsToRetrain({ certificate: id, run: optionalText(given, 'run') }, data);
    await context.confine?.({
      named: runs.map(({ folder }) => folder),
      own: runs.map(({ folder }) => `${folder}-${id}`),
    });
    const open = datasetAccess(data, context.nowMs);
    for (const { run, kind, folder } of runs) {
      const out = `${folder}-${id}`;
      const anew = { out, resume: { kind: 'again', path: folder }, again: { certificate: id, run } } as const;
      const code = await runToEnd(
        {
          command: kind,
          isJson,
          data: null,
          resumeCommand: `cloister ${kind} --resume ${shellWord(out)}`,
          start: (signal) =>
            kind === 'simulate'
              ? context.commands.simulate({ ...parseSimulateOptions({}, context), ...anew }, signal, open)
              : context.commands.train({ ...parseTrainOptions({}, context), ...anew }, signal, open),
        },
        context,
      );
      if (code !== exitCodes.ok) return code;
    }
    print({ certificate: certificateOf(data.vault, id) }, [
      `Certificate ${id} now says so: cloister consent certificate ${id} --out FILE writes it.`,
      'The adapters of the earlier runs still hold what they learned. Delete them, and tell those who have copies.',
    ]);
    return exitCodes.ok;
  });
}
