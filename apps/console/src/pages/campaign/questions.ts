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

/**
 * Asks the officer to confirm a new cost if a recorded cost has the same amount and the same supplier. Costs without a
 * supplier must also have the same budget line to count as duplicates.
 */
export const askAboutSecondCost: Ask = async (form, visit) => {
  const id = readText(form, 'campaignId');
  if (!id || isCorrection(form)) return [];
  const { campaign } = await visit.query(document, { id });
  const duplicates = (campaign?.costs ?? []).filter(({ line, status, supplier, amount }) => {
    const hasSameSupplier = (supplier?.id ?? '') === readText(form, 'supplierId');
    const isForSameThing = hasSameSupplier && (supplier !== null || line === readText(form, 'line'));
    return status !== 'VOIDED' && isForSameThing && hasFigure(form, visit, 'amount.amount', amount.amount);
  });
  const [first] = duplicates;
  if (!first) return [];
  return askAboutRepeated(duplicates.length, first.line, first.supplier?.name, visit.format.money(first.amount));
};
