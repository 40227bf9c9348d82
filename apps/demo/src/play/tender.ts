import { orThrow } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import type { Actor, WithId } from '../actor';
import type { SupplierKey } from '../story/association';
import type { Bid, Tier } from '../story/purchases';
import { currency, type PurchaseInPlay } from './purchase';

interface TenderView {
  readonly tender: { readonly invited: readonly { readonly link: string }[] };
  readonly offers: readonly (WithId & { readonly supplier: WithId })[];
}

const biddingDays = 8;

const tenderQuery =
  'query ($id: ID!) { bulkPurchase(id: $id) { tender { invited { link } } offers { id supplier { id } } } }';

/**
 * Four suppliers send sealed bids from their phones, and the one in the plan wins.
 * @param rivals the bids of the others, by supplier
 */
export async function tender(play: PurchaseInPlay, rivals: object): Promise<void> {
  const { plan, cast, clock, purchaseId } = play;
  const { coordinator, approver } = cast.by;
  const readTender = (reader: Actor) => reader.read<TenderView>(tenderQuery, { id: purchaseId });
  // The bid of the winner is the offer in the plan.
  const bids = Object.entries<Bid | undefined>({ [plan.supplier]: undefined, ...rivals });
  const invitation = {
    purchaseId,
    supplierIds: bids.map(([supplier]) => cast.suppliers[supplier as SupplierKey]),
    closesAt: clock.in(biddingDays),
    specification: 'High oil content, cleaned, in bags of 50 kg',
    delivery: 'Our store in Kaliti, within ten days of the order',
    // All invited suppliers are told the winning price.
    tellsPrice: true,
  };
  await coordinator.propose('inviteSuppliers', invitation, approver);
  await coordinator.do('answerBidder', { purchaseId, question: 'Is a sample needed?', answer: 'Yes, one kilogram.' });
  // A link has two halves, and each of the two officers sees only one of them.
  const seenByCoordinator = (await readTender(coordinator)).tender.invited;
  const seenByApprover = (await readTender(approver)).tender.invited;
  for (const [index, [, rival]] of bids.entries()) {
    const tiers = rival ? [{ from: '0', price: rival.price }] : plan.offer;
    const link = clock.url + orThrow(seenByCoordinator[index], 'the first half of a link').link;
    const otherLink = orThrow(seenByApprover[index], 'the second half of a link').link;
    await sendBid(link, otherLink, tiers, rival?.freight ?? plan.freight);
  }
  await clock.pass(biddingDays);
  for (const officer of [coordinator, approver]) await officer.do('openBids', { purchaseId });
  const { offers } = await readTender(coordinator);
  const winningOffer = offers.find(({ supplier }) => supplier.id === cast.suppliers[plan.supplier]);
  const offerId = orThrow(winningOffer, 'the winning offer').id;
  await coordinator.propose('awardDirectly', { offerId, reason: plan.awardReason }, approver);
}

/** Sends the form behind a supplier's link, as its phone does. The other half of the link is pasted there. */
async function sendBid(link: string, otherLink: string, tiers: readonly Tier[], freight: string): Promise<void> {
  const form = new FormData();
  for (const [index, { from, price }] of tiers.entries()) {
    form.append(`tiers.${index}.from`, from);
    form.append(`tiers.${index}.unitPrice.amount`, price);
    form.append(`tiers.${index}.unitPrice.currency`, currency);
  }
  form.append('charges.0.kind', 'FREIGHT');
  form.append('charges.0.amount.amount', freight);
  form.append('charges.0.amount.currency', currency);
  form.append('expiresAt.end', '2026-12-31');
  form.append('payment', 'ON_DELIVERY');
  const url = new URL(link);
  // The half is in the path of the other link. Its parameters only say whose it is, as those of the first link do.
  const [otherPath] = otherLink.split('?');
  url.searchParams.set('other', orThrow(otherPath, 'the path of the other link'));
  const answer = await fetch(url, { method: 'POST', body: form, headers: { origin: url.origin } });
  const page = await answer.text();
  if (!answer.ok || page.includes('role="alert"')) throw new Failure(`A bid was not taken at ${url.pathname}.`);
}
