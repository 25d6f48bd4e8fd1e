// The entry point of a worker thread that tokenises, de-identifies or adds up rows.

import { bagJobs, serveJobs, type Jobs } from './job-worker.ts';

const texts = () => import('../../ml/training/linear/text-jobs.ts');

serveJobs({
  ...bagJobs,
  encode: async () => (await import('../../ml/tasks/encode-job.ts')).encodeJob,
  findings: async () => (await import('../../data/import/findings-job.ts')).findingsJob,
  redact: async () => (await import('../../data/rows/redact-job.ts')).redactJob,
  terms: async () => (await texts()).termsJob,
  candidates: async () => (await texts()).candidatesJob,
  profile: async () => (await import('../../ml/training/fields/profile-job.ts')).profileJob,
} satisfies Jobs);
