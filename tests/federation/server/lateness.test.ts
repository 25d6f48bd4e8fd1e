// What the study office and a hospital are told about absences, through a real server.

import { expect, it } from 'vitest';
import type { Transport } from '../../../src-enclave/security/channel/transport.ts';
import { describeView, StudyNews } from '../../../src-enclave/reports/describe-office.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { invitationFor, openedToyServer, toEnd, toyHospital, toyTerms } from './toy-study.ts';

const { signal } = new AbortController();

it('shows the office once who has missed a deadline, without response times', async () => {
  const terms = toyTerms({ deadlineSeconds: 0.05, rounds: 2 });
  const server = openedToyServer(temporaryFolder(), { terms });
  const news = new StudyNews();
  news.since(server.view(), 0);
  await toEnd(
    toyHospital(() => server, { invitation: invitationFor('ash', { terms }) }),
    signal,
  );
  const view = server.view();
  expect(view.hospitals.map(({ late }) => late)).toEqual([undefined, { missed: 2, state: 'missing' }]);
  expect(describeView(view)).toContain('  birch: invited, has not joined yet, missed 2 deadlines');
  expect(news.since(view, 0)).toContain('birch: missed 2 deadlines.');
  expect(news.since(view, 0)).toEqual([]);
});

it('counts the time offline from the latest disconnection, even if no round was announced in between', async () => {
  const server = openedToyServer(temporaryFolder());
  const takePart = async function* (transport: Transport) {
    yield* [];
    transport.close();
    for (;;) await transport.receive();
  };
  const since = [];
  for await (const event of toyHospital(() => server, { invitation: invitationFor('ash'), change: { takePart } }).run(
    signal,
  )) {
    if (event.kind === 'offline') since.push(event.sinceMs);
    if (since.length === 2) break;
  }
  expect(since[1]).not.toBe(since[0]);
});
