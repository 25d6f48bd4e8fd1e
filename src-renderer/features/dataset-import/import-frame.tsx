// The layout shared by all pages of the import wizard: the step list with a summary of each decision, the page and the navigation buttons.
// It announces the current step to screen readers.

import { useState, type ReactElement, type ReactNode } from 'react';
import { importPages, type ImportPage, type ImportView, type ImportForms } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import type { Step } from '../../components/step-list.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { WizardFrame } from '../../components/wizard-frame.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { studiesOf } from '../governance/record-facts.ts';
import { columnCounts, isPageDone } from './import-forms.ts';
import './import.css';
import { Disclosure } from '../../components/disclosure.tsx';

type ImportFrameProps = {
  /** Null if no file has been chosen yet. */
  readonly view: ImportView | null;
  readonly page: ImportPage;
  readonly pages?: readonly ImportPage[];
  readonly isNewVersion?: boolean;
  readonly title: string;
  readonly help?: ReactNode;
  readonly children: ReactNode;
  readonly hint?: ReactNode;
  readonly next?: ReactNode;
  readonly onPage?: (page: ImportPage) => void;
  readonly onBack?: () => void;
  readonly onClose?: () => void;
};

export function ImportFrame(props: ImportFrameProps): ReactElement {
  const {
    view,
    page,
    pages = importPages,
    isNewVersion,
    title,
    help,
    children,
    hint,
    next,
    onPage,
    onBack,
    onClose,
  } = props;
  const { t, format } = useTexts();
  useAnnounce(
    t('importing.at', {
      number: format.count(pages.indexOf(page) + 1),
      steps: format.count(pages.length),
      page: t(`importing.pages.${page}`),
    }),
    { topic: `import ${page}` },
  );
  return (
    <WizardFrame
      overline={t(isNewVersion ? 'data.card.newVersionTitle' : 'importing.overline')}
      title={view?.answers.task?.title ?? view?.fileName ?? t('importing.nothing')}
      stepsLabel={t('importing.steps')}
      steps={useSteps(view, page, pages)}
      onSelectStep={(id) => {
        const chosen = pages.find((one) => one === id);
        if (chosen !== undefined) onPage?.(chosen);
      }}
      note={page === pages[0] ? t('importing.saved') : undefined}
      footStart={
        view === null ? null : (
          <>
            <Button variant="quiet" onPress={() => onClose?.()}>
              {t('importing.saveAndClose')}
            </Button>
            <Discard id={view.id} />
          </>
        )
      }
      footEnd={
        <>
          {hint === undefined ? null : <span className="t2 sm">{hint}</span>}
          {onBack === undefined ? null : <Button onPress={onBack}>{t('importing.back')}</Button>}
          {next}
        </>
      }
    >
      <PageHeader title={title} help={help} />
      {children}
    </WizardFrame>
  );
}

export function Discard({ id }: { readonly id: string }): ReactElement {
  const { t } = useTexts();
  const [isAsked, setAsked] = useState(false);
  const discard = async (): Promise<void> => {
    setAsked(false);
    if (await succeeds(api.imports.cancel({ id }))) go({ kind: 'home' });
  };
  return (
    <>
      <Button variant="quiet" onPress={() => setAsked(true)}>
        {t('importing.remove')}
      </Button>
      <ConfirmDialog
        isOpen={isAsked}
        isDanger
        title={t('importing.removeTitle')}
        confirmLabel={t('importing.remove')}
        onConfirm={() => void discard()}
        onCancel={() => setAsked(false)}
      >
        {t('importing.removeText')}
      </ConfirmDialog>
    </>
  );
}

function useSteps(view: ImportView | null, page: ImportPage, pages: readonly ImportPage[]): readonly Step[] {
  const { t } = useTexts();
  const details = useDetails(view);
  return pages.map((id) => {
    const state = id === page ? 'now' : view !== null && isPageDone(id, view.answers) ? 'done' : 'todo';
    return {
      id,
      title: t(`importing.pages.${id}`),
      state,
      detail: state === 'done' && page !== 'sign-off' ? details(id) : undefined,
    };
  });
}

/** Returns a function that summarises in a few words what was decided on a page. */
function useDetails(view: ImportView | null): (page: ImportPage) => string | undefined {
  const { t, say, format } = useTexts();
  const records = useApp((state) => state.governanceRecords) ?? [];
  if (view === null) return () => undefined;
  const { facts, answers } = view;
  return (page) => {
    switch (page) {
      case 'source':
        return facts.source === null
          ? undefined
          : t('importing.details.source', {
              kind: say(`importing.source.kinds.${facts.source.kind}`),
              rows: format.count(facts.reading?.rows || facts.source.rowsEstimate),
            });
      case 'fields': {
        const all = facts.source?.columns.length ?? 0;
        const { used } = columnCounts(all, answers.fields?.columns ?? {});
        return t('importing.details.fields', { used: format.count(used), all: format.count(all) });
      }
      case 'identifiers': {
        const found = (facts.reading?.identifiers ?? []).filter(({ findings }) => findings > 0);
        const kept = found.filter((one) => answers.identifiers?.decisions[one.class] === 'keep');
        const keptIds = facts.reading?.recordIds?.rows ?? 0;
        const count = (rows: typeof found): string =>
          format.count(rows.reduce((sum, { findings }) => sum + findings, keptIds));
        return t('importing.details.identifiers', { found: count(found), kept: count(kept) });
      }
      case 'permission': {
        const { permission } = answers;
        if (permission?.when !== 'now') return t('importing.details.later');
        return studiesOf(records).find(({ id }) => id === permission.study)?.title ?? permission.study;
      }
      case 'split':
        return facts.split === null
          ? undefined
          : t('importing.details.split', {
              train: format.count(facts.split.rows.train),
              validation: format.count(facts.split.rows.validation),
              test: format.count(facts.split.rows.test),
            });
      case 'sign-off':
        return undefined;
    }
  };
}

/** Holds rarely needed settings, which a short import collapses. */
export function MoreSettings({
  isShort,
  children,
}: Pick<ImportForms, 'isShort'> & { readonly children: ReactNode }): ReactNode {
  const { t } = useTexts();
  return isShort ? <Disclosure title={t('runs.newSimulation.more')}>{children}</Disclosure> : children;
}
