// The page for creating a study: a form, followed by a preview of the terms as hospitals will read them. Nothing is written until the user
// has seen the terms.

import { useId, useState, type ReactElement } from 'react';
import {
  choicesOfForm,
  dayOf,
  decodeTerms,
  isLinearExtractor,
  likeSentence,
  messageFor,
  problemsOfForm,
  renderMessage,
  uncopiedFiles,
  withFormDefaults,
  type FailureRecord,
  type FormProblem,
  type OfficeRecord,
  type StudyDraft,
  type StudyForm,
  type StudyTerms,
} from '../../../src-main/contract/index.ts';
import { BroughtIntoView } from '../../components/brought-into-view.tsx';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { describeFailure, detailOf, failureOf } from '../../app/failures.ts';
import { formatPlace, go, type Place } from '../../app/places.ts';
import { useApp, useRunRecord } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useNewPassphrase } from '../data/use-new-passphrase.tsx';
import { Loading } from '../frame/loading.tsx';
import { MethodCard, useCutProblem } from '../new-simulation/method-card.tsx';
import { useModelProblem } from '../new-simulation/model-select.tsx';
import { OfficeUnlock } from '../office/office-passphrase.tsx';
import { hasConsortium, officeAccount } from '../office/office-status.ts';
import { AllTerms } from '../studies/all-terms.tsx';
import { CostCard } from '../studies/cost-card.tsx';
import { changeDraft, datasetSource } from '../studies/joining-draft.ts';
import { PlainTerms } from '../studies/plain-terms.tsx';
import { SimulatedStudyBanner } from '../studies/simulated-banner.tsx';
import { ConsortiumCard } from './consortium-card.tsx';
import { firstForm, furtherForm, repeatedForm } from './first-form.ts';
import { changeFormDraft, forgetFormDraft, useFormDraft } from './form-drafts.ts';
import { AboutCard, HospitalsCard, LearnedCard, ProtectionCard, ServerCard } from './study-cards.tsx';
import { HiddenOptionsCard } from './hidden-options-card.tsx';
import { TermDifferences } from './term-differences.tsx';
import '../data/data.css';
import './new-study.css';
import { allStudies, findStudy } from '../../app/study-roles.ts';

export function NewStudyScreen({ from }: Pick<Extract<Place, { kind: 'new-study' }>, 'from'>): ReactElement {
  const { t } = useTexts();
  const run = from !== null && 'run' in from ? from.run : null;
  const { record, failure } = useRunRecord(run);
  const registered = useApp((state) => state.registered) ?? [];
  const records = useApp((state) => state.governanceRecords) ?? [];
  const offices = useApp((state) => state.offices) ?? [];
  const models = useApp((state) => state.models) ?? [];
  const joined = useApp((state) => state.studies);
  const [today] = useState(() => dayOf(Date.now()));
  const studies = allStudies(joined, offices);
  const earlier = from !== null && 'study' in from ? findStudy(studies, from.study) : undefined;
  const named = from !== null && 'after' in from ? offices.find(({ id }) => id === from.after) : earlier?.office;
  const consortium = named && hasConsortium(named) ? named : null;
  if (run !== null && record === null && failure === null) return <Loading shapes={['lines']} />;
  const plan = record?.plan ?? null;
  const [name] = (from !== null && 'dataset' in from ? from.dataset : (plan?.data.fields['dataset'] ?? '')).split('@');
  const { card = null, toLabel } = registered.find((entry) => entry.card.dataset === name) ?? {};
  const description = toLabel?.description;
  const finding = description === undefined ? null : { description, purpose: t('newStudy.purposeOf', { description }) };
  const first = firstForm({
    run,
    plan,
    isShielded: record?.summary.method === 'shielded',
    card,
    finding,
    records,
    offices,
    models,
  });
  const blank = consortium?.study ? furtherForm(consortium.study.terms, consortium, models) : first;
  return (
    <NewStudy
      first={earlier?.terms ? repeatedForm(earlier.terms, earlier, { offices, models, studies, today }) : blank}
      consortium={consortium}
      earlier={earlier?.terms ?? null}
      dataset={card?.dataset}
      address={formatPlace({ kind: 'new-study', from })}
    />
  );
}

function NewStudy({
  first,
  dataset,
  earlier,
  consortium,
  address,
}: {
  readonly address: string;
  /** The terms of the study that is repeated. */
  readonly earlier: StudyTerms | null;
  /** The study whose consortium the new one can join. */
  readonly consortium: OfficeRecord | null;
  readonly first: StudyForm;
  readonly dataset: string | undefined;
}): ReactElement {
  const { t, format, language } = useTexts();
  const changed = useFormDraft(address);
  const [drafted, setDrafted] = useState<Extract<StudyDraft, { terms: unknown }> | null>(null);
  /** The problems that the office process found in addition to the form's own. Null until the user first asks for the terms. */
  const [found, setFound] = useState<readonly FormProblem[] | null>(null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const [isPending, setPending] = useState(false);
  const newPassphrase = useNewPassphrase();
  const passphraseForm = useId();
  const hasKeystore = useApp(({ vault }) => vault?.isKeystoreAvailable === true);
  const form = { ...first, ...changed };
  const isFurther = form.after !== undefined;
  const hasNewRealKey = drafted?.terms.isSimulated === false && !isFurther;
  const needsPassphrase = hasNewRealKey && !hasKeystore;
  const locked = isFurther && consortium && officeAccount(consortium).cause.kind === 'locked' ? consortium : null;
  const models = useApp((state) => state.models) ?? [];
  const model = models.find(({ name }) => name === form.model) ?? null;
  const isEncoder = (named: string): boolean =>
    !models.some(({ name, isGenerative }) => name === named && isGenerative);
  const cutProblem = useCutProblem(form.method, model);
  const blockedReason = useModelProblem(form) ?? cutProblem;
  const problems = found === null ? [] : [...problemsOfForm(form), ...found];
  const words = ({ code, what }: FormProblem): string =>
    code === 'combination'
      ? (messageFor(`combinations.${what}`, {}, language) ?? what)
      : t(`newStudy.problems.${code}`, { what });
  const act = async (work: () => Promise<void>): Promise<void> => {
    setPending(true);
    setFailure(null);
    await work().catch((error: unknown) => setFailure(failureOf(error)));
    setPending(false);
  };
  const showTerms = async (): Promise<void> => {
    setFound([]);
    if (problemsOfForm(form).length > 0 || blockedReason !== undefined) return;
    const draft = await api.office.draft(form);
    if ('problem' in draft) return setFound([draft.problem]);
    setDrafted(draft);
  };
  const make = async (): Promise<void> => {
    const passphrase = needsPassphrase ? newPassphrase.take() : undefined;
    if (passphrase === null) return;
    const { id } = await api.office.make({ ...form, ...(passphrase !== undefined && { passphrase }) });
    if (dataset !== undefined) changeDraft(id, { source: datasetSource(dataset) });
    go({ kind: 'study', id, tab: null });
    forgetFormDraft(address);
  };
  const create = (): void => {
    if (!isPending) void act(make);
  };
  const startAgain = (): void => {
    forgetFormDraft(address);
    setFound(null);
  };
  const breadcrumb = [{ label: t('studies.title'), href: formatPlace({ kind: 'studies' }) }];
  const failed = failure && (
    <BroughtIntoView>
      <Note tone="danger" title={describeFailure(t, failure).title} isAlert>
        {detailOf(failure)}
      </Note>
    </BroughtIntoView>
  );
  if (drafted !== null) {
    const { terms, differences, padBytes, notes } = drafted;
    // The differences from a repeated study have their own card.
    const before = isFurther && earlier === null ? consortium?.study : null;
    const study = {
      terms,
      hidingEpsilon: decodeTerms(terms).privacy?.epsilon ?? null,
      ...(before && { previous: { terms: before.terms } }),
    };
    return (
      <div className="page">
        {terms.isSimulated ? <SimulatedStudyBanner /> : null}
        <BroughtIntoView>
          <PageHeader title={terms.title} help={t('newStudy.termsHelp')} breadcrumb={breadcrumb} />
        </BroughtIntoView>
        {differences && <Note tone="info">{renderMessage(likeSentence(differences), language)}</Note>}
        {notes && <Note tone="caution">{notes.map((note) => renderMessage(note, language)).join(' ')}</Note>}
        {padBytes !== undefined && (
          <Note tone="info">{t('newStudy.padSize', { size: format.bytes(2 * padBytes) })}</Note>
        )}
        <PlainTerms study={study} />
        <AllTerms study={study} />
        {earlier && <TermDifferences earlier={earlier} terms={terms} />}
        <CostCard terms={terms} />
        {needsPassphrase && (
          <Card title={t('office.passphrase.title')}>
            <Form id={passphraseForm} className="stack loose vault-form" onSubmit={create}>
              <p>{t('office.passphrase.needed')}</p>
              {newPassphrase.fields}
            </Form>
          </Card>
        )}
        {hasNewRealKey && hasKeystore && <Note tone="info">{t('office.passphrase.inKeystore')}</Note>}
        {isFurther && <Note tone="info">{t('consortia.form.submits', { server: form.server })}</Note>}
        {locked && <OfficeUnlock id={locked.id} />}
        {failed}
        <div className="row wrap">
          <Button
            variant="primary"
            isPending={isPending}
            {...(needsPassphrase ? { type: 'submit', form: passphraseForm } : { onPress: create })}
            blockedReason={locked ? t('consortia.form.unlockFirst') : undefined}
            autoFocus
          >
            {t('newStudy.make')}
          </Button>
          <Button onPress={() => setDrafted(null)}>{t('newStudy.back')}</Button>
        </div>
      </div>
    );
  }
  const fields = {
    form,
    onChange: (change: Partial<StudyForm>): void => {
      changeFormDraft(address, withFormDefaults(form, change, isEncoder));
      setFound((before) => before && []);
    },
    errorOf: (field: FormProblem['field']): string | undefined =>
      problems.filter((one) => one.field === field).map(words)[0],
  };
  return (
    <Form className="page" onSubmit={() => void act(showTerms)}>
      <PageHeader
        title={t('app.places.new-study')}
        help={t(earlier ? 'question.repeatHelp' : isFurther ? 'consortia.form.help' : 'newStudy.help')}
        breadcrumb={breadcrumb}
        actions={changed && <Button onPress={startAgain}>{t('newStudy.startAgain')}</Button>}
      />
      {form.like === null ? null : (
        <Note tone="info" title={t('newStudy.like.title')}>
          {t('newStudy.like.text')}
        </Note>
      )}
      {earlier &&
        uncopiedFiles(earlier).map((name) => (
          <Note key={name} tone="caution">
            {t(`newStudy.repeat.uncopied.${name}`)}
          </Note>
        ))}
      <AboutCard {...fields} />
      <LearnedCard {...fields} />
      {!isLinearExtractor(form) && (
        <MethodCard
          method={form.method}
          onMethod={(method) => fields.onChange({ method })}
          adapter={form.adapter}
          onAdapter={(adapter) => fields.onChange({ adapter })}
          model={model}
          choices={choicesOfForm(form)}
          shieldingNote={<Note>{t('shielding.inStudy')}</Note>}
        />
      )}
      {consortium && <ConsortiumCard {...fields} earlier={consortium} />}
      {!isFurther && <ServerCard {...fields} />}
      <HospitalsCard {...fields} />
      <ProtectionCard {...fields} />
      <HiddenOptionsCard {...fields} />
      {problems.length === 0 ? null : (
        <Note tone="danger" title={t('newStudy.toChange')} isAlert>
          <ul>
            {problems.map((problem) => (
              <li key={problem.field}>
                <span className="med">{t(`newStudy.fields.${problem.field}`)}</span> <span>{words(problem)}</span>
              </li>
            ))}
          </ul>
        </Note>
      )}
      {failed}
      <div>
        <Button variant="primary" type="submit" isPending={isPending} blockedReason={blockedReason}>
          {t('newStudy.showTerms')}
        </Button>
      </div>
    </Form>
  );
}
