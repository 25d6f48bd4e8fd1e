// Runs a study from the flags of `study` and `join`, with its server, hospitals and office in this process. Use `runRealStudy` instead only
// if the processes themselves are the subject of the test.

import { join, relative } from 'node:path';
import { expect } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { agreementOfFlags } from '../../../src-enclave/programs/cli/study/join-agreement.ts';
import { joinedStudy } from '../../../src-enclave/programs/cli/study/joined-study.ts';
import { jobOfAgreement } from '../../../src-enclave/workflows/runs/study-job.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { cliHere, inFolder } from '../cli-here.ts';
import { flagsOf } from '../combinations.ts';
import type { RealStudy } from '../real-study.ts';
import { onlyStatedProtections } from '../stated-protections.ts';
import { serveRecordedStudy } from './recorded-study.ts';

/** Returns the job that `join` would give to the hospital's process. */
async function jobOf(folder: string, hospital: string, flags: readonly string[]) {
  const given = { ...flagsOf(flags.join(' ')), state: join(folder, hospital) };
  const context = fakeContext({ dataRoot: join(folder, 'store'), nowMs: Date.now() });
  const joined = await joinedStudy(join(folder, `study/send/${hospital}.cloister-study`), given, context);
  const noStore = async () => await Promise.reject(new TypeError('these hospitals have no registered datasets'));
  const invocation = createInvocation('join', given, true, context);
  const agreement = await inFolder(folder, async () => await agreementOfFlags(joined, noStore, invocation));
  return jobOfAgreement(agreement, joined.terms, { ...joined.link, storeRoot: context.storeRoot, threads: 1 }, false);
}

/** Returns the office's view at the end, the folders of the rounds that it saved, and each hospital's events. */
export async function runStudyHere({ folder, study, hospitals }: Pick<RealStudy, 'folder' | 'study' | 'hospitals'>) {
  const names = Object.keys(hospitals);
  const about = `--title Study --office Office --purpose Test --hospitals ${names.join()} --simulated`.split(' ');
  const words = ['study', 'study', ...about, '--server', 'ws://127.0.0.1:1', ...study];
  const created = await cliHere(onlyStatedProtections(words), folder, join(folder, 'store'));
  expect(created.exitCode, created.lines.at(-1)).toBe(0);
  const jobs = new Map<string, object>();
  for (const [name, flags] of Object.entries(hospitals)) jobs.set(name, await jobOf(folder, name, flags));

  const served = await serveRecordedStudy(folder, (name) => expectDefined(jobs.get(name), 'job'));
  const [news, ...parts] = await Promise.all([served.follow(), ...names.map(served.join)]);
  const lastView = news.findLast((one) => one.kind === 'view');
  return {
    view: expectDefined(lastView, 'view').view,
    saved: news.flatMap((one) => (one.kind === 'saved' ? [relative(folder, one.folder)] : [])),
    events: new Map(parts.map(([name, { events }]) => [name, events])),
  };
}
