// Draws sequences of operations, and compares the site with a reference model after each. The model knows only sets of facts: the stored
// data and the log each hold some, and opening gives both the union. To add an operation, add an entry to `operations`.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { loggedReleases } from '../../../src-enclave/data/registry/close-releases.ts';
import { eraseDataset } from '../../../src-enclave/data/registry/erase-dataset.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { caseCount } from '../../support/soak.ts';

type Fact = {
  readonly kind: 'withdrawn' | 'erased' | 'run' | 'exported' | 'gap';
  readonly name: string;
  /** For a run, its dataset and the patients whose letters it read. */
  readonly read?: { readonly dataset: string; readonly patients: readonly string[] };
};
type Stored = { readonly datasets: readonly string[]; readonly facts: readonly Fact[] };
type Copy = Stored & { readonly path: string; readonly log: number };

class Model {
  datasets: readonly string[] = ['letters'];
  facts: readonly Fact[] = [];
  /** The number of logs that were left behind. */
  log = 0;
  readonly backups: Copy[] = [];
  readonly tapes: Copy[] = [];

  names(kind: Fact['kind']): string[] {
    return this.facts.flatMap((fact) => (fact.kind === kind ? fact.name : []));
  }

  get live(): string[] {
    return this.datasets.filter((name) => !this.names('erased').includes(name));
  }

  get permitted(): string[] {
    return patients.filter((name) => !this.names('withdrawn').includes(name));
  }

  learn(...facts: readonly Fact[]): void {
    this.facts = [...new Set([...this.facts, ...facts])];
  }

  copyAt(path: string): Copy {
    return { path, datasets: this.datasets, facts: this.facts, log: this.log };
  }

  putBack({ datasets, facts, log }: Copy): void {
    this.datasets = datasets;
    this.learn(...facts);
    if (log !== this.log) this.learn({ kind: 'gap', name: '' });
  }

  loseLog(): void {
    this.log++;
    this.facts = [];
  }
}

type Step = {
  readonly site: Site;
  readonly model: Model;
  /** A name that no other step has. */
  readonly name: string;
  /** Returns one of the items, or none if there are none. */
  readonly pick: <Item>(items: readonly Item[]) => readonly Item[];
};

const operations: Readonly<Record<string, (step: Step) => Promise<void>>> = {
  async import({ site, model, name }) {
    await site.import(name);
    model.datasets = [...model.datasets, name];
  },
  async withdraw({ site, model, pick }) {
    for (const name of pick(model.permitted)) {
      const { notUndone, historyUnknownSinceMs } = (await site.withdraw(name)).certificate;
      const used = model.facts.filter(({ read }) => read?.patients.includes(name));
      // The patients of an erased dataset are no longer known, so its runs need not be listed.
      for (const run of used.filter(({ read }) => !model.names('erased').includes(read?.dataset ?? '')))
        expect(notUndone.map((listed) => listed.run)).toContain(run.name);
      for (const { run } of notUndone) expect(used.map((fact) => fact.name)).toContain(run);
      expect(historyUnknownSinceMs !== undefined).toBe(model.names('gap').length > 0);
      model.learn({ kind: 'withdrawn', name });
    }
  },
  async erase({ site, model, pick }) {
    for (const name of pick(model.live.slice(1))) {
      await eraseDataset(site.data, name, Date.now());
      model.learn({ kind: 'erased', name });
    }
  },
  async run({ site, model, name, pick }) {
    for (const dataset of pick(model.live))
      model.learn({ kind: 'run', name: await site.train(name, dataset), read: { dataset, patients: model.permitted } });
  },
  async export({ site, model, pick }) {
    for (const name of pick(model.names('run'))) {
      await site.export(name);
      model.learn({ kind: 'exported', name });
    }
  },
  async backUp({ site, model }) {
    model.backups.push(model.copyAt(await site.backUp()));
  },
  async restore({ site, model, pick }) {
    for (const backup of pick(model.backups)) {
      await site.restore(backup.path);
      model.putBack(backup);
    }
  },
  async moveToNewComputer({ site, model, pick }) {
    for (const backup of pick(model.backups)) {
      await site.restore(backup.path, temporaryFolder());
      model.loseLog();
      model.putBack(backup);
    }
  },
  async copyFolder({ site, model }) {
    model.tapes.push(model.copyAt(await site.save('vault')));
  },
  async rollBackFolder({ site, model, pick }) {
    for (const tape of pick(model.tapes)) {
      await site.putBack('vault', tape.path);
      model.putBack(tape);
    }
  },
  async loseLog({ site, model }) {
    await site.putBack('ledger', null);
    const stored = model.copyAt('');
    model.loseLog();
    model.putBack(stored);
  },
};

async function expectAgreement(site: Site, model: Model, trail: string): Promise<void> {
  const found: Record<string, readonly string[]> = {};
  for (const name of site.data.datasets.names()) {
    // An erasure whose attachment stayed with a lost log blocks the dataset instead of erasing it.
    const isBlocked = site.data.records.missingWithdrawals().some(({ id }) => id === name);
    if (!isBlocked && site.data.datasets.version(name, null).state !== 'removed')
      found[name] = (await site.inUse(name)).toSorted();
  }
  const exported = (await loggedReleases(site.plainLog)).map(({ run }) => run).toSorted();
  expect({ trail, found, exported }).toEqual({
    trail,
    found: Object.fromEntries(model.live.map((name) => [name, model.permitted])),
    exported: model.names('exported').toSorted(),
  });
}

const seeds = Array.from({ length: caseCount({ usual: 1, soak: 20 }) }, (_, at) => at + 1);

it.each(seeds)('agrees with the reference model in sequence %i', async (seed) => {
  const site = await Site.create();
  const model = new Model();
  // Every operation occurs three times, in a random order.
  const all = [1, 2, 3].flatMap(() => Object.entries(operations));
  const drawn = fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), { seed, numRuns: 1 }).flat();
  const choices = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: all.length });
  let trail = '';
  for (const [at, [title, operation]] of drawn.entries()) {
    trail += ` ${title}`;
    const pick: Step['pick'] = (items) => items.filter((_, place) => place === (choices[at] ?? 0) % items.length);
    await operation({ site, model, name: `step-${at}`, pick });
    await expectAgreement(site, model, trail);
  }
  expect(model.log).toBeGreaterThan(0);
});
