// The API refuses a number that the supplier has used. This question catches the same number in another spelling.
import { graphql } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import { question, type Ask } from '../../../forms/questions';
import { joinWithCommas } from '../../../texts/join';

const document = graphql(`
  query InvoiceNumbers($id: ID!) {
    bulkPurchase(id: $id) {
      invoices {
        number
        voided
        creditsId
        supplier {
          id
        }
        total {
          amount
          currency
        }
      }
    }
  }
`);

/** "T-01" and "t 1" both give "t1". */
const simplify = (number: string): string => number.toLowerCase().replaceAll(/(?<!\d)0+|[^\p{L}\p{N}]/gu, '');

export const askAboutRepeatedInvoice: Ask = async (form, { query, t, format }) => {
  const id = readText(form, 'purchaseId');
  const typed = readText(form, 'number').trim();
  if (!id || !typed || form.has('corrects')) return [];
  const { bulkPurchase } = await query(document, { id });
  const earlier = bulkPurchase?.invoices?.find(
    ({ number, voided, supplier }) =>
      !voided && supplier?.id === form.get('supplierId') && simplify(number) === simplify(typed),
  );
  if (!earlier || earlier.number === typed) return [];
  const name = earlier.creditsId ? 'purchase.history.creditNote' : 'purchase.history.invoice';
  const entry = joinWithCommas(t(name, { number: earlier.number }), format.money(earlier.total));
  return [question('REPEATED_RECORD', `number=${typed}`, { entry }, 'number')];
};
