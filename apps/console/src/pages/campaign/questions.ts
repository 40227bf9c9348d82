// Asks before a cost is recorded twice.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { askAboutRepeated, hasFigure, isCorrection } from '../../parts/corrections/repeated';

const document = graphql(`
  query CostsOfCampaign($id: ID!) {
    campaign(id: $id) {
      costs {
        line
        status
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

/** Without a supplier, only the budget line says that two costs are for the same thing. */
export const askAboutSecondCost: Ask = async (form, visit) => {
  const id = readText(form, 'campaignId');
  const campaign = id && !isCorrection(form) ? (await visit.query(document, { id })).campaign : null;
  const same = (campaign?.costs ?? []).filter(
    ({ line, status, supplier, amount }) =>
      status !== 'VOIDED' &&
      (supplier?.id ?? '') === readText(form, 'supplierId') &&
      (supplier !== null || line === readText(form, 'line')) &&
      hasFigure(form, visit, 'amount.amount', amount.amount),
  );
  const [first] = same;
  return first ? askAboutRepeated(same.length, first.line, first.supplier?.name, visit.format.money(first.amount)) : [];
};
