// Short histories about people, firms and clusters. They have the commands that no tour and no released log has.
import { personStream } from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { hawi, memberId, morning, Story, treasurer } from '@jointly/domain/testing';
import { daysAfter, deadlineEventId, logStream, systemActor } from '@jointly/kernel';
import { bothWays, playLines, type Line } from './script';

const nextYear = daysAfter(morning, 365);
const member = { enterpriseId: memberId(1) };
const person = { personId: hawi };

function withHawi(): Story {
  const story = new Story();
  story.world.tell(personStream(cast.testAssociation, hawi), cast.personRegistered(hawi));
  return story;
}

const officers = () =>
  playLines(
    withHawi(),
    ['ChangeLanguage', { locale: 'fr' }],
    ['ProposePaymentAccount', { provider: 'Awash Bank', number: '1000', holder: 'REOP' }],
    'RejectPaymentAccount',
    ['GrantRole', { ...person, role: 'AUDITOR', scope: { purpose: 'The year 2026' }, end: nextYear }],
    'ConfirmRole',
    ['InspectLog', { at: 'CHECKPOINT' }, hawi],
    ...bothWays('RevokeRole'),
  );

function leaving() {
  const story = withHawi();
  const permit = { ...person, role: 'AUDITOR', scope: { purpose: 'The end' }, end: nextYear };
  const period = { periodStartsAt: morning, periodEndsAt: nextYear, dueAt: daysAfter(morning, 3) };
  const charge = { title: 'Training', account: 'revenue:services', amount: cast.etb(100), ...period };
  playLines(
    story,
    ['ProposeCharges', { ...charge, memberIds: [member.enterpriseId] }],
    'ApproveBatch',
    ['GrantRole', permit],
    'ConfirmRole',
    ...bothWays('AllowArchive'),
    'WithdrawLeavingConsent',
    ...bothWays('CloseAssociation'),
    ...bothWays('ReopenAssociation', { debtors: [member] }),
    'CloseAssociation',
    'ApproveCloseAssociation',
    ['TakeArchive', {}, hawi],
    ...bothWays('AllowErasure'),
  );
  story.world.now = daysAfter(morning, 90);
  return playLines(story, 'EraseAssociation');
}

const repeatedErasure = () =>
  playLines(new Story(), ['RepeatErasure', { erasedAt: morning, signature: 'A'.repeat(86) }]);

const correct = (fields: object): Line => ['CorrectEntry', { id: hawi, ...fields }];

function people() {
  const story = withHawi();
  story.grant(hawi, 'VERIFIER');
  return playLines(
    story,
    correct({ name: 'Hawi Bekele' }),
    'RejectCorrection',
    correct({ name: 'Hawi Bekele' }),
    'ConfirmCorrection',
    correct({ identity: 'another_identity_of_hawi' }),
    'RejectLogin',
    correct({ identity: 'another_identity_of_hawi' }),
    'ConfirmLogin',
    correct({ phone: '+251911223344' }),
    ['RejectContact', { contact: 'PHONE' }],
    ['ChangeOwnContacts', { phone: '+251922000001' }, hawi],
    ['GiveOwnSignInCode', {}, hawi],
    ['PrepareSignInSheet', { personIds: [hawi], expiresAt: daysAfter(morning, 9) }],
    'RejectSignInSheet',
    'ReportLostPhone',
    'CancelLostPhone',
    'ReportLostPhone',
    'ConfirmLostPhone',
  );
}

function joining() {
  const story = withHawi();
  const { log } = playLines(story, 'OpenJoinLink', 'EndJoinLink', ['RegisterPerson', { name: 'Dan Reed' }]);
  const asked = { ...member, personId: log.at(-1)?.data['personId'], requestId: 'request_1', lapsesAt: nextYear };
  return playLines(
    story,
    ['AppointByRequest', asked],
    'AgreeToJoinRequest',
    ['LetInByRequest', { phone: '+251911223344' }],
    'ConfirmRequestedMandate',
    ['AddDevice', { fromSessionId: 'session_1' }, hawi],
  );
}

function waivedDebts() {
  const memberDebts = [{ debtorId: memberId(1), creditorId: memberId(2), amount: cast.etb(300) }];
  const erasure = { id: memberId(2), reason: 'NO_LONGER_NEEDED', waivesDebts: true, memberDebts };
  const leaving: Line[] = [['EndMembership', { enterpriseId: memberId(2) }], 'ApproveEndMembership'];
  return playLines(new Story(), ...leaving, ...bothWays('EraseEntry', erasure));
}

function firms() {
  const duplicate = { duplicateId: memberId(2), originalId: memberId(1), personIds: [], enterpriseIds: [] };
  return playLines(
    new Story(),
    'DeactivateSupplier',
    'ReactivateSupplier',
    ['RecordPartyInterest', {}, treasurer],
    ['RecordPartyInterest', { endsFor: treasurer }],
    ['SetSaleBuyerDetails', { address: 'Market Street 1' }],
    ['SendNotice', { text: 'The lorry is late.', recipientIds: [] }],
    'WithdrawNotice',
    ...bothWays('ReclassifyEnterprise', { size: 'SMALL' }),
    ['JoinEntries', duplicate],
    'RejectJoin',
    ['JoinEntries', duplicate],
    'ConfirmJoin',
    'SeparateEntries',
  );
}

const suggestion = () =>
  playLines(
    new Story({ rules: { membersMayStart: true } }),
    ['SuggestJointAction', { ...member, kind: 'FAIR', text: 'the spring fair' }],
    ['AnswerSuggestion', { quantity: '0' }],
    'AnswerSuggestion',
    'CloseSuggestion',
  );

const reminder = () => playLines(new Story({}), ['SetReminder', { ...member, subjectId: 'sale_1', isDismissed: true }]);

function openedSuggestion() {
  const story = new Story({ rules: { membersMayStart: true } });
  const { log } = playLines(story, ['SuggestJointAction', { ...member, kind: 'FAIR', text: 'the spring fair' }]);
  const suggestionId = log.at(-1)?.data['suggestionId'];
  const fair = { suggestionId, title: 'Spring fair', purpose: 'New buyers.', salesRule: 'Sales at the fair.' };
  return playLines(story, ['OpenCampaign', fair], ['EndCampaign', { reason: 'A wrong day.' }], ['OpenCampaign', fair]);
}

const network = () =>
  playLines(
    withHawi(),
    ['FormNetwork', { name: 'Bonanza' }],
    ['JoinNetwork', { evidence: cast.paper }],
    'RejectNetworkLists',
    ['JoinNetwork', member],
    ['ElectLeader', { ...person, scopes: ['COMMIT'], end: nextYear }],
    ['ConfirmNetwork', person],
    ...bothWays('DismissLeader'),
  );

function cluster() {
  const story = withHawi();
  story.grant(hawi, 'COMMISSION');
  const activities = [{ name: 'Joint press', actionIds: [] }];
  return playLines(
    story,
    ['RecordClusterMinutes', { body: 'COMMISSION', heldAt: morning, decided: 'Buy seed.' }],
    'VoidClusterMinutes',
    ['RegisterSupplier', { name: 'The town', institution: 'AUTHORITIES' }],
    ['AgreeOnDuty', { task: 'Pave the road', dueAt: nextYear }],
    ['SettleDuty', { outcome: 'MISSED' }],
    ['ReportClusterFigure', { name: 'Jobs', value: '40', countedAt: morning, method: 'A survey.' }],
    'VoidClusterFigure',
    ['AdoptClusterPlan', { vision: 'Export', endsAt: nextYear, activities, objectives: [], targets: [] }],
    ['StateReadiness', { ...member, activity: 'Joint press' }],
    'WithdrawReadiness',
    ['MarkClusterActivity', { activity: 'Joint press', status: 'DONE' }],
    ['ChangeClusterStage', { stage: 'UNDERPERFORMING', evidence: cast.paper }],
    ['RejectClusterStage', {}, hawi],
    ['ChangeClusterStage', { stage: 'UNDERPERFORMING', evidence: cast.paper }],
    ['ConfirmClusterStage', {}, hawi],
    ['RecordTraining', { topic: 'Oil content', place: 'University', enterpriseIds: [memberId(1)] }],
    ['CorrectTraining', { topic: 'Storage' }],
    'RemoveTraining',
    ['ReportFirmFigures', { ...member, year: 2025, jobs: 4, practices: [] }],
    'WithdrawFirmReport',
  );
}

function twinning() {
  const story = new Story();
  const { log } = playLines(story, ['TwinCluster', { name: 'Jaén', territory: 'Spain' }]);
  return playLines(story, ['RemoveTwinningRecord', { twinningId: log.at(-1)?.data['twinId'] }]);
}

function programKey() {
  const story = new Story();
  const key = { name: 'Accounting', scopes: ['MONEY'], endsAt: nextYear, secretHash: 'h'.repeat(43) };
  playLines(story, ['CreateProgramKey', key], 'ApproveProgramKey');
  const stream = logStream(cast.testAssociation);
  const restored = { type: 'LogRestored', data: { epoch: 1 } };
  story.world.tell(stream, restored);
  // No command records a restore.
  const recorded = cast.happened(stream, 0, restored, { actor: systemActor, deadline: 'restored' });
  story.world.log.splice(-1, 1, { ...recorded, eventId: deadlineEventId(stream, 'restored', '1') });
  return playLines(story, 'ResumeProgramKey', 'RejectKeyResumption');
}

export const registerStories = {
  officers,
  leaving,
  repeatedErasure,
  people,
  joining,
  firms,
  waivedDebts,
  suggestion,
  reminder,
  openedSuggestion,
  network,
  cluster,
  twinning,
  programKey,
};
