// The link that opens GraphiQL with a token and variables for each file in docs/examples/jobs.
import { hash } from 'node:crypto';
import { mapValues } from 'es-toolkit';
import { days, later, orThrow } from '@jointly/kernel';
import type { Actor, Nodes, WithId } from '../actor';
import { buildExampleVariables } from '../announcement';
import { requireMember, type Cast, type OilCast } from '../founding';
import { findUndecidedMember, type Played } from '../guests';
import type { Money } from '../play/questions';
import { truck } from '../story/started-by-members';

/** The record and proposal that the first tab will make. Every run of the demo derives the same ids. */
const recordId = 'recorded_purchase_1373d48d8f9651c4867788e8a572a15f';
const proposalOfRecord = 'proposal_change_f7eea35f81735d89b9824117c3bf07b4';
/** The purchase that a later tab will open from the suggestion. */
const suggestedPurchaseId = 'purchase_53d70cc11eaa5bfd9b606e37f5495524';
/** What the steps of the last three tabs, and Buy, will make. */
const consortiumId = 'consortium_c82f1e8d262b5db7';
const fairIds = {
  campaignId: 'campaign_3dc9e3e4b8335901836e42dbd8e290fa',
  proposalId: 'proposal_budget_16c078392be6506981d4c79818dfe20c',
};
const purchaseIds = {
  purchaseId: 'purchase_6d4a0300a62354bb853dc517ac02a8ed',
  priceProposalId: 'proposal_offer_b7dbe97b3ca25be3b48a558eeb1c6ba2',
  deliveryId: 'delivery_d5dc7686a9cb56279be2d006fdcf592a',
  memberBillId: 'charge_37382913e0065054a7e2f42b24af077e',
  supplierBillId: 'invoice_10501f448ea651dc8f64b0e64367732a',
  incomingId: 'proposal_item_963eafe4ff5d529193587d2b66d0f1c4',
  outgoingId: 'proposal_item_18ca47702245539c9abd97e4d6759ddb',
};

const tab = ({ token }: Actor, variables: object = {}) => ({ token, variables });

/** Cites an invented paper that is kept outside Jointly. */
const cite = (name: string) => ({ uri: `file:${name}.pdf`, sha256: hash('sha256', name) });

export async function buildGraphiqlLink(played: Played): Promise<string> {
  const shoemakers = played.consortia.guarantees.cast;
  const tabs = {
    ...buildOfficerTabs(played),
    ...buildMemberTabs(played),
    ...buildSplitTabs(played),
    ...buildSuggestionTabs(played),
    ...buildSharedTabs(played),
    ...(await buildRoundTab(shoemakers)),
    ...(await buildPaymentTabs(shoemakers, played.now)),
  };
  const fragment = new URLSearchParams({
    token: played.cast.by.coordinator.token,
    tabs: JSON.stringify(tabs),
    senders: JSON.stringify(mapValues(chooseSenders(played.cast), ({ token }) => token)),
  });
  return `${played.url}/graphiql#${fragment.toString()}`;
}

function buildOfficerTabs({ cast, now }: Played) {
  const { coordinator, treasurer } = cast.by;
  const rows = cast.members.slice(-2).map(({ enterpriseId }) => ({ enterpriseId, quantity: '50' }));
  const papers = { invoice: cite('invoice'), receipt: cite('receipt') };
  const offer = { supplierId: cast.suppliers.union, closesAt: later(now, days(7)), offer: cite('offer') };
  const names = { memberName: 'Entoto Oil Mill', supplierName: 'Adama Bottles' };
  return {
    '01-record.graphql': tab(coordinator, { key: 'record-1', day: later(now, days(-1)), rows, ...papers }),
    '02-approve.graphql': tab(treasurer, { key: 'approve-1', proposalId: proposalOfRecord }),
    '03-results.graphql': tab(coordinator),
    '04-buy.graphql': tab(coordinator, { key: 'buy-1', ...offer }),
    '05-members.graphql': tab(coordinator, { key: 'register-1', text: 'Abay', ...names }),
    '12-correct.graphql': tab(coordinator, { key: 'withdraw-1', recordId }),
  };
}

function buildMemberTabs(played: Played) {
  const { underwayId, enterpriseId, assetId, date, bookFrom, bookUntil } = buildExampleVariables(played);
  const oilPresser = findUndecidedMember(played.cast);
  const garmentMaker = requireMember(played.equipment.cuttingTable.cast, 0);
  const booking = { assetId, enterpriseId: garmentMaker.enterpriseId, date, bookFrom, bookUntil };
  return {
    '06-home.graphql': tab(garmentMaker.by),
    '07-purchase.graphql': tab(oilPresser.by, { key: 'commit-1', purchaseId: underwayId, enterpriseId }),
    '09-machines.graphql': tab(garmentMaker.by, { key: 'book-1', ...booking }),
  };
}

function buildSplitTabs({ cast, split, now }: Played) {
  const { payer, debtor } = split;
  const silent = findUndecidedMember(cast);
  const rows = [payer, debtor, silent].map(({ enterpriseId }) => ({ enterpriseId, quantity: '1' }));
  const expense = { payerId: payer.enterpriseId, rows };
  const repayment = { recordId: split.recordId, debtorId: debtor.enterpriseId, total: truck.share };
  const share = { recordId: split.recordId, enterpriseId: silent.enterpriseId };
  return {
    '13-who-paid.graphql': tab(cast.by.coordinator, { key: 'who-paid-1', day: later(now, days(-1)), ...expense }),
    '14-split.graphql': tab(payer.by, { key: 'split-1', ...expense, markKey: 'repaid-1', ...repayment }),
    '15-confirm.graphql': tab(silent.by, { key: 'confirm-1', ...share }),
  };
}

function buildSuggestionTabs({ cast, suggestionId, now }: Played) {
  const { by, enterpriseId } = findUndecidedMember(cast);
  const offer = { supplierId: cast.suppliers.gojam, closesAt: later(now, days(7)), offer: cite('soda-offer') };
  const input = {
    idempotencyKey: 'order-2',
    purchaseId: suggestedPurchaseId,
    termsVersion: 1,
    enterpriseId,
    quantity: { value: '30', unit: 'kg' },
    maximumLandedUnitPrice: { amount: '80', currency: 'ETB' },
  };
  return {
    '16-suggest.graphql': tab(by, { key: 'suggest-1', enterpriseId, answerKey: 'me-too-1', suggestionId }),
    '17-open.graphql': tab(cast.by.coordinator, { key: 'open-1', suggestionId, ...offer }),
    '18-order.graphql': tab(by, { input }),
  };
}

/** These tabs have no token, since several people take turns in them. */
function buildSharedTabs({ cast, now }: Played) {
  const [first, second] = chooseTwoMembers(cast);
  const members = { firstId: first.enterpriseId, secondId: second.enterpriseId };
  const founding = { consortiumId, registrationDueAt: later(now, days(90)), extract: cite('extract') };
  const dates = { closesAt: later(now, days(7)), heldAt: later(now, days(14)) };
  const stand = { supplierId: cast.suppliers.metema, offer: cite('stand-offer'), invoice: cite('stand-invoice') };
  const parties = { enterpriseId: first.enterpriseId, supplierId: cast.suppliers.union };
  const payment = { invoice: cite('sesame-invoice'), paidAt: now };
  return {
    '19-consortium.graphql': { variables: { key: 'consortium-1', ...members, ...founding } },
    '20-fair.graphql': { variables: { key: 'fair-1', ...members, ...fairIds, ...dates, ...stand } },
    '21-finish.graphql': { variables: { key: 'finish-1', ...parties, ...purchaseIds, ...payment } },
  };
}

const chooseTwoMembers = (cast: OilCast) => [requireMember(cast, 0), findUndecidedMember(cast)] as const;

/** Who sends the steps of those tabs. The coordinator sends all that are not listed. */
function chooseSenders(cast: OilCast): Record<string, Actor> {
  const { approver, inspector, treasurer } = cast.by;
  const [first, second] = chooseTwoMembers(cast);
  return {
    FirstSigns: first.by,
    SecondSigns: second.by,
    ApproveFair: approver,
    FirstJoins: first.by,
    SecondJoins: second.by,
    ApprovePrice: approver,
    ReachMinimum: first.by,
    Inspect: inspector,
    Invoice: treasurer,
    OpenBills: treasurer,
    Pay: treasurer,
  };
}

async function buildRoundTab(shoemakers: Cast) {
  const { by, enterpriseId } = requireMember(shoemakers, 0);
  const { nodes } = await by.read<Nodes<WithId>>('{ orderRounds(first: 1, phases: [OPEN]) { nodes { id } } }');
  const roundId = orThrow(nodes[0], 'the open round').id;
  const input = { idempotencyKey: 'order-1', roundId, enterpriseId, lines: [{ article: 'S1', quantity: '12' }] };
  return { '08-rounds.graphql': tab(by, { roundId, search: 'soles', input }) };
}

async function buildPaymentTabs(shoemakers: Cast, paidAt: string) {
  const { by, enterpriseId } = requireMember(shoemakers, 0);
  const { bills } = await by.read<{ bills: { id: string; open: Money }[] }>(
    'query Bills($id: ID!) { enterprise(id: $id) { bills { id open { amount currency } } } }',
    { id: enterpriseId },
  );
  const bill = orThrow(bills[0], 'the bill of the first round');
  const payment = { enterpriseId, amount: bill.open, paidAt };
  return {
    '10-bills.graphql': tab(by, { key: 'paid-1', billId: bill.id, ...payment }),
    '11-debts.graphql': tab(shoemakers.by.treasurer, { key: 'payment-1', reference: 'Transfer 4471', ...payment }),
  };
}
