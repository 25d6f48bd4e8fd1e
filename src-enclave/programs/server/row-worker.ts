// The entry point of a worker thread in the server's image. Unlike programs/support/row-worker.ts, it has no job that reads text.

import { bagJobs, serveJobs } from '../support/job-worker.ts';

serveJobs(bagJobs);
