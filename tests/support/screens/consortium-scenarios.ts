// Made-up states of a consortium: a hospital's offers, known hospitals and members' card, and a study office's further studies.

import type {
  ConsortiumView,
  OfficeRecord,
  OfficeView,
  ServerCheck,
  StudyView,
} from '../../../src-main/contract/index.ts';
import { identityCode, membersCode } from '../../../src-enclave/common/schemas/study/key-code.ts';
import type { MembersView } from '../../../src-enclave/common/schemas/study/members.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { officeOf } from './office-scenarios.ts';
import { finishedStudy, invitedStudy, studyProgress, studyView } from './study-views.ts';
import { sentence } from '../../../src-enclave/common/i18n/message.ts';

const names = { ash: 'St. Mary’s Hospital', birch: 'North Clinic', cedar: 'Universitätsklinikum Köln' };
const office = 'Northfield Research Office';
const fingerprintOf = (hospital: string): string => identityCode(Buffer.alloc(32, hospital).toString('base64'));

function inConsortium(study: StudyView, isSubmitted = false): StudyView {
  const consortium = isSubmitted ? { nonce: 'c'.repeat(64), isSubmitted } : {};
  const shared = { office, names, hospitals: Object.keys(names), isSimulated: false, ownKeys: true } as const;
  const further = isSubmitted && { id: 'falls', title: 'Falls on the ward' };
  return {
    ...study,
    ...(isSubmitted && { id: 'falls-ash' }),
    terms: { ...study.terms, ...shared, ...further, consortium },
  };
}

const first = inConsortium(finishedStudy());

const consortium: ConsortiumView = {
  officeKey: first.officeKey,
  hospital: 'ash',
  isSimulated: false,
  office,
  server: 'wss://study.example.org:7443',
  fingerprint: fingerprintOf('ash'),
  members: (['birch', 'cedar'] as const).map((hospital) => ({
    hospital,
    name: names[hospital],
    fingerprint: fingerprintOf(hospital),
    confirmedAtMs: pictureNowMs - 40 * 86_400_000,
    ...(hospital === 'cedar' && { isRevoked: true }),
  })),
};

function member(checked: readonly Partial<ServerCheck>[] = [], ...studies: StudyView[]): AppState {
  const state = emptyState();
  const servers = checked.map((server) => ({ office, studies: [], problems: [], failure: null, ...server }));
  const last = servers.length === 0 ? null : { atMs: pictureNowMs - 60_000, servers };
  return { ...state, studies: [first, ...studies], consortia: { ...state.consortia, consortia: [consortium], last } };
}

function locked(): AppState {
  const state = { ...emptyState(), studies: [first] };
  state.hospital.vault = { ...state.hospital.vault, state: 'locked' };
  return state;
}

const unreachable = { code: 'server-unreachable', detail: 'The server did not respond in time. Try again later.' };

export function withMembers(view: Pick<MembersView, 'state'> & Partial<MembersView>): StudyView {
  const present = Object.keys(names).filter((hospital) => view.awaited?.includes(hospital) !== true);
  const members = {
    code: membersCode(first.termsHash, present),
    members: present.map((hospital) => ({ hospital, keys: 1 })),
    awaited: [],
    ...view,
  };
  const progress = studyProgress({ link: studyView().progress.link, phase: 'waiting-round', members });
  return inConsortium(studyView({ progress }), true);
}

const membersScenario = (name: string, tab: string, view: Parameters<typeof withMembers>[0]): Scenario => ({
  name: `members-${name}`,
  place: `#/studies/falls-ash/${tab}`,
  state: () => member([], withMembers(view)),
});

export function submittedOffice(change: Partial<OfficeRecord> = {}): OfficeRecord {
  const hospitals = Object.keys(names).map(
    (hospital) => ({ hospital, state: 'invited', isAwaited: true, lastHeard: null, progress: null }) as const,
  );
  const waiting: Partial<OfficeView> = { state: 'waiting', round: 1, completed: [], record: undefined, hospitals };
  return officeOf(inConsortium(studyView(), true), waiting, { files: [], ...change });
}

const { id } = submittedOffice();
const asOffice = (change: Partial<OfficeRecord> = {}) => ({ ...emptyState(), offices: [submittedOffice(change)] });

/** A study of four hospitals that needed them all, and lost one after its first round. */
function afterDeparture(): AppState {
  const everyone = { ...names, elm: 'Lakeside Clinic' };
  const terms = { ...first.terms, names: everyone, hospitals: Object.keys(everyone), minimumHospitals: 4 };
  const { view, ...record } = officeOf({ ...first, terms }, {}, { state: 'over', files: [] });
  const ended = view && {
    ...view,
    state: 'finished' as const,
    earlyEnd: { cause: 'departure' as const, left: ['elm'] },
    hospitals: view.hospitals.map((one) => (one.hospital === 'elm' ? { ...one, state: 'left' as const } : one)),
    completed: view.completed.slice(0, 1).map((round) => ({ ...round, hasAdapter: true })),
  };
  return { ...emptyState(), offices: [{ ...record, view: ended }] };
}

/** The office has drafted a further study that lacks a hospital of the earlier one. */
function drafted(): AppState {
  const { terms } = inConsortium(studyView(), true);
  const parts = [sentence('continuation.linearStage'), sentence('continuation.results')];
  return { ...asOffice(), studyDraft: { terms, notes: [sentence('continuation.omitted', { parts })] } };
}

const continued = [
  sentence('continuation.made', { names: ['Lakeside Clinic'], count: 4 }),
  sentence('continuation.noExactSums'),
  sentence('continuation.membersStop', { names: ['Lakeside Clinic'] }),
];

export const consortiumScenarios: readonly Scenario[] = [
  { name: 'offers', place: '#/studies', state: member },
  { name: 'offers-found', place: '#/studies', state: () => member([{}], inConsortium(invitedStudy(), true)) },
  {
    name: 'offers-problems',
    place: '#/studies',
    state: () =>
      member([
        { problems: [{ code: 'expired', name: 'Falls on the ward' }] },
        { office: 'Lakeside Trials Unit', failure: unreachable },
      ]),
  },
  { name: 'offers-locked', place: '#/studies', state: locked },
  { name: 'known-hospitals', place: '#/trust/hospitals', state: member },
  { name: 'known-hospitals-none', place: '#/trust/hospitals', state: emptyState },
  { name: 'known-hospitals-forget', place: '#/trust/hospitals', state: member, press: 'Forget North Clinic' },
  { name: 'known-hospitals-replace', place: '#/trust/hospitals', state: member, press: 'Replace identity…' },
  membersScenario('known', 'hospitals', { state: 'known' }),
  membersScenario('awaiting', 'progress', { state: 'awaiting', awaited: ['cedar'] }),
  membersScenario('missing', 'progress', {
    state: 'asked',
    changes: { added: [], changed: [], missing: ['Lakeside Clinic'] },
  }),
  membersScenario('changed', 'progress', {
    state: 'asked',
    changes: { added: [names.birch], changed: [names.cedar], missing: [] },
  }),
  { name: 'further-study', place: `#/new-study/after/${id}`, state: asOffice },
  { name: 'further-study-review', place: `#/new-study/study/${id}`, state: drafted, press: 'Review terms' },
  { name: 'office-offered', place: `#/studies/${id}`, state: () => asOffice({ files: ['cedar.cloister-study'] }) },
  { name: 'office-departure', place: `#/studies/${id}`, state: afterDeparture },
  { name: 'office-continued', place: `#/studies/${id}`, state: () => asOffice({ notes: continued }) },
  {
    name: 'office-offer-failed',
    place: `#/studies/${id}`,
    state: () => asOffice({ view: null, state: 'offline', offering: { failure: unreachable } }),
  },
];
