// Asks about a member's quantity that is above the target of the whole sale.
import Decimal from 'decimal.js';
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query SaleTarget($id: ID!, $member: ID) {
    jointSale(id: $id) {
      terms {
        target {
          value
          unit
        }
      }
      part(enterpriseId: $member) {
        promised {
          quantity {
            value
          }
        }
      }
    }
  }
`);

/** The sum of the form's quantities, and the first of their fields. The API says what is wrong with an unclear one. */
function readQuantities(form: FormData, { format }: MemberVisit) {
  const paths = [...form.keys()].filter((name) => name.endsWith('quantity.value') && readText(form, name).trim());
  const figures = paths.map((path) =>
    format.read(readText(form, path), { unit: readText(form, path.replace(/value$/, 'unit')) }),
  );
  const clear = figures.filter((figure) => typeof figure === 'string' && Number.isFinite(Number(figure)));
  return { path: paths[0], total: Decimal.sum(0, ...clear.map(String)) };
}

/** @param isKnown whether the member's present promise shows that the quantity is meant, so that nobody is asked twice */
const askAboveTarget =
  (isKnown: (total: Decimal, promised: Decimal) => boolean): Ask =>
  async (form, visit) => {
    const { path, total } = readQuantities(form, visit);
    const id = readText(form, 'saleId');
    const member = readText(form, 'enterpriseId');
    const sale = path && id && member ? (await visit.query(document, { id, member })).jointSale : null;
    if (!sale) return [];
    const { target } = sale.terms;
    const promised = Decimal.sum(0, ...(sale.part?.promised.map(({ quantity }) => quantity.value) ?? []));
    if (total.lte(target.value) || isKnown(total, promised)) return [];
    const values = {
      figure: visit.format.quantity({ ...target, value: total.toFixed() }),
      target: visit.format.quantity(target),
    };
    return [question('ABOVE_SALE_TARGET', `${member}:${total.toFixed()}`, values, path)];
  };

export const askAboutPromise = askAboveTarget((total, promised) => total.eq(promised));
export const askAboutDelivery = askAboveTarget((total, promised) => total.lte(promised));
