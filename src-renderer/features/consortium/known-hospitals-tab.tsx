// The Trust page's tab of known hospitals. It lists them for each consortium, forgets one, and replaces this hospital's identity.

import { useState, type ReactElement } from 'react';
import { confirmationCode, type ConsortiumView, type ServerCheck } from '../../../src-main/contract/index.ts';
import { BroughtIntoView } from '../../components/brought-into-view.tsx';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt, succeeds } from '../../app/attempt.ts';
import { detailOf } from '../../app/failures.ts';
import { hospitalNameOf, rolesOfHospital } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { Unread } from '../frame/unread.tsx';
import { useConsortia } from './use-consortia.ts';

type Member = ConsortiumView['members'][number];
type OfConsortium = { readonly consortium: ConsortiumView };

export function KnownHospitalsTab(): ReactElement {
  const { t } = useTexts();
  const { answer, failure } = useConsortia();
  const isLocked = useApp(({ vault }) => vault?.state === 'locked');
  const [told, setTold] = useState<readonly ServerCheck[] | null>(null);
  if (answer === null || failure !== null) return <Unread failure={failure} shapes={['table']} />;
  const { consortia } = answer;
  return (
    <div className="page">
      {told && <Replaced servers={told} />}
      {isLocked && <VaultUnlock />}
      {consortia.length > 0 && <p className="t2">{t('consortia.known.help')}</p>}
      {consortia.length === 0 && !isLocked && (
        <EmptyState icon="trust" title={t('consortia.known.emptyTitle')}>
          {t('consortia.known.empty')}
        </EmptyState>
      )}
      {consortia.map((consortium) => (
        <Card
          key={`${consortium.officeKey} ${consortium.hospital}`}
          title={t('consortia.known.consortium', { office: consortium.office })}
          tag={
            consortium.isSimulated && (
              <Tag tone="simulated" verdict="simulated">
                {t('components.simulatedMark')}
              </Tag>
            )
          }
          end={<ReplaceButton consortium={consortium} onReplaced={setTold} />}
        >
          <div className="stack loose">
            <OwnPlace consortium={consortium} />
            <Members consortium={consortium} />
          </div>
        </Card>
      ))}
    </div>
  );
}

function OwnPlace({ consortium: { officeKey, hospital, server, fingerprint } }: OfConsortium): ReactElement {
  const { t } = useTexts();
  const name = useApp(({ studies }) => {
    const study = studies?.find((one) => one.officeKey === officeKey && one.hospital === hospital);
    return study ? hospitalNameOf(rolesOfHospital(study, null), hospital) : hospital;
  });
  return (
    <KeyValues
      items={[
        { term: t('consortia.known.own'), value: name },
        { term: t('consortia.known.ownFingerprint'), value: fingerprint, isMono: true },
        { term: t('newStudy.fields.server'), value: server, isMono: true },
        { term: t('consortia.known.officeCode'), value: confirmationCode(officeKey), isMono: true },
      ]}
    />
  );
}

function Members({ consortium }: OfConsortium): ReactElement {
  const { t, format } = useTexts();
  const [asked, setAsked] = useState<Member | null>(null);
  const forget = async ({ hospital: member, name }: Member): Promise<void> => {
    setAsked(null);
    if (await succeeds(api.consortia.forgetMember({ consortium, member })))
      toasts.show({ message: t('consortia.forget.done', { name }) });
  };
  if (consortium.members.length === 0) return <p>{t('consortia.known.nobody')}</p>;
  return (
    <>
      <SimpleTable
        label={t('trust.tabs.hospitals')}
        rows={consortium.members}
        rowKey={({ hospital }) => hospital}
        columns={[
          {
            id: 'name',
            header: t('common.hospital'),
            isRowHeader: true,
            isWrapping: true,
            cell: ({ name, isRevoked }) => (
              <span className="name-with-tag">
                <span className="med">{name}</span>
                {isRevoked && <Tag tone="danger">{t('consortia.known.revoked')}</Tag>}
              </span>
            ),
          },
          {
            id: 'fingerprint',
            header: t('consortia.known.fingerprint'),
            isWrapping: true,
            cell: ({ fingerprint }) => <span className="mono">{fingerprint}</span>,
          },
          {
            id: 'confirmed',
            header: t('consortia.known.confirmed'),
            priority: 2,
            cell: ({ confirmedAtMs }) => format.dateOf(confirmedAtMs),
          },
          {
            id: 'forget',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (member) => (
              <Button
                size="sm"
                label={t('consortia.forget.of', { name: member.name })}
                onPress={() => setAsked(member)}
              >
                {t('consortia.forget.open')}
              </Button>
            ),
          },
        ]}
      />
      {asked && (
        <ConfirmDialog
          isDanger
          title={t('consortia.forget.title', { name: asked.name })}
          confirmLabel={t('consortia.forget.confirm')}
          onCancel={() => setAsked(null)}
          onConfirm={() => void forget(asked)}
        >
          {t('consortia.forget.text')}
        </ConfirmDialog>
      )}
    </>
  );
}

type ReplaceProps = OfConsortium & { readonly onReplaced: (servers: readonly ServerCheck[]) => void };

function ReplaceButton({ consortium, onReplaced }: ReplaceProps): ReactElement {
  const { t } = useTexts();
  const [state, setState] = useState<'closed' | 'asking' | 'pending'>('closed');
  const replace = async (): Promise<void> => {
    setState('pending');
    const servers = await attempt(api.consortia.replaceIdentity({ consortium }));
    setState('closed');
    if (servers !== undefined) onReplaced(servers);
  };
  return (
    <>
      <Button size="sm" isPending={state === 'pending'} onPress={() => setState('asking')}>
        {t('consortia.replace.open')}
      </Button>
      {state === 'asking' && (
        <ConfirmDialog
          isDanger
          title={t('consortia.replace.title')}
          confirmLabel={t('consortia.replace.confirm')}
          onCancel={() => setState('closed')}
          onConfirm={() => void replace()}
        >
          <div className="stack">
            <p>{t('consortia.replace.when')}</p>
            <p>{t('consortia.replace.revokes')}</p>
            <p>{t('consortia.replace.follows')}</p>
          </div>
        </ConfirmDialog>
      )}
    </>
  );
}

/** Says which servers have the revocation, and what the user still has to do. */
function Replaced({ servers }: { readonly servers: readonly ServerCheck[] }): ReactElement {
  const { t } = useTexts();
  const isTold = servers.every(({ failure }) => failure === null);
  return (
    <BroughtIntoView>
      <Note tone={isTold ? 'info' : 'caution'} title={t('consortia.replace.done')} isAlert>
        <ul className="sentences">
          {servers.map(({ office, failure }, at) => (
            <li key={at}>
              {failure === null
                ? t('consortia.replace.told', { office })
                : t('consortia.replace.notTold', { office, reason: detailOf(failure) })}
            </li>
          ))}
          <li>{t('consortia.replace.phone')}</li>
          <li>{t('consortia.replace.backUp')}</li>
        </ul>
      </Note>
    </BroughtIntoView>
  );
}
