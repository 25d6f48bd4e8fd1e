// Exposes the server's metrics in Prometheus' text format: counts, times and the hospitals' names in the study. The default Node and
// process metrics keep their usual names, so that generic Node dashboards work.

import { collectDefaultMetrics, Counter, Gauge, Registry } from 'prom-client';
import type { ConsortiumServer } from './consortium-server.ts';

export type ServerMetrics = {
  readonly text: () => Promise<string>;
  readonly contentType: string;
  readonly onBytes: (up: number, down: number) => void;
  readonly onEnd: (code: string) => void;
};

type Facts = ReturnType<ConsortiumServer['facts']>[number];

/** Gauges whose names look like counters. promtool rejects them, and other metrics give the same information by type. */
const misnamed = ['nodejs_active_resources_total', 'nodejs_active_handles_total', 'nodejs_active_requests_total'];

export function createMetrics(studies: () => readonly Facts[]): ServerMetrics {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  for (const name of misnamed) registry.removeSingleMetric(name);
  const registers = [registry];
  const bytes = new Counter({
    name: 'cloister_bytes_total',
    help: 'Encrypted bytes sent and received.',
    labelNames: ['direction'],
    registers,
  });
  const ended = new Counter({
    name: 'cloister_connections_ended_total',
    help: 'Connections that ended, by reason.',
    labelNames: ['reason'],
    registers,
  });
  const gauge = (name: string, help: string, read: (facts: Facts) => number): void => {
    const reading = new Gauge({
      name,
      help,
      labelNames: ['study'],
      registers: [],
      collect() {
        this.reset();
        for (const facts of studies()) this.set(facts.labels, read(facts));
      },
    });
    registry.registerMetric(reading);
  };
  const count = (name: string, help: string, read: (facts: Facts) => number): void => {
    const counter = new Counter({
      name,
      help: `${help} since the start of this process.`,
      labelNames: ['study'],
      registers: [],
      collect() {
        this.reset();
        for (const facts of studies()) this.inc(facts.labels, read(facts));
      },
    });
    registry.registerMetric(counter);
  };
  count('cloister_contributions_total', 'Contributions accepted', ({ counted }) => counted);
  count('cloister_contributions_standing_out_total', 'Contributions flagged as outliers', ({ standouts }) => standouts);
  gauge('cloister_round', 'The number of the current round, starting at 1.', ({ round }) => round);
  gauge('cloister_rounds', 'The total number of rounds in the study.', ({ rounds }) => rounds);
  gauge(
    'cloister_round_contributions',
    'Contributions received in the current round.',
    ({ contributed }) => contributed,
  );
  gauge('cloister_hospitals_connected', 'Hospitals currently connected.', ({ connected }) => connected);
  gauge(
    'cloister_waiting_since_timestamp_seconds',
    'When the current round or step began waiting for hospitals; 0 if it is not waiting.',
    ({ awaited, waitingSinceMs }) => (awaited.length === 0 ? 0 : waitingSinceMs / 1000),
  );
  gauge(
    'cloister_can_save',
    '1 if the server can save its state; 0 if not, for example because the disk is full.',
    ({ canSave }) => (canSave ? 1 : 0),
  );
  gauge(
    'cloister_policy_expiry_timestamp_seconds',
    'When the attestation policy expires.',
    ({ policyUntilMs }) => policyUntilMs / 1000,
  );
  const awaited = new Gauge({
    name: 'cloister_hospital_awaited',
    help: '1 for each hospital that the current round or step is waiting for.',
    labelNames: ['study', 'hospital'],
    registers: [],
    collect() {
      this.reset();
      for (const facts of studies()) for (const hospital of facts.awaited) this.set({ ...facts.labels, hospital }, 1);
    },
  });
  registry.registerMetric(awaited);
  return {
    text: async () => await registry.metrics(),
    contentType: registry.contentType,
    onBytes: (up, down) => {
      if (up > 0) bytes.inc({ direction: 'in' }, up);
      if (down > 0) bytes.inc({ direction: 'out' }, down);
    },
    onEnd: (code) => ended.inc({ reason: code }),
  };
}
