// Asks before a delivery or a cost is recorded twice.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { changeFields, type Change } from '../../parts/approvals/change-words';
import { askAboutRepeated, hasFigure, isCorrection } from '../../parts/corrections/repeated';

const deliveriesDocument = graphql(
  `
    query DeliveriesOfMember($id: ID!, $member: ID) {
      jointSale(id: $id) {
        part(enterpriseId: $member) {
          deliveries {
            grade
            weighedAt
            quantity {
              value
              unit
            }
          }
        }
        proposals {
          enterprise {
            id
          }
          ...ChangeFields
        }
      }
    }
  `,
  [changeFields],
);

/** Empty for a proposal that is no delivery. */
function toDelivery(changes: readonly Change[] | null) {
  const valueOf = (name: string) => changes?.find(({ field }) => field === name)?.after[0];
  const weighedAt = valueOf('weighedAt')?.at;
  const quantity = valueOf('quantity')?.quantity;
  return weighedAt && quantity ? [{ grade: valueOf('grade')?.text, weighedAt, quantity }] : [];
}

/** A delivery that still waits for confirmation counts too. */
export const askAboutSecondDelivery: Ask = async (form, visit) => {
  const { format, query } = visit;
  const ids = { id: readText(form, 'saleId'), member: readText(form, 'enterpriseId') };
  const sale = ids.id && ids.member && !isCorrection(form) ? (await query(deliveriesDocument, ids)).jointSale : null;
  if (!sale) return [];
  const waiting = sale.proposals.filter(({ enterprise }) => enterprise?.id === ids.member);
  const same = [...(sale.part?.deliveries ?? []), ...waiting.flatMap(({ changes }) => toDelivery(changes))].filter(
    ({ grade, weighedAt, quantity }) =>
      grade === readText(form, 'grade') &&
      format.field(weighedAt) === readText(form, 'weighedAt.start') &&
      hasFigure(form, visit, 'quantity.value', quantity.value),
  );
  const [first] = same;
  return first ? askAboutRepeated(same.length, format.quantity(first.quantity), format.day(first.weighedAt)) : [];
};

const costsDocument = graphql(`
  query CostsOfSale($id: ID!) {
    jointSale(id: $id) {
      costs {
        what
        supplier {
          id
          name
        }
        amount {
          amount
          currency
        }
      }
    }
  }
`);

export const askAboutSecondCost: Ask = async (form, visit) => {
  const id = readText(form, 'saleId');
  const sale = id && !isCorrection(form) ? (await visit.query(costsDocument, { id })).jointSale : null;
  const same = (sale?.costs ?? []).filter(
    ({ supplier, amount }) =>
      (supplier?.id ?? '') === readText(form, 'supplierId') && hasFigure(form, visit, 'amount.amount', amount.amount),
  );
  const [first] = same;
  return first ? askAboutRepeated(same.length, first.what, first.supplier?.name, visit.format.money(first.amount)) : [];
};
