// The numbered schema migrations of the vault's database. A released migration is never changed; a later one corrects it.

export type Migration = { readonly version: number; readonly sql: string };

export const migrations: readonly Migration[] = [
  // Dataset versions, their uses and the models trained on them.
  {
    version: 1,
    sql: `
  create table dataset_version (dataset text not null, version integer not null, state text not null, card text not null,
    primary key (dataset, version)) without rowid;
  create table dataset_use (run text not null, dataset text not null, version integer not null, kind text not null,
    study text not null, started_at_ms real not null, first_round integer, last_round integer, rows_used integer not null,
    primary key (run, dataset, version),
    foreign key (dataset, version) references dataset_version (dataset, version)) without rowid;
  create table run_model (run text not null, round integer not null, sha256 text not null, primary key (run, round)) without rowid;
`,
  },
  // Governance records (studies, approvals, agreements, consents), the exclusion list and withdrawal certificates.
  {
    version: 2,
    sql: `
  create table record (id text primary key, kind text not null, body text not null, added_at_ms real not null) without rowid;
  create table opt_out (dataset text not null, person text not null, at_ms real not null, certificate text not null,
    primary key (dataset, person)) without rowid;
  create table certificate (id text primary key, body text not null) without rowid;
`,
  },
  // Adds the time at which a run's use of a dataset ended, and the withdrawal that stops the run. A running job checks for such a
  // withdrawal before each round.
  {
    version: 3,
    sql: `
  alter table dataset_use add column ended_at_ms real;
  alter table dataset_use add column stopped_by text;
`,
  },
  // A run's folder, which distinguishes a killed run from a running one, and the run that it retrains.
  {
    version: 4,
    sql: `
  alter table dataset_use add column folder text;
  alter table dataset_use add column again_for text;
  alter table dataset_use add column again_certificate text;
`,
  },
  // A cache of each version's remaining rows, so that they are counted once per withdrawal. `on_list` is the length of the exclusion list
  // at the time of counting.
  {
    version: 5,
    sql: `
  create table rows_left (dataset text not null, version integer not null, on_list integer not null, people integer not null,
    train integer not null, validation integer not null, test integer not null,
    primary key (dataset, version)) without rowid;
`,
  },
  // Adds tables that preserve privacy accounts: the person and text hashes of erased datasets and, in a backup, the accounts' audit log
  // entries.
  {
    version: 6,
    sql: `
  create table erased_mark (dataset text not null, kind text not null, mark real not null,
    primary key (dataset, kind, mark)) without rowid;
  create table account_entry (place integer primary key, hash text not null unique, event text not null);
`,
  },
  // Runs that began before datasets about the same people shared a privacy account continue under their own dataset's budget only.
  {
    version: 7,
    sql: `
  alter table dataset_use add column has_own_account integer not null default 0;
  update dataset_use set has_own_account = 1;
`,
  },
  // The labels that users assign to the rows of an unlabelled version.
  {
    version: 8,
    sql: `
  create table given_label (place integer primary key autoincrement, dataset text not null, version integer not null,
    row integer not null, state text not null, labels text not null, labeller text not null, is_proposed integer not null,
    person text, at_ms real not null, unique (dataset, version, row),
    foreign key (dataset, version) references dataset_version (dataset, version));
`,
  },
  // Records which encrypted file holds a version's per-row hashes (registry/row-marks.ts), and whether a run's folder may still hold DP
  // noise keys (registry/run-secrets.ts).
  {
    version: 9,
    sql: `
  create table row_marks (content text primary key, marks text not null) without rowid;
  alter table dataset_use add column secrets text not null default 'kept';
`,
  },
  // The review of labels: the original annotator of a corrected label, the labels that a reviewer has confirmed, and a second annotator's
  // labels. The latter are stored with a copy of the first label, so that later corrections do not change the measured agreement. The
  // trigger erases both tables' rows together with their dataset.
  {
    version: 10,
    sql: `
  alter table given_label add column corrected_from text;
  create table reviewed_label (dataset text not null, version integer not null, row integer not null, labels text not null,
    reviewer text not null, person text, at_ms real not null, primary key (dataset, version, row),
    foreign key (dataset, version) references dataset_version (dataset, version)) without rowid;
  create table second_label (place integer primary key autoincrement, dataset text not null, version integer not null,
    row integer not null, first_labels text not null, first_labeller text not null, state text not null, labels text not null,
    labeller text not null, is_final integer not null, resolved_by text, person text, at_ms real not null,
    unique (dataset, version, row), foreign key (dataset, version) references dataset_version (dataset, version));
  create trigger erase_review after update of state on dataset_version when new.state = 'removed' begin
    delete from reviewed_label where dataset = new.dataset and version = new.version;
    delete from second_label where dataset = new.dataset and version = new.version;
  end;
`,
  },
  // The values of a form that a person has reviewed (registry/reviewed-forms.ts).
  { version: 11, sql: 'alter table given_label add column outcome text;' },
  // Half-filled forms (registry/form-drafts.ts). The trigger erases them together with their dataset.
  {
    version: 12,
    sql: `
  create table form_draft (dataset text not null, version integer not null, row integer not null, entries text not null, person text,
    primary key (dataset, version, row), foreign key (dataset, version) references dataset_version (dataset, version)) without rowid;
  create trigger erase_drafts after update of state on dataset_version when new.state = 'removed' begin
    delete from form_draft where dataset = new.dataset and version = new.version;
  end;
`,
  },
  // The user's own record IDs and the predictions in a dataset's table (registry/row-values.ts).
  {
    version: 13,
    sql: `
  create table row_id (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create table row_prediction (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create table table_model (dataset text primary key, body text not null) without rowid;
  create trigger erase_table after update of state on dataset_version when new.state = 'removed' begin
    delete from row_id where dataset = new.dataset and version = new.version;
    delete from row_prediction where dataset = new.dataset and version = new.version;
    delete from table_model where dataset = new.dataset;
  end;
`,
  },
  // The REDCap event and instance of each row that has a record ID (registry/row-values.ts).
  {
    version: 14,
    sql: `
  create table row_place (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create trigger erase_places after update of state on dataset_version when new.state = 'removed' begin
    delete from row_place where dataset = new.dataset and version = new.version;
  end;
`,
  },
  // The probabilities, passage and notes of each prediction in a table (registry/table/stored-predictions.ts).
  {
    version: 15,
    sql: `
  create table row_detail (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create trigger erase_details after update of state on dataset_version when new.state = 'removed' begin
    delete from row_detail where dataset = new.dataset and version = new.version;
  end;
`,
  },
  // The earlier values of a row (registry/table/row-history.ts), and the choices of an import (registry/additions/import-choices.ts).
  {
    version: 16,
    sql: `
  create table row_history (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create table import_choices (dataset text primary key, body text not null) without rowid;
  create trigger erase_history after update of state on dataset_version when new.state = 'removed' begin
    delete from row_history where dataset = new.dataset and version = new.version;
    delete from import_choices where dataset = new.dataset;
  end;
`,
  },
  // The copy of the audit entries that must outlive their log, which takes over a backup's privacy accounts (registry/history).
  {
    version: 17,
    sql: `
  create table history_entry (place integer primary key, origin text not null unique, action text not null, at_ms real not null,
    event text not null);
  create index history_by_action on history_entry (action);
  insert into history_entry select place, hash, event ->> 'action', 0, event from account_entry;
  drop table account_entry;
  create table log_bookmark (id integer primary key, segment integer not null, line integer not null, hash text not null,
    at text not null);
  create table missing_withdrawal (id text primary key, kind text not null, dataset text, at_ms real not null) without rowid;
`,
  },
  // The register of patients' decisions, which takes over the exclusion list (registry/consent).
  {
    version: 18,
    sql: `
  create table register_item (place integer primary key autoincrement, id text not null unique, body text not null);
  insert into register_item (id, body)
    select certificate || ' ' || dataset || ' ' || at_ms, json_object('kind', 'entry', 'decision', 'refused',
      'source', json_object('kind', 'withdrawal'),
      'scope', json(iif(dataset = '', '{"kind":"all","foundIn":[]}', json_object('kind', 'dataset', 'dataset', dataset))),
      'decidedAtMs', null, 'untilMs', null, 'recordedAtMs', at_ms, 'certificate', certificate,
      'patients', group_concat(substr(person, 1, 13), ''))
    from opt_out group by certificate, dataset, at_ms;
  drop table opt_out;
  drop table rows_left;
  alter table dataset_use add column skipped_rows text;
  create table unstored_patient (dataset text not null, version integer not null, person integer not null, stored integer,
    primary key (dataset, version, person)) without rowid;
  create table id_widths (dataset text primary key, widths text not null) without rowid;
  create table deleted_id (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create table withheld_row (dataset text not null, version integer not null, row integer not null, value text not null,
    person text, stored text, primary key (dataset, version, row)) without rowid;
  create table withheld_until (revision integer not null);
  insert into withheld_until values (0);
  create trigger erase_withheld after update of state on dataset_version when new.state = 'removed' begin
    delete from unstored_patient where dataset = new.dataset and version = new.version;
    delete from deleted_id where dataset = new.dataset and version = new.version;
    delete from withheld_row where dataset = new.dataset and version = new.version;
  end;
`,
  },
  // The files of a dataset, and what FHIR exports have said about its letters (registry/additions).
  {
    version: 19,
    sql: `
  create table dataset_file (place integer primary key, dataset text not null, version integer not null, body text not null,
    ranges text not null);
  create table removed_file (dataset text not null, file text not null, reverted_at_ms real, primary key (dataset, file)) without rowid;
  create table letter_state (dataset text not null, resource integer not null, kind text not null, file text not null,
    recency real not null, primary key (dataset, resource, kind, file)) without rowid;
  create trigger erase_files after update of state on dataset_version when new.state = 'removed' begin
    delete from dataset_file where dataset = new.dataset;
    delete from letter_state where dataset = new.dataset;
  end;
`,
  },
  // The consent with which a run began (registry/consent/run-consent.ts).
  { version: 20, sql: 'alter table dataset_use add column consent text;' },
  // How each dataset's files are read for consent (registry/consent-sources/kept-consent.ts).
  {
    version: 21,
    sql: `
  create table consent_reading (dataset text primary key, at_ms real not null, kept text not null);
  create trigger erase_reading after update of state on dataset_version when new.state = 'removed' begin
    delete from consent_reading where dataset = new.dataset;
  end;
`,
  },
  // The identifiers that reviewers have redacted (registry/questions/missed-words.ts).
  {
    version: 22,
    sql: `
  create table missed_words (dataset text not null, words text not null, pending_rows text, primary key (dataset, words)) without rowid;
  create trigger erase_missed after update of state on dataset_version when new.state = 'removed' begin
    delete from missed_words where dataset = new.dataset;
  end;
`,
  },
  // The erasures of letters that have been carried out, and the files that they have yet to delete (registry/erasure).
  // Release 0.5.0 must refuse this version in any case, because it would ignore revoked decisions and the new fields of stored records.
  {
    version: 23,
    sql: `
  create table finished_erasure (id text primary key) without rowid;
  create table replaced_file (content text primary key) without rowid;
`,
  },
  // The hospital's identity, and its consortia (registry/member-book.ts).
  { version: 24, sql: 'create table member_book (id integer primary key check (id = 1), body text not null);' },
  // The exact sums that the hospital has added to (registry/history/stored-sums.ts).
  {
    version: 25,
    sql: 'create table exact_sum (place integer primary key, id text not null unique, body text not null);',
  },
];
