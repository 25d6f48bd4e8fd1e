// Holds the state and services shared by the steps of an import on the command line.

import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportProgress, ImportView } from '../../../common/schemas/datasets/import-view.ts';
import type { Joining } from '../../../common/schemas/datasets/joining.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { TryTraining } from '../../../data/registry/training-sample.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import type { CliContext } from '../cli-context.ts';
import { watchInterrupts } from '../interrupts.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { createTransferPresenter } from '../transfer-presenter.ts';
import { withAnswerFlags, withConsent, withFlags } from './import-flags.ts';

/** The study for which a file is imported. */
export type ImportStudy = Pick<Joining, 'terms' | 'termsHash' | 'project'> & {
  /** The hospital's name in the study. */
  readonly invitedAs: string;
  /** Returns the answers that the terms suggest. */
  readonly suggest: (view: ImportView) => ImportAnswers;
};

export type ImportSession = {
  readonly data: HospitalData;
  readonly given: GivenFlags;
  readonly study: ImportStudy | null;
  readonly nowMs: () => number;
  /** Returns the answers so far, completed with suggestions, and with the flags applied. */
  readonly suggested: (view: ImportView) => ImportAnswers;
  /** Applies the flags about the patients' consent. */
  readonly withConsent: (answers: ImportAnswers) => ImportAnswers;
  readonly say: (lines: readonly string[]) => void;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
  readonly tryTraining: TryTraining;
  readonly detectors: Detectors;
  readonly openDetector: Detectors['open'];
};

type SessionOptions = Pick<ImportSession, 'data' | 'study'> & {
  readonly tryTraining?: TryTraining | undefined;
  readonly detectors?: Detectors | undefined;
};

/** Shows progress and listens for interrupts until `close`. `sessionFor` takes the name of the file in the progress line. */
export function openImportSession({ given, isJson, context }: Invocation, options: SessionOptions) {
  const { data, study, tryTraining = lazyTestRun(context), detectors = lazyDetectors(context) } = options;
  const presenter = createTransferPresenter(context, isJson);
  const stopping = study === null ? 'Stopping. Your answers so far are saved.\n' : 'Stopping.\n';
  const watch = watchInterrupts(context, () => context.stderr.write(stopping));
  const sessionFor = (file: string): ImportSession => ({
    data,
    given,
    study,
    nowMs: context.nowMs,
    suggested: (view) => {
      const answers = { ...view.suggestions, ...study?.suggest(view), ...view.answers };
      const columns = view.facts.source?.columns.map(({ name }) => name) ?? [];
      return withFlags(withAnswerFlags(answers, given, columns), given);
    },
    withConsent: (answers) => withConsent(answers, given),
    say: (lines) => {
      if (!isJson) for (const line of lines) presenter.note(line);
    },
    signal: watch.signal,
    tryTraining,
    detectors,
    openDetector: detectors.open,
    onProgress: ({ what, done, total }) =>
      presenter.show({
        phase: what,
        file,
        doneBytes: done,
        totalBytes: total,
        ...(what === 'comparing' ? { unit: 'rows' } : {}),
      }),
  });
  const close = (): void => {
    watch.stop();
    presenter.close();
  };
  return { signal: watch.signal, sessionFor, close };
}

/** Returns identifier detectors that are imported on first use, because they load the engines. */
function lazyDetectors(context: CliContext): Detectors {
  const load = async (): Promise<Detectors> =>
    (await import('../../../workflows/runs/word-detectors.ts')).wordDetectors(context);
  return { list: async () => await (await load()).list(), open: async (model) => await (await load()).open(model) };
}

/** Returns the function that does a test run. Its code is imported on first use, because it loads the engines. */
function lazyTestRun(context: CliContext): TryTraining {
  return async (sample, signal) => {
    const { trainingProbe } = await import('../../../workflows/runs/compute/probe-training.ts');
    return await trainingProbe(context)(sample, signal);
  };
}
