// Asks for confirmation if one member's promise or delivery is larger than the target of the whole sale, since that is
// probably a typing mistake.
import Decimal from 'decimal.js';
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';
import type { Quantity } from '../../texts/formatter';

const document = graphql(`
  query SaleTarget($id: ID!, $member: ID, $hasMember: Boolean! = true) {
    jointSale(id: $id) {
      terms {
        target {
          value
          unit
        }
      }
      part(enterpriseId: $member) @include(if: $hasMember) {
        promised {
          quantity {
            value
          }
        }
      }
    }
  }
`);

/**
 * Returns the sum of the form's quantities, and the name of the first quantity's field, beside which the question is
 * shown. Quantities that are no valid numbers are left out of the sum.
 */
function readQuantities(form: FormData, { format }: MemberVisit, prefix = '') {
  const paths = [...form.keys()].filter(
    (name) => name.startsWith(prefix) && name.endsWith('quantity.value') && readText(form, name).trim(),
  );
  const figures = paths.map((path) => {
    // The unit of `promised.0.quantity.value` is in the field `promised.0.quantity.unit`.
    const unit = readText(form, path.replace(/value$/, 'unit'));
    return format.read(readText(form, path), { unit });
  });
  const readableFigures = figures.filter((figure) => typeof figure === 'string' && Number.isFinite(Number(figure)));
  return { path: paths[0], total: Decimal.sum(0, ...readableFigures.map(String)) };
}

const writeFigures = ({ format }: MemberVisit, total: Decimal, target: Quantity) => ({
  figure: format.quantity({ ...target, value: total.toFixed() }),
  target: format.quantity(target),
});

/**
 * Asks the person to confirm the form's quantity if it is above the sale's target.
 * @param isCoveredByPromise says whether the member's saved promise shows that the quantity is meant. Nobody is then
 * asked a second time.
 */
async function askAboveTarget(
  form: FormData,
  visit: MemberVisit,
  isCoveredByPromise: (total: Decimal, promised: Decimal) => boolean,
) {
  const { path, total } = readQuantities(form, visit);
  const id = readText(form, 'saleId');
  const member = readText(form, 'enterpriseId');
  if (!path || !id || !member) return [];
  const { jointSale: sale } = await visit.query(document, { id, member });
  if (!sale) return [];

  const { target } = sale.terms;
  const promisedValues = sale.part?.promised.map(({ quantity }) => quantity.value) ?? [];
  const promised = Decimal.sum(0, ...promisedValues);
  if (total.lte(target.value) || isCoveredByPromise(total, promised)) return [];
  return [question('ABOVE_SALE_TARGET', `${member}:${total.toFixed()}`, writeFigures(visit, total, target), path)];
}

/** Asks about a promise above the target, unless the member's saved promise has the same total. */
export const askAboutPromise: Ask = (form, visit) =>
  askAboveTarget(form, visit, (total, promised) => total.eq(promised));

/** Asks about a delivery above the target, unless the member has promised at least that much. */
export const askAboutDelivery: Ask = (form, visit) =>
  askAboveTarget(form, visit, (total, promised) => total.lte(promised));

/** Asks about each row of promises by phone that is above the target. */
export const askAboutPhonePromises: Ask = async (form, visit) => {
  const prefixes = new Set([...form.keys()].flatMap((name) => /^rows\.\d+\.promised\./.exec(name)?.[0] ?? []));
  if (prefixes.size === 0) return [];
  const { jointSale: sale } = await visit.query(document, { id: readText(form, 'actionId'), hasMember: false });
  if (!sale) return [];
  const { target } = sale.terms;
  return [...prefixes].flatMap((prefix) => {
    const { path, total } = readQuantities(form, visit, prefix);
    if (total.lte(target.value)) return [];
    return question('ABOVE_SALE_TARGET', `${prefix}${total.toFixed()}`, writeFigures(visit, total, target), path);
  });
};
