// A bulk purchase until its order.
import { daysAfter } from '@jointly/kernel';
import * as domain from '@jointly/domain';
import { etb, kg, oilCluster, paper, price, PurchaseStory, supplierId } from '@jointly/domain/testing';
import { listDebts } from '../books';
import { members } from '../founding';
import { created, type Play } from '../play';
import { leave } from './association';
import { advance, anyBook, reason, type Course, type Detours } from './course';
import { pay, settleAction } from './payments';
import {
  afterDelivery,
  afterInvoice,
  afterOrder,
  anyTaxRates,
  deliver,
  invoiceGoods,
  purchaseOf,
} from './purchase-settling';
import { purchaseReturns } from './returns';

const termsOf = (play: Play): domain.Terms => ({
  ...new PurchaseStory({}, play.world).terms,
  minimumQuantity: kg(20),
  demandClosesAt: play.inDays(100),
  commitmentsCloseAt: play.inDays(150),
});

function open(play: Play): string {
  const prepayment = { share: play.dice.pick(['0.5', '1']), dueAt: play.inDays(155) };
  const terms = { ...termsOf(play), ...anyTaxRates(play), ...play.dice.maybe({ prepayment }) };
  const item = { name: 'Seed', unit: 'kg', unitDecimals: 3 };
  const opening = { clusterId: oilCluster, title: 'Seed', item, terms, ...anyBook(play) };
  return created(play.officer(domain.OpenBulkPurchase, opening), 'purchaseId');
}

const current = (play: Play, purchaseId: string) => ({
  purchaseId,
  termsVersion: purchaseOf(play, purchaseId).termsVersion,
});

const invite = (play: Play, purchaseId: string) =>
  members.map((enterpriseId) => play.officer(domain.InviteEnterprises, { purchaseId, enterpriseIds: [enterpriseId] }));

function demand(play: Play, purchaseId: string): void {
  for (const enterpriseId of play.dice.most(members.slice(0, 4)))
    play.member(domain.RegisterDemand, { ...current(play, purchaseId), enterpriseId, quantity: kg(50) });
}

function declareBaselines(play: Play, purchaseId: string): void {
  const source = { purchaseId, source: 'The shop', quotedAt: play.now, evidence: paper };
  const declare = (basis: 'STANDALONE' | 'LAST_PAID' | 'WEIGHTED_AVG' | 'BENCHMARK', amount: string) => {
    const unitPrice = price(amount);
    const memberPrices = members.map((enterpriseId) => ({ enterpriseId, unitPrice }));
    const isPaid = basis === 'LAST_PAID' || basis === 'WEIGHTED_AVG';
    const prices = isPaid ? { memberPrices } : { schedule: [{ from: '0', unitPrice }] };
    return play.officer(domain.DeclareBaseline, { ...source, basis, ...prices });
  };
  if (play.dice.oneIn(6)) return void declare('BENCHMARK', '14');
  const waitingBefore = play.waiting.length;
  const isVerified = !declare('STANDALONE', '12').refusal && play.waiting.length === waitingBefore;
  if (isVerified && !play.dice.oneIn(2)) play.aside('a second, equal baseline', () => declare('LAST_PAID', '12'));
  if (play.dice.oneIn(4)) declare('WEIGHTED_AVG', play.dice.pick(['11', '7']));
}

function award(play: Play, purchaseId: string): void {
  const charges = play.dice.oneIn(3) ? [{ kind: 'FREIGHT' as const, amount: etb(10) }] : [];
  const tiers = [{ from: '1', unitPrice: price('8') }];
  const offer = { purchaseId, supplierId, tiers, charges, expiresAt: play.inDays(200), evidence: paper };
  const offerId = created(play.officer(domain.RecordOffer, offer), 'offerId');
  play.officer(domain.AwardDirectly, { purchaseId, offerId, reason: 'It is the only offer.' });
}

function commit(play: Play, purchaseId: string): void {
  for (const enterpriseId of members.filter((id) => purchaseOf(play, purchaseId).demands.has(id))) {
    const quantity = kg(play.dice.pick([50, 50, 33.333]));
    const maximumLandedUnitPrice = price(play.dice.pick(['11', '11', '20']));
    play.member(domain.MakeCommitment, {
      ...current(play, purchaseId),
      enterpriseId,
      quantity,
      maximumLandedUnitPrice,
    });
  }
}

function order(play: Play, purchaseId: string): void {
  settleAction(play, purchaseId);
  play.officer(domain.ConfirmPurchase, { purchaseId });
}

function askForPrepayment(play: Play, purchaseId: string, waiver?: { waivedForGoodRecord: true }): void {
  const terms = { ...termsOf(play), prepayment: { share: '1', dueAt: play.inDays(155), ...waiver } };
  play.officer(domain.ChangeTerms, { ...current(play, purchaseId), terms });
}

/** Members earn their good record with three months of purchases that they pay at once. */
function waivePrepayment(play: Play, purchaseId: string): void {
  askForPrepayment(play, purchaseId, { waivedForGoodRecord: true });
  for (let month = 0; month < 3; month++) {
    settleAction(play, advance(play, purchase, open(play)));
    play.wait(31);
  }
  advance(play, purchase, purchaseId);
}

const afterInvitation: Detours = {
  'members with a good record need not pay ahead': waivePrepayment,
  'members pay all ahead': (play, purchaseId) => {
    askForPrepayment(play, purchaseId);
    advance(play, purchase, purchaseId);
  },
  'the terms now ask for a prepayment': askForPrepayment,
  'a member declines': (play, purchaseId) =>
    play.member(domain.DeclineInvitation, { purchaseId, enterpriseId: play.dice.pick(members), reason: 'COST' }),
};

function moveDeadline(play: Play, purchaseId: string): void {
  const commitmentsCloseAt = daysAfter(purchaseOf(play, purchaseId).terms.commitmentsCloseAt, 3);
  play.officer(domain.MovePurchaseDates, { purchaseId, commitmentsCloseAt });
}

const afterAward: Detours = {
  'the deadline for commitments moves': moveDeadline,
  'a member orders by phone, and may take it back': (play, purchaseId) => {
    const enterpriseId = play.dice.pick(members);
    const order = { enterpriseId, quantity: kg(40), maximumLandedUnitPrice: price('20') };
    play.officer(domain.MakeCommitmentByPhone, { ...current(play, purchaseId), ...order });
    if (play.dice.pick([true, false])) play.officer(domain.WithdrawFromPurchaseByPhone, { purchaseId, enterpriseId });
  },
  'the award is withdrawn and made again': (play, purchaseId) => {
    play.officer(domain.WithdrawAward, { purchaseId, reason });
    award(play, purchaseId);
  },
};

const afterCommitment: Detours = {
  'a member that has not paid ahead is left out': (play, purchaseId) => {
    const [, ...others] = listDebts(play.world).filter(({ action }) => action?.id === purchaseId);
    for (const debt of others) pay(play, debt);
    play.world.passTime(purchaseOf(play, purchaseId).terms.prepayment?.dueAt ?? play.now);
    play.wait(1);
    play.officer(domain.LeaveOutUnpaid, { purchaseId });
  },
};

const afterDemand: Detours = {
  'a member leaves the association': leave,
  'a member withdraws': (play, purchaseId) =>
    play.member(domain.WithdrawFromPurchase, {
      purchaseId,
      enterpriseId: play.dice.pick(members.slice(0, 4).reverse()),
      reason,
    }),
};

export const purchase: Course = {
  kind: 'bulkPurchase',
  open,
  stages: [
    [invite, afterInvitation],
    [demand, afterDemand],
    [(play, purchaseId) => play.officer(domain.CloseDemand, { purchaseId })],
    [declareBaselines],
    [award, afterAward],
    [commit, afterCommitment],
    [order, afterOrder],
    [deliver, afterDelivery],
    [invoiceGoods, { ...afterInvoice, ...purchaseReturns }],
  ],
};
