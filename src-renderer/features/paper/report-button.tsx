// The one Report button of a run or a study. It opens the report for a journal, whose page offers the other reports. Until there is a
// result, it offers those directly.

import type { ReactElement } from 'react';
import type { PaperSubject } from '../../../src-main/contract/index.ts';
import { go } from '../../app/places.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { allStudies, findStudy } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { Button } from '../../components/button.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { exportPage, exportReport } from '../frame/run-commands.ts';
import { exportStudyPage } from '../studies/study-commands.ts';
import { roundsDone } from '../studies/study-numbers.ts';

type SubjectProps = { readonly subject: PaperSubject };

export function ReportButton({ subject, isFinished }: SubjectProps & { readonly isFinished: boolean }): ReactElement {
  const { t } = useTexts();
  if (!isFinished) return <ReportMenu subject={subject} label={t('paper.open')} />;
  return <Button onPress={() => go({ kind: 'paper', subject })}>{t('paper.open')}</Button>;
}

export function ReportMenu({
  subject: { of, id },
  label,
}: SubjectProps & { readonly label: string }): ReactElement | null {
  const { t } = useTexts();
  const words = useRunMessages();
  const canPrint = useApp(({ info }) => info?.canPrintToPdf ?? false);
  const run = useApp(({ runs }) => (of === 'run' ? runs?.find((one) => one.id === id) : undefined));
  const [studies, offices] = [useApp((state) => state.studies), useApp((state) => state.offices)];
  const study = of === 'run' ? null : findStudy(allStudies(studies, offices), id)?.study;
  const saving = (kind: 'summary' | 'full', save: (format: 'html' | 'pdf') => Promise<void>) =>
    (canPrint ? (['html', 'pdf'] as const) : (['html'] as const)).map((format) => ({
      id: `${kind}-${format}`,
      label: t(`paper.${kind}`, { type: format.toUpperCase() }),
      act: () => void save(format),
    }));
  const items = [
    ...(run ? saving('summary', (format) => exportPage(id, words.name(run), format)) : []),
    ...(run ? saving('full', (format) => exportReport(id, format)) : []),
    ...(study && roundsDone(study) > 0 ? saving('summary', (format) => exportStudyPage(study, format)) : []),
    ...(of === 'office' && study?.state === 'finished'
      ? [{ id: 'own', label: t('paper.own'), act: () => go({ kind: 'paper', subject: { of: 'study', id: study.id } }) }]
      : []),
  ];
  if (items.length === 0) return null;
  return <MenuButton label={label} items={items} onAction={(key) => items.find((item) => item.id === key)?.act()} />;
}
