// Answers and notices that overtake each other, in every order.

import { expect, it } from 'vitest';
import { LatestReads } from '../../../src-renderer/app/latest-reads.ts';

/** A read whose answer is given by hand, into a list that notices add to. */
function jobList() {
  const reads = new LatestReads();
  let jobs: readonly string[] = [];
  const answers: { resolve: (jobs: readonly string[]) => void; reject: (error: Error) => void }[] = [];
  const ask = (): Promise<readonly string[]> => new Promise((resolve, reject) => answers.push({ resolve, reject }));
  return {
    jobs: () => jobs,
    answers,
    read: () => reads.read('jobs', ask, (read) => (jobs = read)),
    notice: reads.noticed('jobs', (id: string) => (jobs = [...jobs.filter((job) => job !== id), id])),
  };
}

it('reapplies a notification that arrived while a read was pending', async () => {
  const { jobs, answers, read, notice } = jobList();
  const reading = read();
  notice('new');
  expect(jobs()).toEqual(['new']);
  answers[0]?.resolve(['old']);
  await reading;
  expect(jobs()).toEqual(['old', 'new']);
});

it('keeps the result of the later read, even if the earlier one resolves last', async () => {
  const { jobs, answers, read, notice } = jobList();
  const [first, second] = [read(), read()];
  notice('new');
  answers[1]?.resolve(['second']);
  await second;
  answers[0]?.resolve(['first']);
  await first;
  expect(jobs()).toEqual(['second', 'new']);
});

it('discards buffered notifications when their read fails', async () => {
  const { jobs, answers, read, notice } = jobList();
  const failing = read();
  notice('new');
  answers[0]?.reject(new Error('away'));
  await expect(failing).rejects.toThrow('away');
  const reading = read();
  answers[1]?.resolve([]);
  await reading;
  expect(jobs()).toEqual([]);
});
