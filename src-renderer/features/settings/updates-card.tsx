// The settings card for the update source and the update status. The IT department provides the source, and the user decides when to
// download and install.

import { useState, type ReactElement } from 'react';
import { updateSourceSchema, type AppInfo, type Settings, type Updates } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/form.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SettingCard } from './setting-card.tsx';
import { useSaver, type Saver } from './use-saver.ts';

type UpdatesCardProps = { readonly settings: Settings; readonly info: AppInfo };

export function UpdatesCard({ settings, info }: UpdatesCardProps): ReactElement {
  const { t } = useTexts();
  const { isSaved, save } = useSaver(t('settings.updates.title'));
  const updates = useApp((state) => state.updates);
  const obstacle = info.shell === 'browser' ? 'browser' : (updates?.obstacle ?? null);
  return (
    <SettingCard title={t('settings.updates.title')} help={t('settings.updates.help')} isSaved={isSaved}>
      {obstacle === null ? (
        <>
          <PlaceForm place={settings.updateSource} save={save} />
          {updates === null || updates.state === 'off' ? null : (
            <>
              <hr className="rule" />
              <Found updates={updates} />
            </>
          )}
        </>
      ) : (
        <p className="t2 sm">{t(`settings.updates.obstacles.${obstacle}`)}</p>
      )}
    </SettingCard>
  );
}

/** The update source field, saved with Enter or its button. An invalid value stays in the field with an error. */
function PlaceForm({ place, save }: { readonly place: string; readonly save: Saver['save'] }): ReactElement {
  const { t } = useTexts();
  /** The unsaved input, or null if the field shows the saved value. */
  const [draft, setDraft] = useState<string | null>(null);
  const [isRefused, setRefused] = useState(false);
  const text = (draft ?? place).trim();
  const keep = async (): Promise<void> => {
    const isUsable = updateSourceSchema.safeParse(text).success;
    setRefused(!isUsable);
    if (isUsable && (await save(api.settings.change({ updateSource: text })))) setDraft(null);
  };
  return (
    <Form onSubmit={() => void keep()}>
      <TextField
        label={t('settings.updates.place')}
        help={t('settings.updates.placeHelp')}
        isMono
        maxLength={500}
        value={draft ?? place}
        onChange={(next) => {
          setDraft(next);
          setRefused(false);
        }}
        error={isRefused ? t('settings.updates.placeRefused') : undefined}
      />
      {text === place ? null : (
        <div className="row wrap">
          <Button type="submit">{t(text === '' ? 'settings.updates.placeClear' : 'settings.updates.placeSave')}</Button>
        </div>
      )}
    </Form>
  );
}

function Found({ updates }: { readonly updates: Updates }): ReactElement {
  const { t, format } = useTexts();
  const { state, problem, checkedAtMs, fraction } = updates;
  const version = updates.version ?? '';
  if (state === 'checking') return <ProgressLine label={t('settings.updates.checking')} />;
  if (state === 'downloading')
    return (
      <ProgressLine
        label={t('settings.updates.downloading', { version })}
        value={fraction ?? 0}
        count={format.percent(fraction ?? 0, 0)}
      />
    );
  const checked = checkedAtMs === null ? '' : t('settings.updates.checkedAt', { time: format.time(checkedAtMs) });
  const found = {
    off: '',
    idle: problem === null ? t('settings.updates.notChecked') : '',
    newest: t('settings.updates.newest'),
    available: t('settings.updates.available', { version }),
    ready: t('settings.updates.ready', { version }),
  }[state];
  return (
    <div className="stack">
      {problem === null ? null : (
        <Note tone="caution" isAlert>
          {t(`settings.updates.problems.${problem}`)}
        </Note>
      )}
      <p className="sm" role="status">
        <span className="med">{found}</span> <span className="t2">{checked}</span>
      </p>
      <div className="row wrap">
        {state === 'available' ? (
          <Button variant="primary" onPress={() => void attempt(api.updates.download())}>
            {t('settings.updates.download')}
          </Button>
        ) : null}
        {state === 'ready' ? (
          <Button variant="primary" onPress={() => void attempt(api.updates.install())}>
            {t('settings.updates.install')}
          </Button>
        ) : (
          <Button icon="redo" onPress={() => void attempt(api.updates.check())}>
            {t('settings.updates.check')}
          </Button>
        )}
      </div>
    </div>
  );
}
