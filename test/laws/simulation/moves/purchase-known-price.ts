// A purchase at a known price. Once members have ordered, it goes on like any other purchase.
import * as domain from '@jointly/domain';
import { etb, kg, oilCluster, paper, price, supplierId } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Play } from '../play';
import { anyBook, type Moves } from './course';
import { anyTaxRates, purchaseOf } from './purchase-settling';
import { receipt } from './record-statements';

export const describeSeed = (play: Play) => ({
  clusterId: oilCluster,
  item: { name: 'Seed', unit: 'kg', unitDecimals: 3 },
  supplierId,
  tiers: [{ from: '0', unitPrice: price('8') }],
  evidence: paper,
  priceAlone: price('12'),
  comparedAt: play.now,
  minimumQuantity: kg(20),
  maximumQuantity: kg(400),
  commitmentsCloseAt: play.inDays(150),
});

type Lines = Pick<domain.InvoiceLine, 'kind' | 'amount' | 'taxRate'>[];

function acceptWithInvoice(play: Play, purchaseId: string, kilograms: number, lines: Lines): void {
  const accepted = kg(kilograms);
  const deliveryId = created(play.officer(domain.RecordDelivery, { purchaseId, quantity: accepted }), 'deliveryId');
  const invoice = { number: `${purchaseId.slice(-4)}-0`, lines, evidence: paper };
  play.officer(domain.InspectDelivery, { purchaseId, deliveryId, accepted, rejected: kg(0), isLast: true, invoice });
}

const anyStatement = (play: Play) => ({
  ...describeSeed(play),
  ...anyTaxRates(play),
  ...(!play.dice.oneIn(3) && { comparisonEvidence: receipt }),
});

/** How many stages of the long way's course these steps replace. */
const stagesUpTo = { commitment: 6, invoice: 9 };

function collectOrders(play: Play, mistake?: object): string {
  const statement = { ...anyStatement(play), ...anyBook(play), ...mistake };
  const purchaseId = created(play.officer(domain.BuyAtKnownPrice, statement), 'purchaseId');
  play.progress.set(purchaseId, { kind: 'bulkPurchase', stages: stagesUpTo.commitment });
  if ('book' in statement) play.officer(domain.InviteEnterprises, { purchaseId, enterpriseIds: [...members] });
  const order = { purchaseId, termsVersion: 1, quantity: kg(50), maximumLandedUnitPrice: price('11') };
  for (const enterpriseId of play.dice.most(members.slice(0, 4)))
    play.member(domain.MakeCommitment, { ...order, enterpriseId });
  return purchaseId;
}

export function buyAtKnownPrice(play: Play): string {
  const purchaseId = collectOrders(play);
  if (play.officer(domain.ConfirmPurchase, { purchaseId }).refusal) return purchaseId;
  play.progress.set(purchaseId, { kind: 'bulkPurchase', stages: stagesUpTo.invoice });
  const kilograms = Number(purchaseOf(play, purchaseId).committedQuantity.value) - play.dice.pick([0, 0, 15]);
  acceptWithInvoice(play, purchaseId, kilograms, [{ kind: 'GOODS', amount: etb(play.dice.typed(8 * kilograms)) }]);
  return purchaseId;
}

export const knownPriceMoves: Moves = {
  'a known price is corrected after members have ordered': (play) => {
    const mistakes = [{ tiers: [{ from: '0', unitPrice: price('7') }] }, { maximumQuantity: kg(60) }];
    const purchaseId = collectOrders(play, play.dice.pick<object>(mistakes));
    play.officer(domain.BuyAtKnownPrice, { ...anyStatement(play), purchaseId });
  },
  'goods at a known price come with their invoice': buyAtKnownPrice,
};
