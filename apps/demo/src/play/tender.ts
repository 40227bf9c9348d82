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
 * Four suppliers send sealed bids from their phones, and the plan's supplier wins.
 * @param rivals the bids of the other three, by supplier
 */
export async function tender(play: PurchaseInPlay, rivals: object): Promise<void> {
  const { plan, cast, clock, purchaseId } = play;
  const { coordinator, approver } = cast.by;
  const readTender = (reader: Actor) => reader.read<TenderView>(tenderQuery, { id: purchaseId });
  // The winner's entry is undefined, since its prices and freight are in the plan.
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
  // A supplier needs two links to bid, each with one half of a secret. The coordinator sees one link and the approver
  // sees the other, so neither officer can bid in a supplier's name.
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

/** Posts a bid to the form behind a supplier's first link, as its phone does. The second link goes in the URL. */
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
  // Only the path of the second link is needed, since it has the half of the secret. Its parameters name the supplier,
  // which the first link does already.
  const [otherPath] = otherLink.split('?');
  url.searchParams.set('other', orThrow(otherPath, 'the path of the other link'));
  const answer = await fetch(url, { method: 'POST', body: form, headers: { origin: url.origin } });
  const page = await answer.text();
  if (!answer.ok || page.includes('role="alert"')) throw new Failure(`A bid was not taken at ${url.pathname}.`);
}
