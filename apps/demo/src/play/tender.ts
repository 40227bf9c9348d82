import { Failure } from '@jointly/terminal';
import type { Actor, WithId } from '../actor';
import type { SupplierKey } from '../story/association';
import type { Bid, Tier } from '../story/purchases';
import { currency, type PurchaseInPlay } from './purchase';

interface Asked {
  readonly tender: { readonly invited: readonly { readonly link: string }[] };
  readonly offers: readonly (WithId & { readonly supplier: WithId })[];
}

const biddingDays = 8;

const question =
  'query ($id: ID!) { bulkPurchase(id: $id) { tender { invited { link } } offers { id supplier { id } } } }';

/**
 * Four suppliers send sealed bids from their phones, and the one in the plan wins.
 * @param rivals the bids of the others, by supplier
 */
export async function tender(play: PurchaseInPlay, rivals: object): Promise<void> {
  const { plan, cast, clock, purchaseId } = play;
  const { coordinator, approver } = cast.by;
  const ask = (who: Actor) => who.read<Asked>(question, { id: purchaseId });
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
  const [ofCoordinator, ofApprover] = [await ask(coordinator), await ask(approver)].map((one) => one.tender.invited);
  for (const [place, [, rival]] of bids.entries()) {
    const tiers = rival ? [{ from: '0', price: rival.price }] : plan.offer;
    const link = `${clock.url}${ofCoordinator![place]!.link}`;
    const otherLink = ofApprover![place]!.link;
    await send(link, otherLink, tiers, rival?.freight ?? plan.freight);
  }
  await clock.pass(biddingDays);
  for (const officer of [coordinator, approver]) await officer.do('openBids', { purchaseId });
  const won = (await ask(coordinator)).offers.find(({ supplier }) => supplier.id === cast.suppliers[plan.supplier])!;
  await coordinator.propose('awardDirectly', { offerId: won.id, reason: plan.awardReason }, approver);
}

/** Sends the form behind a supplier's link, as its phone does. The other half of the link is pasted there. */
async function send(link: string, otherLink: string, tiers: readonly Tier[], freight: string): Promise<void> {
  const form = new FormData();
  for (const [place, { from, price }] of tiers.entries()) {
    form.append(`tiers.${place}.from`, from);
    form.append(`tiers.${place}.unitPrice.amount`, price);
    form.append(`tiers.${place}.unitPrice.currency`, currency);
  }
  form.append('charges.0.kind', 'FREIGHT');
  form.append('charges.0.amount.amount', freight);
  form.append('charges.0.amount.currency', currency);
  form.append('expiresAt.end', '2026-12-31');
  form.append('payment', 'ON_DELIVERY');
  const url = new URL(link);
  // The half is in the path of the other link. Its parameters only say whose it is, as those of the first link do.
  url.searchParams.set('other', otherLink.split('?')[0]!);
  const answer = await fetch(url, { method: 'POST', body: form, headers: { origin: url.origin } });
  const page = await answer.text();
  if (!answer.ok || page.includes('role="alert"')) throw new Failure(`A bid was not taken at ${url.pathname}.`);
}
