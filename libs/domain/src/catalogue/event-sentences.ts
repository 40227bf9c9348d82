import { formatFigure, systemActor, type RecordedEvent } from '@jointly/kernel';
import { allEvents } from './catalogue';

/**
 * Sentences for event types; the others are described by the first sentence of their description. Names of fields are
 * replaced by their values in the event. Text in brackets is left out if the event has no such field.
 */
export const eventSentences: Readonly<Record<string, string>> = {
  AssociationFounded: '{name} was founded',
  RoleGranted: '{personId} was given the role {role}',
  RoleRevoked: '{personId} lost the role {role}',
  ChangeProposed: 'the change {command} was proposed[ for {subjectId}]',
  EnterpriseRegistered: '{enterpriseId} was entered in the register',
  MemberAdmitted: '{enterpriseId} became a member',
  MembershipEnded: '{enterpriseId} ceased to be a member',
  DelegateAppointed: '{personId} may act for {enterpriseId}',
  MandateMoved: '{personId} may act for {enterpriseId}, since two entries were joined',
  JoinProposed: '{duplicateId} was reported as a second entry of {originalId}',
  EntriesJoined: '{duplicateId} was joined to {originalId}',
  EntriesSeparated: '{duplicateId} was separated from {originalId} again',
  LogInspected: '{personId} looked at {at} of {about}',
  FindingAnswered: '{personId} answered a finding with a note',
  ListChoicesRemembered: 'the choices for a kind of imported list were remembered',
  ProgramKeyProposed: 'a key for the program “{name}” was proposed',
  ProgramKeyResumptionProposed: 'it was proposed to resume the key for “{name}”',
  SupplierRegistered: '{supplierId} was entered as a supplier',

  BulkPurchaseOpened: 'the purchase “{title}” was opened',
  TermsChanged: 'its terms were changed to version {termsVersion}',
  EnterpriseInvited: '{enterpriseId} was invited',
  InvitationDeclined: '{enterpriseId} declined: {reason}',
  DemandRegistered: '{enterpriseId} asked for {quantity}',
  DemandRevised: '{enterpriseId} asked for {quantity} instead',
  DemandWithdrawn: '{enterpriseId} withdrew its demand',
  PurchasePartLapsed: '{enterpriseId} left the association, so its demand and commitment no longer count',
  DemandClosed: '{members} members had asked for {quantity} together',
  BaselineDeclared: 'the baseline was declared ({basis}, source: {source})',
  BaselineVerified: 'the baseline was verified by its evidence, and fixed before any offer',
  SuppliersInvited: 'suppliers were invited to sealed bids until {closesAt}',
  NoBidReceived: '{supplierId} sealed no bid[, but tried after the deadline, {lateAt}]',
  OfferRecorded: '{supplierId} made an offer',
  PaperBidConfirmed: '{supplierId} made an offer on paper',
  AwardProposed: '{supplierId} was proposed, for {estimatedValue}',
  AwardApproved: 'the proposed supplier was approved',
  AwardRejected: '{supplierId} was rejected',
  AwardWithdrawn: '{supplierId} will not deliver as offered',
  CommitmentMade: '{enterpriseId} committed to {quantity}, for {maximumLandedUnitPrice} each at most',
  CommitmentWithdrawn: '{enterpriseId} withdrew its commitment',
  PurchaseConfirmed: 'the purchase went ahead: {quantity} for {members} members at {unitPrice} each',
  MemberShareConfirmed: '{enterpriseId} was to get {quantity} for {cost}',
  DeliveryRecorded: '{quantity} arrived',
  DeliveryInspected: '{accepted} were accepted and {rejected} rejected',
  DeliveryCompleted: 'the delivery was complete: {accepted} were accepted in total',
  MemberDeliveryShared: '{enterpriseId} received {quantity}',
  HandOutRecorded: 'what members really took was recorded',
  HandOutApproved: 'the hand-out was approved, with {surplus} left over',
  InvoiceRecorded: '{supplierId} invoiced {total}[, to correct {credits}]',
  InvoiceApproved: 'the invoice of {total} was approved',
  InvoiceVoided: 'an invoice of {total} was voided',
  CostsAllocated: '{total} were shared among {members} members',
  MemberCostAllocated: '{enterpriseId} was charged {amount} for {acceptedQuantity}',

  ArticlesListed: 'prices of {supplierId} were imported',
  SupplyTermsProposed: 'version {version} of the agreement {code} with {supplierId} was proposed',
  SupplyTermsApproved: 'version {version} of the agreement with {supplierId} was approved',
  SupplyTermsRejected: 'version {version} of the agreement with {supplierId} was rejected',
  SupplyAgreementEnded: 'the agreement with {supplierId} was ended',
  OrderRoundOpened: 'the order round {reference} was opened, with version {version} of the prices of {supplierId}',
  RoundDeadlineChanged: 'the deadline for baskets was moved to {closesAt}',
  BasketSet: '{enterpriseId} set its basket to goods for {goods}, and is bound for {limit} at most',
  BasketDropped: '{enterpriseId} left the association, so its basket was emptied',
  BasketLeftOut: 'the basket of {enterpriseId} was left out',
  RoundOrderPlaced: 'goods for {goods} were ordered, with freight of {freight}',
  ArticleAllotted: '{article} was shared among the baskets',
  RoundReceiptRecorded: 'the goods of {supplierId} were counted',
  RoundGoodsHandedOut: '{enterpriseId} took other quantities than planned',
  RoundInvoiceRecorded: '{supplierId} invoiced {total}[, to correct {credits}]',
  RoundInvoiceApproved: 'the invoice of {total} was approved',
  RoundInvoiceVoided: 'an invoice of {total} was voided',
  RoundBilled: 'members were billed for an invoice of {supplierTotal}, of which the association bears {borne}',
  RoundMemberBilled: '{enterpriseId} was billed',

  JointSaleOpened: 'the joint sale “{title}” was opened',
  SaleOfferRecorded: '{buyerId} sent its prices',
  SalePromiseLapsed: '{enterpriseId} left the association, so its promise no longer counts',
  SaleContractProposed: '{buyerId} was proposed as the buyer, for {estimatedValue}',
  SaleContracted: '{buyerId} was approved as the buyer',
  SaleDelivered: '{enterpriseId} handed over {quantity}, {grade}',
  SaleLotJudged: '{buyerId} judged a lot, and owes {amount} for it',
  SaleCostRecorded: '{what} cost {amount}',
  MemberProceedsShared: '{enterpriseId} earned {due} for {quantity}, for which traders would have paid {alone}',

  QualityMarkSetUp: 'the quality mark “{title}” was set up',
  MarkApplicationLapsed: '{enterpriseId} left the association, so its application ended',
  MarkLicenceDecided: 'on the licence of {enterpriseId} it was decided: {decision}',

  CampaignOpened: 'the campaign “{title}” was opened',
  CampaignCostRecorded: '{line} cost {amount}',
  CampaignSalesReported: '{enterpriseId} reported sales of {amount} because of it',
  CampaignEnded: 'it ended: {spent} were spent, and the rest goes back',

  AssetRegistered: '“{title}” was registered to be shared',
  BookingRequested: '{enterpriseId} asked for it from {start} to {end}',
  BookingConfirmed: 'the booking of {enterpriseId} was confirmed',
  BookingReleased: '{enterpriseId} released its booking',
  BookingMissed: '{enterpriseId} did not come',
  RunPlaceLapsed: '{enterpriseId} left the association, so it is no longer in the run',
  UsageBilled: '{enterpriseId} was charged {amount} for {quantity}',
  HireBaselineDeclared: 'the price of hiring such an asset was declared',
  HireBaselineVerified: 'the price of hiring such an asset was verified by its evidence',

  PledgeLapsed: '{enterpriseId} left the association, so its pledge no longer counts',
  SignatureLapsed: '{enterpriseId} left the association, so it is no founder',
  ClusterReadinessLapsed: '{enterpriseId} left the association, so it no longer counts as ready to take part',

  ItemEntered:
    '{amount} were entered as {kind}[, counted from {countsFrom} for lack of evidence, though paid {paidAt}]',
  ItemPosted: '{amount} were booked as {kind}[, due {dueAt}][, to correct {undoes}]',
  ItemRejected: 'an entry was rejected',
  PaymentReported: '{partyId} reported that it has paid {amount}',
  PaymentEvidenceAdded: 'evidence was added to a payment of {amount}',
  WaiverChanged: 'the cost that need not be paid ahead was set to {amount}',
  DuesProposed: 'it was proposed to charge the dues “{title}”, due {dueAt}',
  ChargesProposed: 'it was proposed to charge or credit members for “{title}”, due {dueAt}',
  OpeningListProposed: 'an opening list as of {datedAt} was proposed',
  BatchApproved: 'the entries dated {datedAt} were approved[ for the dues “{title}”]',
  BatchReversalProposed: 'it was proposed to take back entries dated {datedAt}[ of the dues “{title}”]',
  BatchReversed: 'entries dated {datedAt}[ of the dues “{title}”] were taken back',
  YearClosingProposed: 'the closing of the year that ends at {yearEndsAt} was proposed, with {cashCounted} in cash',
  YearClosed: 'the year that ends at {yearEndsAt} was closed, with statement {statementNumber}',
  YearReopeningProposed: 'the reopening of the year that ends at {yearEndsAt} was proposed',
  YearReopened: 'the year that ends at {yearEndsAt} was reopened',
  ObligationLapsed: '{outstanding} were not paid in time',
};

const descriptions = new Map(allEvents.map(({ type, description }) => [type, description]));

/** Fields whose values are codes, not free text. `at` is the part of the log that an auditor looked at. */
const codeFields: ReadonlySet<string> = new Set(['kind', 'role', 'basis', 'at', 'reason', 'decision']);

/** Replaces the id of an enterprise, a person or a supplier by its name. Any other text stays as it is. */
export type NameOf = (id: string) => string;

const replacedCommitment = '{enterpriseId} replaced its commitment by a new one';

type Step = Pick<RecordedEvent, 'type' | 'metadata'>;

/**
 * No event says that a commitment was changed: one command withdraws it and makes another. If that command confirmed a
 * signed paper, only the next event shows it.
 */
const isReplaced = ({ type, metadata: { command, commandId } }: Step, next: Step | undefined): boolean =>
  type === 'CommitmentWithdrawn' &&
  (command === 'MakeCommitment' || (next?.type === 'CommitmentMade' && next.metadata.commandId === commandId));

/**
 * An event as a sentence: "Fana Oil committed to 360 kg, for 60 ETB each at most; Frehiwot for it."
 * @param next the event after it, if it is known
 */
export function describeEvent(
  { type, data, metadata }: Pick<RecordedEvent, 'type' | 'data' | 'metadata'>,
  nameOf: NameOf,
  next?: Step,
): string {
  const value = (field: string): string => {
    // An auditor who looked at the whole log has no `about`.
    const found = data[field] ?? 'all';
    if (typeof found !== 'string') return formatFigure(found as never);
    return codeFields.has(field) ? found.toLowerCase().replaceAll('_', ' ') : nameOf(found);
  };
  const filledTemplate = (isReplaced({ type, metadata }, next) ? replacedCommitment : eventSentences[type])
    ?.replace(/\[(.*?\{(\w+)\}.*?)\]/g, (_, text: string, field: string) => (field in data ? text : ''))
    .replace(/\{(\w+)\}/g, (_, field: string) => value(field));
  const sentence = filledTemplate ?? descriptions.get(type)?.split(/\.(?: |$)/)[0] ?? type;
  const { actor, onBehalfOf } = metadata;
  const byWhom = actor === systemActor ? '' : onBehalfOf ? `; ${nameOf(actor)} for it` : `; by ${nameOf(actor)}`;
  return `${sentence[0]!.toUpperCase()}${sentence.slice(1)}${byWhom}.`;
}
