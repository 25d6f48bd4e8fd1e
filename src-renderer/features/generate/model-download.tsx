// Downloads the suggested generative model without leaving the page.

import { useState, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Link } from '../../components/link.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { readAll, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { formatPlace } from '../../app/places.ts';
import { FailureNote } from '../models/failure-text.tsx';
import { addFromHub } from '../models/hub-requests.ts';
import { JobUnderWay } from '../models/jobs-card.tsx';
import { hostOf, isEnded, suggestedGenerator as suggested } from '../models/model-facts.ts';

export function ModelDownload(): ReactElement | null {
  const { t, format } = useTexts();
  const mirror = useApp(({ settings }) => settings?.settings.hubMirror);
  const job = useApp(({ jobs }) => jobs.findLast(({ title }) => title === suggested?.repo));
  const [isAsking, setAsking] = useState(false);
  if (suggested === undefined || mirror === undefined) return null;
  if (job !== undefined && !isEnded(job)) return <JobUnderWay job={job} />;
  const { repo, downloadBytes } = suggested;
  const download = async (): Promise<void> => {
    setAsking(true);
    await attempt(addFromHub({ repo, revision: 'main', file: null, name: null }));
    if (job !== undefined) await attempt(api.models.dismissJob({ jobId: job.id }).then(readAll));
    setAsking(false);
  };
  const facts = { size: format.bytes(downloadBytes), host: hostOf(mirror) };
  return (
    <div className="stack">
      {job?.failure ? <FailureNote failure={job.failure} /> : null}
      <div className="own-file">
        <div className="grow">
          <h3>{repo.split('/').at(-1)}</h3>
          <p className="sm t2">{t('generate.suggested', facts)}</p>
        </div>
        <Link href={formatPlace({ kind: 'add-model' })}>{t('generate.otherModel')}</Link>
        <Button variant="primary" icon="download" isPending={isAsking} onPress={() => void download()}>
          {t(job?.failure ? 'common.tryAgain' : 'generate.download')}
        </Button>
      </div>
    </div>
  );
}
