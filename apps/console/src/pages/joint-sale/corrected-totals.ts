// Shows what the corrected prices of a contract change, before they are saved.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';

const totalFields = graphql(`
  fragment CorrectedTotalFields on CorrectedTotal {
    before {
      amount
      currency
    }
    after {
      amount
      currency
    }
  }
`);

const document = graphql(
  `
    query ContractCorrection($id: ID!, $prices: [String!]!, $rate: String) {
      jointSale(id: $id) {
        contract {
          buyer {
            id
          }
          prices {
            unitPrice {
              currency
            }
          }
        }
        contractCorrection(prices: $prices, rate: $rate) {
          billed {
            ...CorrectedTotalFields
          }
          advances {
            ...CorrectedTotalFields
          }
        }
      }
    }
  `,
  [totalFields],
);

/** Undefined if a figure is unclear. The API then says what is wrong with it. */
function readPrices(form: FormData, { format }: MemberVisit, currency: string) {
  const read = (path: string, measure: Parameters<typeof format.read>[1]): string => {
    const typed = readText(form, path).trim();
    const figure = typed && format.read(typed, measure);
    return typeof figure === 'string' ? figure : typed;
  };
  const paths = [...form.keys()].filter((name) => /^prices\.\d+\.unitPrice\.amount$/.test(name)).slice(0, 20);
  const prices = paths.map((path) => read(path, { currency, isPrice: true }));
  const rate = read('exchange.rate', {});
  const areClear = [...prices, rate].every((figure) => /^(\d{1,9}(\.\d{1,6})?)?$/.test(figure));
  return areClear ? { prices, rate: rate || null } : undefined;
}

export const showCorrectedTotals: Ask = async (form, visit) => {
  const { t, format, query } = visit;
  const id = readText(form, 'saleId');
  const currency = readText(form, 'prices.0.unitPrice.currency');
  const typed = id && currency && readText(form, 'corrects') && readPrices(form, visit, currency);
  const { contract, contractCorrection } = (typed ? (await query(document, { id, ...typed })).jointSale : null) ?? {};
  if (contract?.buyer?.id !== readText(form, 'corrects') || contract.prices[0]?.unitPrice.currency !== currency)
    return [];
  const sentences = (['billed', 'advances'] as const).flatMap((name) => {
    const total = contractCorrection?.[name];
    return total
      ? t(`sale.correct.totals.${name}`, { before: format.money(total.before), after: format.money(total.after) })
      : [];
  });
  const totals = sentences.join(' ');
  return totals ? [question('SALE_TOTALS_CORRECTED', totals, { totals })] : [];
};
