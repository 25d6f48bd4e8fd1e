// Runs the study office's process for one task of a command, and collects what it reports.

import type { OfficeNews, OfficeTask } from '../../../common/schemas/study/office.ts';
import type { Invocation } from '../invocation.ts';
import { runHospital } from './run-hospital-process.ts';

type Task = {
  readonly folder: string;
  readonly passphrase: string[];
  /** With null, the process fetches the study's state and saves its results. */
  readonly order: OfficeTask | null;
};

/** @param whenStopped The message if the user interrupts. @throws Failure. */
export async function askOffice(task: Task, { context }: Invocation, whenStopped: string): Promise<OfficeNews[]> {
  const news: OfficeNews[] = [];
  const job = { ...task, storeRoot: context.storeRoot, threads: 1, results: null, savesResults: task.order === null };
  await runHospital(
    { job: { ...job, isOffice: true, follows: false }, onOffice: (one) => news.push(one) },
    context,
    whenStopped,
  );
  return news;
}
