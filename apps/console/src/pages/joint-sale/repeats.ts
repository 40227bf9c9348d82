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

/** Returns a list with the delivery that a proposal would record. The list is empty for other proposals. */
function readProposedDelivery(changes: readonly Change[] | null) {
  const findProposedValue = (name: string) => changes?.find(({ field }) => field === name)?.after[0];
  const weighedAt = findProposedValue('weighedAt')?.at;
  const quantity = findProposedValue('quantity')?.quantity;
  return weighedAt && quantity ? [{ grade: findProposedValue('grade')?.text, weighedAt, quantity }] : [];
}

/**
 * Asks the officer to confirm a new delivery if the member already has one with the same grade, day and quantity.
 * Deliveries that still wait for approval are compared too.
 */
export const askAboutSecondDelivery: Ask = async (form, visit) => {
  const { format, query } = visit;
  const ids = { id: readText(form, 'saleId'), member: readText(form, 'enterpriseId') };
  if (!ids.id || !ids.member || isCorrection(form)) return [];
  const { jointSale: sale } = await query(deliveriesDocument, ids);
  if (!sale) return [];
  const proposals = sale.proposals.filter(({ enterprise }) => enterprise?.id === ids.member);
  const recordedDeliveries = sale.part?.deliveries ?? [];
  const waitingDeliveries = proposals.flatMap(({ changes }) => readProposedDelivery(changes));
  const duplicates = [...recordedDeliveries, ...waitingDeliveries].filter(
    ({ grade, weighedAt, quantity }) =>
      grade === readText(form, 'grade') &&
      format.field(weighedAt) === readText(form, 'weighedAt.start') &&
      hasFigure(form, visit, 'quantity.value', quantity.value),
  );
  const [first] = duplicates;
  if (!first) return [];
  return askAboutRepeated(duplicates.length, format.quantity(first.quantity), format.day(first.weighedAt));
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

/** Asks the officer to confirm a new cost if the sale already has one with the same supplier and amount. */
export const askAboutSecondCost: Ask = async (form, visit) => {
  const id = readText(form, 'saleId');
  if (!id || isCorrection(form)) return [];
  const { jointSale: sale } = await visit.query(costsDocument, { id });
  const duplicates = (sale?.costs ?? []).filter(
    ({ supplier, amount }) =>
      (supplier?.id ?? '') === readText(form, 'supplierId') && hasFigure(form, visit, 'amount.amount', amount.amount),
  );
  const [first] = duplicates;
  if (!first) return [];
  return askAboutRepeated(duplicates.length, first.what, first.supplier?.name, visit.format.money(first.amount));
};
