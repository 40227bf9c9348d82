// While a coordinator fills in the form for a purchase at a known price, its last lines show a preview. `deal` says
// which price and saving members will see. `defaults` says what saving the form will add, such as a new supplier.
import { range } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { present } from '../../../components';
import { readText } from '../../../forms/form-text';
import { calculateSavedPercent } from '../../../parts/deals/deal';
import { loadSuppliers } from '../../../parts/pickers/parties';
import { findByName, readSupplierName } from '../../../parts/pickers/typed-supplier';
import { createFigureReader, ignoreRefusedQuery, type Outputs } from '../../../parts/records/live-form';
import type { MemberVisit } from '../../../visit';
import { findUsualMaximum } from './quantities';

const document = graphql(`
  query KnownPriceDeal($figures: KnownPriceFiguresInput!) {
    knownPriceDeal(figures: $figures) {
      hasTax
      price {
        amount
        currency
      }
      alone {
        amount
      }
    }
  }
`);

const mostTiers = 10;

/** Returns undefined until the price and the unit are typed, and while a figure is unclear. */
function readFigures(visit: MemberVisit, form: FormData) {
  const read = createFigureReader(visit);
  const text = (name: string) => readText(form, name).trim();
  const unit = text('item.unit');
  const tiers = range(mostTiers).flatMap((row) => {
    const from = read.quantity(text(`tiers.${row}.from`), unit);
    const unitPrice = read.money(text(`tiers.${row}.unitPrice.amount`), true);
    return from && unitPrice ? [{ from, unitPrice }] : [];
  });
  const freight = read.money(text('charges.0.amount.amount'));
  const hasFreight = freight && Number(freight.amount) > 0;
  const minimum = read.quantity(text('minimumQuantity.value'), unit) ?? (hasFreight ? undefined : '1');
  const figures = {
    item: { name: '–', unit, unitDecimals: Number(text('item.unitDecimals')) },
    tiers,
    charges: hasFreight ? [{ kind: 'FREIGHT' as const, amount: freight }] : [],
    taxRate: read.rate(text('taxRate.percent')),
    freightTaxRate: read.rate(text('freightTaxRate.percent')),
    priceAlone: read.money(text('priceAlone.amount'), true),
    minimumQuantity: { value: minimum ?? '', unit },
  };
  return unit && minimum && tiers.length > 0 && read.doubts.length === 0 ? figures : undefined;
}

/** Returns a text such as "Members will see: 1.12 EUR per kg with tax. They save 19%." */
async function describeDeal(visit: MemberVisit, form: FormData): Promise<string | undefined> {
  const { t, format } = visit;
  // The preview uses the association's rate of tax and fee. A consortium (`visit.book`) has its own, so it gets none.
  const figures = visit.book ? undefined : readFigures(visit, form);
  const deal = figures && (await visit.query(document, { figures }).catch(ignoreRefusedQuery))?.knownPriceDeal;
  if (!deal) return undefined;
  const price = `${format.price(deal.price)} ${deal.price.currency}`;
  const percent = calculateSavedPercent(deal);
  const hasProof = form.has('comparisonEvidence') || form.has('earlierPaper.comparisonEvidence.uri');
  return present([
    t('purchase.known.preview.price', { price, unit: figures.item.unit, hasTax: String(deal.hasTax) }),
    percent > 0 && t(hasProof ? 'purchase.known.preview.saving' : 'purchase.known.preview.unproven', { percent }),
  ]).join(' ');
}

/** Says what the form will add by itself. */
async function describeDefaults(visit: MemberVisit, form: FormData): Promise<string> {
  const { t, format } = visit;
  const name = readSupplierName(form);
  const unit = readText(form, 'item.unit').trim();
  const usualMaximum = unit && !readText(form, 'maximumQuantity.value') && (await findUsualMaximum(form, visit));
  return present([
    name && !findByName(await loadSuppliers(visit), name) && t('supplier.isNew', { name }),
    usualMaximum && t('purchase.known.preview.most', { quantity: format.quantity({ value: usualMaximum, unit }) }),
  ]).join(' ');
}

export const loadPreview = async (visit: MemberVisit, form: FormData): Promise<Outputs> => ({
  deal: (await describeDeal(visit, form)) ?? '',
  defaults: await describeDefaults(visit, form),
});
