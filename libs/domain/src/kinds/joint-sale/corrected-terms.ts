// A sale as it is after its terms were corrected.
import { isEqual, mapValues, omit, pick } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { withRescaledStep } from '../../parts/progress';
import type { PriceList, SaleData } from './events';
import type { Sale } from './state';

export type CorrectedTerms = Omit<SaleData<'SaleTermsCorrected'>, 'saleId'>;

/** The terms that stay as they are if a correction leaves them out. */
export const sharingTerms = ['advancesFrom', 'overpaid', 'rejectsBorneBy', 'countedWeight'] as const;

export function withCorrectedTerms(sale: Sale, corrected: CorrectedTerms): Sale {
  const { target, unitDecimals, grades, priceAlone, advance } = corrected;
  const sharing = pick(corrected, sharingTerms);
  const names = grades.map(({ name }) => name);
  return {
    ...withRenamedGrades(sale, grades),
    item: { ...sale.item, unit: target.unit, unitDecimals },
    terms: { ...omit(sale.terms, ['advance']), ...sharing, target, grades: names, priceAlone, ...ifSet({ advance }) },
    progress: withRescaledStep(sale.progress, sale.terms.target, target),
  };
}

/** The target only measures progress. Members rely on the other terms. */
export const changesWhatMembersRelyOn = (before: Sale, after: Sale): boolean =>
  !isEqual(omit(before.terms, ['target']), omit(after.terms, ['target']));

/** Prices of a grade that was removed go with it. */
function withRenamedGrades(sale: Sale, grades: CorrectedTerms['grades']): Sale {
  const names = new Map(grades.map(({ name, formerName }) => [formerName, name]));
  const rename = <Graded extends { readonly grade: string }>(graded: Graded): Graded => ({
    ...graded,
    grade: names.get(graded.grade) ?? graded.grade,
  });
  const renameIn = <List extends PriceList>(list: List): List => ({
    ...list,
    prices: list.prices.filter(({ grade }) => names.has(grade)).map(rename),
  });
  const { promises, offers, gatePrices, gatePricesThen, contract, deliveries, lots } = sale;
  return {
    ...sale,
    promises: promises.map((promised) => promised.map(rename)),
    offers: offers.map(renameIn).filter(({ prices }) => prices.length > 0),
    gatePrices: gatePrices.map(renameIn),
    gatePricesThen: mapValues(gatePricesThen, (noted) => noted && renameIn(noted)),
    ...(contract && { contract: renameIn(contract) }),
    deliveries: deliveries.map(rename),
    lots: lots.map((lot) => ({
      ...rename(lot),
      ...(lot.contract && { contract: renameIn(lot.contract) }),
      ...(lot.correctedContract && { correctedContract: renameIn(lot.correctedContract) }),
    })),
  };
}
