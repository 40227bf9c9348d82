// The figures of an order round's billing: what all members are billed, why a billing would be refused, and what a
// further billing would change. `round.isUnbilled` means that the receipt, a hand-out or an invoice has changed since
// the last billing.
import { uniq } from 'es-toolkit';
import { Type } from '@sinclair/typebox';
import {
  agreedAmount,
  BillRound,
  bookOf,
  ownAccountStream,
  type AccountState,
  calculateAssociationCost,
  figuresToAccept,
  mostFiguresAtOnce,
  calculateInvoiceNet,
  standingInvoice,
  type Articles,
  type Round,
  calculateBillDifferences,
  memberIdSchema,
} from '@jointly/domain';
import { described, moneySchema, oncePerState, orThrow } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { refusalNow } from '../../core/queries/refusal';
import { sumFields } from './basket-shapes';
import { asMoney, toShownSums } from './basket-view';
import { loadRound } from './reading';
import { BillingArgs } from './round.args';

const billingShape = defineDocument('RoundBilling', 'What all members of a round are billed, as things stand.', {
  isBilled: described(
    Type.Boolean(),
    'Whether members were billed these figures. If not, `billRound` would bill them.',
  ),
  ...sumFields,
  agreed: described(
    moneySchema,
    'The received goods at agreed prices, with deposits and the order’s freight, without tax.',
  ),
  invoiced: described(
    moneySchema,
    'All invoices less credit notes, without tax. An invoice that is awaited counts as agreed.',
  ),
  supplierFreight: described(moneySchema, 'The freight in that amount.'),
  supplierTotal: described(
    moneySchema,
    'That amount with tax. Until the invoice is recorded, the total that it should have.',
  ),
  borne: described(moneySchema, 'What the association bears: rests and overcharges. Negative for a gain.'),
});

/**
 * Returns the totals that members were billed. If the round has changed since, it calculates those of the next billing.
 * `borne` is the amount that the association bears itself.
 */
function findTotals(round: Round, articles: Articles, account: AccountState) {
  if (round.isUnbilled) return calculateAssociationCost(round, articles, account);
  const { sums, borne, supplierTotal } = orThrow(round.billing, 'the billing of a billed round');
  return { sums, borne: borne.minor, supplierTotal: supplierTotal.minor };
}

/** Calculates all figures of the billing. The result is cached for each state of the round and of its book. */
const billingFigures = oncePerState((round: Round) =>
  oncePerState((articles: Articles) =>
    oncePerState((account: AccountState) => {
      const { currency, isUnbilled } = round;
      const invoice = standingInvoice(round, articles);
      const { sums, borne, supplierTotal } = findTotals(round, articles, account);
      const amounts = {
        borne,
        supplierTotal,
        agreed: agreedAmount(round, articles),
        invoiced: calculateInvoiceNet(invoice),
        supplierFreight: invoice.freight,
      };
      return { isBilled: !isUnbilled, ...toShownSums(sums, currency), ...asMoney(amounts, currency) };
    }),
  ),
);

export const billing = defineField(orderRoundShape, 'billing', {
  description: 'What is billed, or would be. Null before the receipt, or if the viewer may not see totals.',
  type: billingShape,
  nullable: true,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    if (!viewer.seesTotals || !round.receipt) return null;
    const account = await models.load<AccountState>(ownAccountStream(models.association, bookOf(id)));
    return billingFigures(round)(articles)(account.state);
  },
});

export const billingRefusal = defineField(orderRoundShape, 'billingRefusal', {
  description:
    'Why `billRound` would refuse the viewer now, even with `isBeforeInvoice`. Null if it would not, or if the viewer may not see totals.',
  type: userErrorShape,
  nullable: true,
  args: BillingArgs,
  cost: 200,
  waitsFor: [],
  async answer(viewer, { id, isAccepting }, models) {
    if (!viewer.seesTotals) return null;
    const { round, articles } = await loadRound(id, models);
    // Some prices and differences have to be accepted by a second officer. With `isAccepting`, the billing is checked
    // as if the viewer accepted them in the same command.
    const figures = isAccepting ? figuresToAccept(round, articles).slice(0, mostFiguresAtOnce) : [];
    const acceptanceInput = figures.length > 0 ? { accepts: figures.map(({ key }) => key) } : {};
    const refusal = await refusalNow(
      BillRound,
      { roundId: id, isBeforeInvoice: true, ...acceptanceInput },
      viewer,
      models,
    );
    return refusal ? userError(refusal) : null;
  },
});

const differenceShape = defineDocument('BillDifference', 'How the next billing changes the bill of one member.', {
  enterpriseId: memberIdSchema,
  before: described(moneySchema, 'What the member has been billed so far, with tax.'),
  after: described(moneySchema, 'What its bill should be, with tax.'),
  difference: described(moneySchema, 'What it is billed on top. Negative for a credit note.'),
  articles: described(Type.Array(Type.String()), 'The names of the articles and other lines that change.'),
});

const listDifferences = oncePerState((round: Round, articles: Articles) =>
  calculateBillDifferences(round, articles).map(({ enterpriseId, before, after, lines }) => ({
    enterpriseId,
    ...asMoney({ before: before.total, after: after.total, difference: after.total - before.total }, round.currency),
    articles: uniq(lines.flatMap(({ name }) => name ?? [])),
  })),
);

export const billingDifferences = defineField(orderRoundShape, 'billDifferences', {
  description:
    'What `billRound` would change for each member. Empty before the first billing, and if the viewer may not see all members’ bills.',
  type: [differenceShape],
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    const isCorrection = round.billing !== undefined && round.isUnbilled;
    const seesAllBills = viewer.seesMembers || round.disclosure === 'OPEN';
    return isCorrection && seesAllBills ? listDifferences(round, articles) : [];
  },
});
