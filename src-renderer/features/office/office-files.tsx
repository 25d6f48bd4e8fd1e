// The study office's cards for the files to send to each recipient and for the study's server, which this computer may be able to run.

import type { ReactElement } from 'react';
import { confirmationCode, hospitalNameIn, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { detailOf } from '../../app/failures.ts';
import { isOfficeOf } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { save, serve, takePart } from './office-commands.ts';
import { OfficeOffers } from './office-offers.tsx';
import { OfficePads } from './office-pads.tsx';
import { officeAccount } from './office-status.ts';

const invitationSuffix = '.cloister-study';
/** Returns the hospital that an invitation file is for, or null for the server operator's file. */
const hospitalOf = (file: string): string | null =>
  file.endsWith(invitationSuffix) ? file.slice(0, -invitationSuffix.length) : null;
const keyOf = (file: string): string => file;

/** Shows everything that the study office hands out. */
export function OfficeFiles({ record }: { readonly record: OfficeRecord }): ReactElement {
  return (
    <>
      {record.study?.padSizes && record.state !== 'over' && <OfficePads record={record} key={record.id} />}
      <OfficeOffers record={record} />
      <UnusedFiles record={record} />
    </>
  );
}

/** Lists the invitation and server files that have not been used yet. */
function UnusedFiles({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  const { id, study, view, serving } = record;
  const own = useApp(({ studies }) => studies?.find((one) => isOfficeOf(record, one))?.hospital);
  const joined = new Set(view?.hospitals.flatMap(({ hospital, state }) => (state === 'invited' ? [] : [hospital])));
  // After training, only a hospital that was invited to validate the model can still join.
  const awaited = new Set(view?.hospitals.flatMap(({ hospital, isAwaited }) => (isAwaited ? [hospital] : [])));
  const files = record.files.filter((file) => {
    const hospital = hospitalOf(file);
    // In a study with pads, the operator gets this file in a folder with the server's sides.
    if (hospital === null) return serving === null && view === null && !study?.padSizes;
    return view?.state === 'finished' ? awaited.has(hospital) && !joined.has(hospital) : !joined.has(hospital);
  });
  // While the key is locked, it is unknown which files have been used.
  if (study === null || officeAccount(record).cause.kind === 'locked' || files.length === 0) return null;
  return (
    <Card
      title={t('office.files.title')}
      help={t('office.files.help')}
      padding="none"
      end={
        <Button size="sm" icon="save" onPress={() => void save(id, 'send')}>
          {t('office.files.saveAll')}
        </Button>
      }
      foot={
        <p>
          {t('office.files.key')} <span className="key-code mono">{confirmationCode(study.officeKey)}</span>
        </p>
      }
    >
      <SimpleTable
        label={t('office.files.title')}
        rows={files}
        rowKey={keyOf}
        columns={[
          { id: 'file', header: t('office.files.file'), isRowHeader: true, isWrapping: true, cell: keyOf },
          {
            id: 'for',
            header: t('office.files.for'),
            isWrapping: true,
            cell: (file) => {
              const hospital = hospitalOf(file);
              if (hospital !== null) return t('office.files.hospital', { hospital: hospitalNameIn(record, hospital) });
              return t(
                `office.files.operator${study.terms.unattested ? 'Unattested' : study.isSimulated ? '' : 'Attested'}`,
                {
                  file,
                  server: study.server,
                },
              );
            },
          },
          {
            id: 'act',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (file) => {
              const hospital = hospitalOf(file);
              return (
                <>
                  {hospital === null || (own ?? hospital) !== hospital ? null : (
                    <Button size="sm" variant="quiet" onPress={() => void takePart(id, hospital)}>
                      {t('office.files.takePart')}
                    </Button>
                  )}{' '}
                  <Button size="sm" onPress={() => void save(id, { file })}>
                    {t('office.files.save')}
                  </Button>
                </>
              );
            },
          },
        ]}
      />
    </Card>
  );
}

export function OfficeServer({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, format } = useTexts();
  const { id, study, view, serving, servedBy, state } = record;
  const isShared = useApp(({ offices }) => servedBy !== undefined || offices?.some((one) => one.servedBy === id));
  if (study === null) return null;
  const policy = view?.policy ?? null;
  const isOn = serving !== null && serving.state !== 'failed';
  // Starting is not offered while another server is answering, because a second one would split the study in two.
  const mayStart = (study.canServe || servedBy !== undefined) && (state !== 'connected' || serving !== null);
  return (
    <Card
      title={t('common.server')}
      end={
        isOn || mayStart ? (
          <Button size="sm" isPending={serving?.state === 'starting'} onPress={() => void serve(id, !isOn)}>
            {t(isOn ? 'office.server.stop' : 'office.server.start')}
          </Button>
        ) : undefined
      }
    >
      <div className="stack">
        {isOn ? <p>{t('office.server.here')}</p> : null}
        {isShared === true && <p>{t('consortia.office.sharedServer')}</p>}
        {serving?.failure == null ? null : (
          <Verdict kind="failed">
            {serving.failure.code === 'server-unreachable'
              ? t('office.server.portTaken')
              : `${t('office.server.failed')} ${detailOf(serving.failure)}`}
          </Verdict>
        )}
        <KeyValues
          items={[
            { term: t('newStudy.fields.server'), value: study.server, isMono: true },
            { term: t('studies.terms.code'), value: confirmationCode(study.officeKey), isMono: true },
            { term: t('office.facts.key'), value: study.officeKey, isMono: true },
            policy !== null &&
              !study.terms.unattested && {
                term: t('office.facts.policy'),
                value: t('office.facts.policyValue', {
                  version: format.count(policy.version),
                  date: format.dateOf(Date.parse(policy.validUntil)),
                }),
              },
          ]}
        />
      </div>
    </Card>
  );
}
