// Random histories of a purchase after its order.
import * as fc from 'fast-check';
import { days, later } from '@jointly/kernel';
import * as purchases from '../../kinds/bulk-purchase';
import { ChangeRules } from '../../parties/association/rule-changes';
import * as cast from '../../testing';
import { Disputes, etb, paper, PurchaseStory, supplierId, type Answer, type World } from '../../testing';
import { allItems } from '../state/items';

/** One of the values, by a random number. */
const pick = <Value>(values: Iterable<Value>, n: number): Value | undefined => {
  const all = [...values];
  return all[n % all.length];
};

const reason = 'It was wrong.';

/** A purchase of 600 kg for 54,000 birr. Each step takes a random number, and may be refused. */
export function stepsOf(story: PurchaseStory) {
  const disputes = new Disputes(story);
  const opened: Answer[] = [];
  const action = { kind: 'bulkPurchase', id: story.id } as const;
  const party = (n: number) => pick([...story.members, supplierId], n)!;
  const invoiceId = (n: number) => pick(story.purchase.invoices.keys(), n) ?? 'invoice_none';
  const deliveryId = (n: number) => pick(story.purchase.deliveries.keys(), n) ?? 'delivery_none';
  const itemsOf = (id: string) => {
    const { items } = story.account(id);
    return items ? allItems(items).map(({ itemId }) => itemId) : [];
  };
  const confirms = (entered: Answer) => entered.refusal ?? story.confirm(entered);
  const invoices = (birr: number, number: string, more: object = {}, kind: purchases.CostKind = 'GOODS') => {
    const invoice = { supplierId, number, lines: [{ kind, amount: etb(birr) }], evidence: paper, ...more };
    return story.tries(purchases.RecordInvoice, invoice, cast.treasurer);
  };
  const settles = (id: string) => {
    const owed = story.owes(id);
    if (owed !== 0) confirms(story.enter(id, Math.abs(owed), { direction: owed > 0 ? 'IN' : 'OUT' }));
  };
  return {
    deliver: (n: number) => story.tries(purchases.RecordDelivery, { quantity: story.kg(pick([600, 300, 20], n)!) }),
    inspect: (n: number) => {
      const all = Number(story.purchase.deliveries.get(deliveryId(n))?.quantity.value ?? 0);
      const rejected = n % 3 === 0 ? { rejected: story.kg(all / 2), rejectionReason: 'QUALITY' as const } : undefined;
      const result = { accepted: story.kg(rejected ? all / 2 : all), rejected: story.kg(0), ...rejected };
      story.tries(purchases.InspectDelivery, { deliveryId: deliveryId(n), ...result }, cast.inspector);
    },
    withdrawInspection: (n: number) =>
      story.tries(purchases.WithdrawInspection, { deliveryId: deliveryId(n), reason }, cast.inspector),
    complete: () => story.tries(purchases.DeclareDeliveryComplete, {}),
    invoice: (n: number) => invoices(pick([54_000, 27_000, 5_000], n)!, `A-${n % 2}`),
    freight: (n: number) => invoices(pick([300, 9_000], n)!, `F-${n % 3}`, {}, 'FREIGHT'),
    credit: (n: number) => invoices(pick([900, 20_000, 54_000], n)!, `N-${n}`, { credits: invoiceId(n) }),
    approve: (n: number) => story.tries(purchases.ApproveInvoice, { invoiceId: invoiceId(n) }, cast.secondTreasurer),
    void: (n: number) => story.tries(purchases.VoidInvoice, { invoiceId: invoiceId(n), reason }, cast.treasurer),
    absorb: () => story.tries(purchases.AbsorbExcessCost, { asLoss: true }, cast.secondTreasurer),
    cancel: () => story.tries(purchases.CancelBulkPurchase, { reason }),
    changeRules: (n: number) => story.tries(ChangeRules, { invoiceTolerance: pick(['0', '0.2'], n)! }),
    settle: (n: number) => settles(party(n)),
    settleAll: () => [...story.members, supplierId].forEach(settles),
    advance: (n: number) => confirms(story.enter(party(n), 2_000_00, { advanceFor: action })),
    reverse: (n: number) => confirms(story.entersReversal(party(n), itemsOf(party(n)).at(-1 - (n % 3)) ?? 'item_none')),
    writeOff: (n: number) => confirms(story.entersWriteOff(party(n), pick(itemsOf(party(n)), n) ?? 'item_none')),
    dispute: (n: number) => {
      const [lineId, charge] = pick(story.purchase.charges, n) ?? [];
      const answer = charge && disputes.opens({ enterpriseId: charge.enterpriseId, lineId: lineId!, action });
      if (answer && !answer.refusal) opened.push(answer);
    },
    withdrawDispute: (n: number) => {
      const one = pick(opened, n);
      if (one) disputes.withdraws(one, cast.delegateOf(disputes.at(one).of.enterpriseId));
    },
    decide: (n: number) => {
      const one = pick(opened, n);
      const proposed = one && disputes.proposes(one, pick([{}, { amount: etb(0) }, { amount: etb(4_000) }], n));
      if (proposed && !proposed.refusal) disputes.approves(proposed);
    },
  };
}

export const beginnings = {
  ordered: (maxima: string[], world?: World) => new PurchaseStory({}, world).order(undefined, maxima),
  charged: (maxima: string[], world?: World) => new PurchaseStory({}, world).charge(undefined, maxima),
  'paid before the order': (maxima: string[], world?: World) => {
    const prepayment = { share: '1', dueAt: later(cast.morning, days(65)) };
    const story = new PurchaseStory({ terms: { prepayment } }, world).commit(undefined, maxima);
    for (const id of story.members) story.pay(id, story.owes(id));
    return story.order().deliver('600');
  },
};

const names = Object.keys(stepsOf(beginnings.ordered([]))) as (keyof ReturnType<typeof stepsOf>)[];
export const history = fc.array(fc.tuple(fc.constantFrom(...names), fc.nat(11)), { maxLength: 40, size: 'max' });
