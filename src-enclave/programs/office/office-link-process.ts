// The entry point of the process in which a study office follows and steers a study. It holds the office's key, opens no records, and
// reaches the server only through its parent process.

import { Arrivals } from '../../common/base/message-queue.ts';
import { officeJobSchema } from '../../common/schemas/study/hospital-job.ts';
import type { OfficeOrder } from '../../common/schemas/study/office.ts';
import { openStudyProcess } from '../hospital/study-process.ts';
import { runOffice } from './office-run.ts';

const { post, relay, signal, stop, runToExit } = openStudyProcess();
const orders = new Arrivals<OfficeOrder>();

async function begin(given: unknown): Promise<void> {
  await runOffice(officeJobSchema.parse(given), {
    connect: async (server, connecting) => await relay.connect(server, connecting),
    orders,
    tell: (news) => post({ kind: 'office', news }),
    signal,
  });
}

relay.onOther((message) => {
  if (message.kind === 'begin') void runToExit(async () => await begin(message.job));
  else if (message.kind === 'order') orders.push(message.order);
  else if (message.kind === 'stop') stop();
});
