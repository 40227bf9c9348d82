// Every command of the catalogue must be played, unless this file says why not.
import { countBy, uniqBy } from 'es-toolkit';
import { allAggregates } from '@jointly/domain';
import type { Play } from './play';

/** Each key is a reason not to play something. Its value names the commands, or whole categories of streams. */
const reasons: Readonly<Record<string, string>> = {
  'They say who may sign in or act, and move no money and no figure.': `
    platform identity signIn legalIdentity person network programKeys feedReader auditPermit
    GrantRole ConfirmRole RevokeRole ApproveRevokeRole RejectRevokeRole NameCustodians
    AppointDelegate ConfirmMandate EndMandate TakeMandateBack MoveMandate
    AppointByRequest AgreeToJoinRequest ConfirmRequestedMandate
    StateConflictOfInterest EndConflictOfInterest StateSupplierInterest EndSupplierInterest`,
  'They keep names, settings, notes and copies, and move no money and no figure.': `
    supplier messages notices finding dismissals listChoices billingDetails rulePack paymentRecord
    ChangeLanguage ProposePaymentAccount ConfirmPaymentAccount RejectPaymentAccount LocatePlot
    CorrectRegistration SetAccountNumbers SetCategory ChangeRoundCollection`,
  'It changes only which rate of dues applies later. The simulation has one rate and one cluster.':
    'ReclassifyEnterprise ApproveReclassifyEnterprise RejectReclassifyEnterprise',
  'It only moves a joint action to another cluster, and the simulation has one.':
    'CorrectCluster ApproveCorrectCluster RejectCorrectCluster',
  'They only let an awarded offer be corrected before anything is owed. The award that follows is played.':
    'ApproveRecordOffer RejectRecordOffer',
  'They hand out a copy or destroy keys, and move no money and no figure.': `
    AllowArchive ApproveAllowArchive RejectAllowArchive TakeArchive WithdrawLeavingConsent
    AllowErasure ApproveAllowErasure RejectAllowErasure EraseAssociation RepeatErasure`,
  'They only limit what may be done later.': 'EndSupplyAgreement RecordRelation MoveRegistrationDate',
  'Their events are given. A firm counts from its admission, which is played.': 'CreateAssociation RegisterEnterprise',
  'They keep what a programme plans and what firms report to it. No law is about those figures.':
    'cluster programme firmReport',
  'A licence of a quality mark has no bills and no results.': `
    ApplyForMark AnswerMarkNotice EndApplicationOfLeaver RecordMarkAudit ApproveMarkDecision TurnDownMarkDecision
    EditMarkProducts ApproveEditMarkProducts RejectEditMarkProducts
    WithdrawMarkLicence ApproveWithdrawMarkLicence RejectWithdrawMarkLicence`,
  'The API keeps sealed bids outside the log. A tender ends in offers, which are played as recorded ones.': `
    InviteSuppliers ApproveInvitation WithdrawInvitation AnswerBidder RemindSuppliers RecordLinksSent
    RecordBidDeadlineTold NoteBidDeadlineMessageLost
    MoveBidDeadline ApproveMoveBidDeadline RejectMoveBidDeadline OpenBids RecordBids ConfirmPaperBid RejectPaperBid`,
  'It needs a messaging service. Orders by phone bind by a confirmation here, and never by silence.':
    'NotePhoneOrderTold NotePhoneOrderMessageLost',
  'It records only what does not fit into one append, which takes far more members, articles or lots.':
    'ContinueRound ContinueComparingUses BillRemainingSaleTax',
  'It is sent, but records something only if a waiting member has just lost the right to book.': 'ReviewPromotion',
};

const leftOut = Object.values(reasons).flatMap((names) => names.trim().split(/\s+/));

/** How many commands of each type were accepted and recorded something. */
function countAccepted(plays: readonly Play[]): Record<string, number> {
  const accepted = plays.flatMap(({ world }) => uniqBy(world.log, ({ metadata }) => metadata.commandId));
  return countBy(accepted, ({ metadata }) => metadata.command ?? 'a deadline');
}

/** Lists the commands that were never accepted, each with its last refusal. */
export function listUnplayed(plays: readonly Play[]): string[] {
  const counts = countAccepted(plays);
  const refusals = new Map(plays.flatMap((play) => [...play.refusals]));
  return allAggregates
    .flatMap(({ category, commands }) => (leftOut.includes(category) ? [] : commands))
    .filter(({ type }) => !counts[type] && !leftOut.includes(type))
    .map(({ type }) => `${type}: ${refusals.get(type)?.message ?? 'No move sends it, or it records nothing.'}`);
}

/** Lists the names that need no reason, because they are played or are not in the catalogue. */
export function listNeedlessReasons(plays: readonly Play[]): string[] {
  const counts = countAccepted(plays);
  const catalogueNames = allAggregates.flatMap(({ category, commands }) => [
    category,
    ...commands.map(({ type }) => type),
  ]);
  return leftOut.filter((name) => counts[name] || !catalogueNames.includes(name));
}
