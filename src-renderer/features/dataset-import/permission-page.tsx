// The import wizard's page for the ethics approval, legal basis and permitted uses of the data. A draft of the consent record updates next
// to the form, and is signed on the last page.

import { useState, type ReactElement } from 'react';
import {
  lawfulBases,
  type GovernanceRecord,
  type ImportView,
  type PermissionForm,
  needsApproval,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { ConsentRecord } from '../governance/consent-record.tsx';
import { NewApprovalDialog, NewStudyDialog } from '../governance/new-record-dialogs.tsx';
import { approvalsFor, firstDay, momentOf, recordDates, studiesOf } from '../governance/record-facts.ts';
import { UseFields } from '../governance/use-fields.tsx';
import { dateProblem, isWhole, problemsOf } from './import-forms.ts';
import { ImportFrame } from './import-frame.tsx';
import { useProblemMessages } from './problem-messages.ts';
import type { PageProps } from './page-props.ts';

export function PermissionPage(props: PageProps): ReactElement {
  const { view, forms, change, next, isSaving, frame } = props;
  const { t } = useTexts();
  const words = useProblemMessages();
  const { permission } = forms;
  const set = (changed: Partial<PermissionForm>): void => change({ permission: { ...permission, ...changed } });
  const isReady = permission.when !== null && isWhole('permission', forms);
  const records = useApp((state) => state.governanceRecords) ?? [];
  const problems = problemsOf('permission', withRecordDates(view, permission, records), forms);
  const blocking = problems.find(({ isBlocking }) => isBlocking);
  return (
    <ImportFrame
      {...frame}
      page="permission"
      title={t('importing.pages.permission')}
      help={t('importing.permission.help')}
      next={
        <Button
          variant="primary"
          isPending={isSaving}
          onPress={() => void next()}
          blockedReason={
            isReady ? (blocking === undefined ? undefined : words(blocking)) : t('importing.permission.incomplete')
          }
        >
          {t(forms.isShort ? 'importing.split.next' : 'importing.permission.next')}
        </Button>
      }
    >
      <RadioGroup
        label={t('importing.permission.when')}
        isLabelHidden
        value={permission.when}
        onChange={(when) => set({ when })}
        options={(['now', 'later'] as const).map((id) => ({
          id,
          title: t(`importing.permission.${id}`),
          help: t(`importing.permission.${id}Help`),
        }))}
      />
      {problems
        .filter(({ code, isBlocking }) => code !== 'permission-later' && !isBlocking)
        .map((problem) => (
          <Note key={problem.code} tone="caution">
            {words(problem)}
          </Note>
        ))}
      {permission.when === 'now' ? (
        <div className="split">
          <PermissionFields form={permission} onChange={set} />
          <Draft {...props} />
        </div>
      ) : null}
    </ImportFrame>
  );
}

type FieldsProps = {
  readonly form: PermissionForm;
  readonly onChange: (changed: Partial<PermissionForm>) => void;
};

/** Adds the dates of the selected governance records to the view, so that they can be validated before anything is saved. */
function withRecordDates(view: ImportView, form: PermissionForm, records: readonly GovernanceRecord[]): ImportView {
  return { ...view, facts: { ...view.facts, records: recordDates(form, records) } };
}

/**
 * The fields for the study, approval, legal basis and permitted uses. They are also used for a dataset that was imported without a
 * permission.
 */
export function PermissionFields({ form, onChange }: FieldsProps): ReactElement {
  const { t, format } = useTexts();
  const [adding, setAdding] = useState<'study' | 'approval' | null>(null);
  const records = useApp((state) => state.governanceRecords) ?? [];
  const studies = studiesOf(records);
  const study = studies.find(({ id }) => id === form.study) ?? null;
  const words = useProblemMessages();
  const wrongDate = dateProblem(form, records);
  const approvals = approvalsFor(records, form.study);
  const chooseStudy = (id: string): void => onChange({ study: id, approval: null, validUntil: '' });
  const chooseApproval = (id: string, validUntil: string): void =>
    onChange({ approval: id, validUntil: firstDay(validUntil, study?.endsOn ?? validUntil) });
  return (
    <div className="stack loose">
      <Card title={t('importing.permission.basisTitle')}>
        <div className="stack loose">
          <Select
            label={t('importing.permission.basis')}
            help={t('importing.permission.basisHelp')}
            value={form.lawfulBasis}
            onChange={(lawfulBasis) => onChange({ lawfulBasis })}
            options={lawfulBases.map((id) => ({ id, label: t(`governance.bases.${id}`) }))}
          />
        </div>
      </Card>
      <Card title={t('importing.permission.ethics')}>
        <div className="stack loose">
          <TextField
            label={t('importing.permission.hospital')}
            value={form.hospital}
            maxLength={300}
            isRequired
            onChange={(hospital) => onChange({ hospital })}
          />
          <div className="with-button">
            <Select
              label={t('importing.permission.study')}
              placeholder={t('importing.permission.chooseStudy')}
              value={form.study}
              onChange={chooseStudy}
              options={studies.map(({ id, title }) => ({ id, label: title }))}
            />
            <Button onPress={() => setAdding('study')}>{t('governance.study.new')}</Button>
          </div>
          {study === null || !(needsApproval(form.lawfulBasis) || form.approval) ? null : (
            <div className="with-button">
              <Select
                label={t('importing.permission.approval')}
                placeholder={t('importing.permission.chooseApproval')}
                value={form.approval}
                onChange={(id) => chooseApproval(id, approvals.find((one) => one.id === id)?.validUntil ?? '')}
                options={approvals.map(({ id, number, validUntil }) => ({
                  id,
                  label: t('importing.permission.approvalOption', {
                    number,
                    until: format.dateOf(momentOf(validUntil)),
                  }),
                }))}
              />
              <Button onPress={() => setAdding('approval')}>{t('governance.approval.new')}</Button>
            </div>
          )}
          <TextField
            label={t('importing.permission.until')}
            type="date"
            value={form.validUntil}
            onChange={(validUntil) => onChange({ validUntil })}
            error={wrongDate === null ? undefined : words(wrongDate)}
          />
        </div>
      </Card>
      <Card title={t('importing.permission.useTitle')}>
        <UseFields
          value={form.permittedUse}
          onChange={(permittedUse) => onChange({ permittedUse: permittedUse.map((use) => ({ ...use })) })}
          study={study}
        />
      </Card>
      {adding === 'study' ? (
        <NewStudyDialog
          onClose={() => setAdding(null)}
          onAdded={({ id }) => {
            setAdding(null);
            chooseStudy(id);
          }}
        />
      ) : null}
      {adding === 'approval' && study !== null ? (
        <NewApprovalDialog
          study={study}
          onClose={() => setAdding(null)}
          onAdded={({ id, validUntil }) => {
            setAdding(null);
            chooseApproval(id, validUntil);
          }}
        />
      ) : null}
    </div>
  );
}

export function Draft({ view, forms }: Pick<PageProps, 'view' | 'forms'>): ReactElement {
  const { t, format } = useTexts();
  const records = useApp((state) => state.governanceRecords) ?? [];
  const { permission, task } = forms;
  const { reading, split } = view.facts;
  const rows = split === null ? (reading?.rows ?? 0) : split.rows.train + split.rows.validation + split.rows.test;
  const years = reading?.years ?? null;
  return (
    <ConsentRecord
      caption={t('importing.permission.record')}
      hospital={permission.hospital}
      rows={format.count(rows)}
      // The default noun is translated. An answers file without a noun stores it in the singular.
      noun={['rows', 'row'].includes(task.noun) ? t('importing.permission.rows') : task.noun}
      years={
        years === null
          ? ''
          : t('importing.permission.years', {
              years: years.from === years.to ? String(years.from) : `${years.from}–${years.to}`,
            })
      }
      study={studiesOf(records).find(({ id }) => id === permission.study)?.title ?? ''}
      until={permission.validUntil === '' ? '' : format.dateOf(momentOf(permission.validUntil))}
    />
  );
}
