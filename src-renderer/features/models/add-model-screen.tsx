// The form for adding a base model from a folder, a GGUF file or a hub. It only starts the job; the Settings page shows the downloading,
// checking and copying.

import { useRef, useState, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { TextField } from '../../components/text-field.tsx';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { describeFailure } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { ChooseFiles, nameOfChosen, type Chosen } from './choose-files.tsx';
import { HubFactsCard, HubFields, type HubChoice } from './hub-fields.tsx';
import { FailureText } from './failure-text.tsx';
import { hubRequests } from './hub-requests.ts';
import { isWhole, orNull, problemsOf, type ModelSource } from './model-form.ts';
import { UploadLine } from './upload-line.tsx';
import { useAdding } from './use-adding.ts';
import '../new-simulation/new-simulation.css';
import './models.css';

export function AddModelScreen(): ReactElement {
  const { t } = useTexts();
  const crumb = useSettingsCrumb();
  const shell = useApp(({ info }) => info?.shell ?? null);
  if (shell === null)
    return (
      <div className="page">
        <PageHeader title={t('models.adding.title')} help={t('models.adding.help')} breadcrumb={[crumb]} />
        <Loading shapes={['lines']} />
      </div>
    );
  return <AddModelForm hasDialog={shell === 'electron'} />;
}

function useSettingsCrumb(): { readonly label: string; readonly href: string } {
  const { t } = useTexts();
  return { label: t('app.places.settings'), href: formatPlace({ kind: 'settings' }) };
}

function AddModelForm({ hasDialog }: { readonly hasDialog: boolean }): ReactElement {
  const { t } = useTexts();
  const crumb = useSettingsCrumb();
  const [draft] = useState(() => hubRequests.store.getState().draft);
  const [way, setWay] = useState<ModelSource>(draft === null ? 'folder' : 'hub');
  const [chosen, setChosen] = useState<Readonly<Record<'folder' | 'gguf', Chosen | null>>>({
    folder: null,
    gguf: null,
  });
  const [hub, setHub] = useState<HubChoice>({
    repo: draft?.repo ?? '',
    revision: draft?.revision ?? 'main',
    file: draft?.file ?? '',
  });
  const [name, setName] = useState(draft?.name ?? '');
  const [isAsked, setAsked] = useState(false);
  const adding = useAdding();
  const form = useRef<HTMLFormElement>(null);

  const held = way === 'hub' ? null : chosen[way];
  const problems = problemsOf({ way, chosenName: nameOfChosen(held), name, repo: hub.repo });
  const wordsOf = (problem: (typeof problems)['chosen']): string | undefined =>
    !isAsked || problem === null ? undefined : t(`models.adding.${problem}`);
  const submit = (): void => {
    setAsked(true);
    if (!isWhole(problems)) {
      // After the errors have rendered, the focus moves to the first invalid field.
      window.requestAnimationFrame(() => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus());
      return;
    }
    if (way === 'hub')
      void adding.fromHub({
        repo: hub.repo.trim(),
        revision: orNull(hub.revision) ?? 'main',
        file: orNull(hub.file),
        name: orNull(name),
      });
    else if (held !== null) void adding.fromFiles(way, held, orNull(name));
  };
  return (
    <form
      className="page"
      ref={form}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <PageHeader
        title={t('models.adding.title')}
        help={t('models.adding.help')}
        breadcrumb={[crumb]}
        actions={
          <Button variant="primary" type="submit" isPending={adding.isBusy}>
            {t('models.adding.submit')}
          </Button>
        }
      />
      <UploadLine />
      {adding.failure === null ? null : <AddingFailed failure={adding.failure} isHub={way === 'hub'} />}
      <Card label={t('models.adding.way')}>
        <RadioGroup
          label={t('models.adding.way')}
          value={way}
          onChange={setWay}
          options={[
            { id: 'folder', title: t('models.adding.folder'), help: t('models.adding.folderHelp') },
            { id: 'gguf', title: t('models.adding.gguf'), help: t('models.adding.ggufHelp') },
            { id: 'hub', title: t('models.adding.hub'), help: t('models.adding.hubHelp') },
          ]}
        />
      </Card>
      <div className={way === 'hub' ? 'split even' : 'stack'}>
        <Card label={t(`models.adding.${way}`)}>
          <div className="stack loose model-fields">
            {way === 'hub' ? (
              <HubFields choice={hub} onChange={setHub} repoError={wordsOf(problems.repo)} />
            ) : (
              <ChooseFiles
                key={way}
                kind={way}
                hasDialog={hasDialog}
                chosen={chosen[way]}
                onChoose={(files) => setChosen((before) => ({ ...before, [way]: files }))}
                error={wordsOf(problems.chosen)}
              />
            )}
            <TextField
              label={t('models.adding.name')}
              help={t('models.adding.nameHelp')}
              value={name}
              onChange={setName}
              error={wordsOf(problems.name)}
              maxLength={200}
            />
            {way === 'hub' ? null : <p className="t2 sm">{t('models.adding.pickled')}</p>}
          </div>
        </Card>
        {way === 'hub' ? <HubFactsCard /> : null}
      </div>
    </form>
  );
}

function AddingFailed({ failure, isHub }: { readonly failure: FailureRecord; readonly isHub: boolean }): ReactElement {
  const { t } = useTexts();
  const { title } = describeFailure(t, failure);
  // For a hub request, `option-invalid` means that the model's ID, revision or file name is invalid, which the generic message would not
  // say.
  const isHubName = isHub && failure.code === 'option-invalid';
  return (
    <Note tone="danger" title={isHubName ? t('models.adding.repoRefused') : title} isAlert>
      <FailureText failure={failure} hasWords={!isHubName} />
    </Note>
  );
}
