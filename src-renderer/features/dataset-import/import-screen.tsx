// The dataset import wizard. It first has the user unlock the vault and then leads through the pages. Input is kept when the user moves
// between pages, and is saved on this computer.

import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { ImportPage, ImportView } from '../../../src-main/contract/index.ts';
import { awaitsSteward } from '../../../src-main/contract/consent-reading.ts';
import { importSteps, unsignedImporter } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go } from '../../app/places.ts';
import { TypedTextContext } from '../../app/typed-text.ts';
import { keepImport, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { Loading } from '../frame/loading.tsx';
import { ChoosePage } from './choose-page.tsx';
import { FieldsPage } from './fields-page.tsx';
import { IdentifiersPage } from './identifiers-page.tsx';
import { answersOf, pagesOf } from './import-forms.ts';
import { PermissionPage } from './permission-page.tsx';
import { QuickStartProgress } from './quick-start-progress.tsx';
import { SignOffPage } from './sign-off-page.tsx';
import { SignedPage } from './signed-page.tsx';
import { SourcePage } from './source-page.tsx';
import { SplitPage } from './split-page.tsx';
import { useImportForms } from './use-import-forms.ts';
import type { PageProps } from './page-props.ts';
import { SignAndJoinPage } from '../studies/sign-and-join-page.tsx';
import { useStudyOfImport } from '../studies/joining-draft.ts';

type ImportScreenProps = { readonly id: string | null; readonly page: ImportPage | null };

export function ImportScreen({ id, page }: ImportScreenProps): ReactElement {
  const { t } = useTexts();
  const imports = useApp((state) => state.imports);
  const vault = useApp((state) => state.vault);
  if (vault?.state !== 'open')
    return (
      <div className="page">
        <PageHeader
          title={t('importing.source.title')}
          help={t('importing.source.help')}
          breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
        />
        <VaultUnlock />
      </div>
    );
  if (id === null) return <ChoosePage />;
  if (imports === null) return <Loading shapes={['table']} />;
  const view = imports.find((one) => one.id === id);
  if (view === undefined)
    return (
      <div className="page">
        <PageHeader title={t('importing.overline')} />
        <EmptyState
          icon="data"
          title={t('importing.missing.title')}
          actions={<Button onPress={() => go({ kind: 'home' })}>{t('app.places.home')}</Button>}
        >
          {t('importing.missing.text')}
        </EmptyState>
      </div>
    );
  if (page === null && unsignedImporter(view) !== null) return <QuickStartProgress view={view} />;
  if (view.state === 'signed') return <SignedPage view={view} />;
  // Coded label values and the patients' decisions are found only while the rows are read, and the page with the columns asks what they mean.
  const hasQuestions =
    page === 'identifiers' &&
    (awaitsSteward(view.facts.consent) || view.problems.some(({ code }) => code === 'label-values'));
  return <ImportPages key={id} view={view} page={hasQuestions ? 'fields' : (page ?? currentPage(view))} />;
}

function currentPage({ step }: ImportView): ImportPage {
  return importSteps.find(({ id }) => id === step)?.page ?? 'sign-off';
}

type ImportPagesProps = { readonly view: ImportView; readonly page: ImportPage };

function ImportPages({ view, page }: ImportPagesProps): ReactElement {
  const hospital = useApp(
    ({ governanceRecords }) => governanceRecords?.findLast((record) => record.kind === 'consent')?.hospital ?? '',
  );
  const kept = useImportForms(view, hospital);
  if (kept === null) return <Loading shapes={['table']} />;
  const { forms, change } = kept;
  return (
    <TypedTextContext
      value={{ typed: forms.typed, onType: (typed) => change({ typed: { ...forms.typed, ...typed } }) }}
    >
      <FilledPage view={view} page={page} forms={forms} change={change} />
    </TypedTextContext>
  );
}

function FilledPage({
  view,
  page,
  forms,
  change,
}: ImportPagesProps & Pick<PageProps, 'forms' | 'change'>): ReactElement {
  const [pendingSaves, setPendingSaves] = useState(0);
  const isSaving = pendingSaves > 0;
  const { id } = view;
  const study = useStudyOfImport(id);
  const shown = useRef(page);
  useEffect(() => {
    // The focused element was removed with the previous page, so the focus moves to the new heading.
    if (shown.current !== page) document.querySelector<HTMLElement>('main h1')?.focus();
    shown.current = page;
  }, [page]);
  const whileSaving: PageProps['whileSaving'] = async (work) => {
    setPendingSaves((count) => count + 1);
    return await work.finally(() => setPendingSaves((count) => count - 1));
  };
  const save: PageProps['save'] = async (more = {}) => {
    const given = { ...forms, ...more };
    // Sending the split settings early lets the enclave compute the split while the user fills in the permission.
    const early = page === 'identifiers' && {
      ...answersOf('split', given),
      ...(forms.isShort && answersOf('permission', given)),
    };
    const answers = { ...early, ...answersOf(page, given) };
    const saved = await whileSaving(attempt(api.imports.answer({ id, answers })));
    if (saved !== undefined) keepImport(saved);
    return saved;
  };
  const to = (target: ImportPage): void => go({ kind: 'import', id, page: target });
  const pages = pagesOf(forms, page);
  const [before = null, after = null] = [-1, 1].map((offset) => pages[pages.indexOf(page) + offset]);
  const props: PageProps = {
    view,
    forms,
    change,
    save,
    next: async () => {
      if ((await save()) !== undefined && after !== null) to(after);
    },
    isSaving,
    whileSaving,
    frame: {
      view,
      pages,
      isNewVersion: forms.task.isNewVersion === true,
      onPage: to,
      ...(before === null ? {} : { onBack: () => to(before) }),
      onClose: () => void save().then((saved) => (saved === undefined ? undefined : go({ kind: 'home' }))),
    },
  };
  switch (page) {
    case 'source':
      return <SourcePage {...props} />;
    case 'fields':
      return <FieldsPage {...props} />;
    case 'identifiers':
      return <IdentifiersPage {...props} />;
    case 'permission':
      return <PermissionPage {...props} />;
    case 'split':
      return <SplitPage {...props} />;
    case 'sign-off':
      return study ? <SignAndJoinPage {...props} study={study} /> : <SignOffPage {...props} />;
  }
}
