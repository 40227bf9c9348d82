// An officer can correct the prices in the buyer's offer on which a sale's contract is based. That changes the buyer's
// bills and the advances to members. This file asks the API for the totals before and after, and has the officer
// confirm them before the form is saved.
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

const maxPrices = 20;

/** Matches the field of a grade's price, such as `prices.0.unitPrice.amount`. */
const priceField = /^prices\.\d+\.unitPrice\.amount$/;

/** Matches an empty text, or a number with up to nine digits before the point and six after it. */
const emptyOrNumber = /^(\d{1,9}(\.\d{1,6})?)?$/;

/**
 * Reads the typed prices and the exchange rate. Returns undefined if one of them is no valid number. The form is then
 * sent without this question, and its refusal says what is wrong.
 */
function readPrices(form: FormData, { format }: MemberVisit, currency: string) {
  const readFigure = (path: string, measure: Parameters<typeof format.read>[1]): string => {
    const typed = readText(form, path).trim();
    if (typed === '') return '';
    // `format.read` returns a text in plain digits, or something else if the typed figure is unclear.
    const figure = format.read(typed, measure);
    return typeof figure === 'string' ? figure : typed;
  };
  const paths = [...form.keys()].filter((name) => priceField.test(name)).slice(0, maxPrices);
  const prices = paths.map((path) => readFigure(path, { currency, isPrice: true }));
  const rate = readFigure('exchange.rate', {});
  const areClear = [...prices, rate].every((figure) => emptyOrNumber.test(figure));
  return areClear ? { prices, rate: rate || null } : undefined;
}

/** Loads the totals before and after the correction. Returns undefined unless the form corrects the contract. */
async function loadCorrection(form: FormData, visit: MemberVisit) {
  const id = readText(form, 'saleId');
  const currency = readText(form, 'prices.0.unitPrice.currency');
  // Offers have no ids. So the field `corrects` has the id of the buyer whose offer is corrected.
  const buyerId = readText(form, 'corrects');
  if (!id || !currency || !buyerId) return undefined;
  const typed = readPrices(form, visit, currency);
  if (!typed) return undefined;

  const { jointSale } = await visit.query(document, { id, ...typed });
  if (!jointSale) return undefined;
  const { contract, contractCorrection } = jointSale;
  const correctsContract = contract?.buyer?.id === buyerId && contract.prices[0]?.unitPrice.currency === currency;
  return correctsContract ? contractCorrection : undefined;
}

/** Asks the officer to confirm how the buyer's bills and the members' advances change. */
export const showCorrectedTotals: Ask = async (form, visit) => {
  const { t, format } = visit;
  const correction = await loadCorrection(form, visit);
  const sentences: string[] = [];
  for (const name of ['billed', 'advances'] as const) {
    const total = correction?.[name];
    if (!total) continue;
    const amounts = { before: format.money(total.before), after: format.money(total.after) };
    sentences.push(t(`sale.correct.totals.${name}`, amounts));
  }
  const totals = sentences.join(' ');
  return totals ? [question('SALE_TOTALS_CORRECTED', totals, { totals })] : [];
};
