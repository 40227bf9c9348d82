// A sale as it is after its terms were corrected.
import { isEqual, mapValues, omit, pick } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { withRescaledStep } from '../../parts/progress';
import type { PriceList, SaleData } from './events';
import { withKnownBuyer, type Sale } from './state';

export type CorrectedTerms = Omit<SaleData<'SaleTermsCorrected'>, 'saleId'>;

/** The terms that say who bears a loss. Each stays as it is if a correction leaves it out. */
export const sharingTerms = ['advancesFrom', 'overpaid', 'rejectsBorneBy', 'countedWeight'] as const;

export function withCorrectedTerms(sale: Sale, corrected: CorrectedTerms): Sale {
  const { target, unitDecimals, grades, priceAlone, advance, taxRate, taxNote, promisesDueAt } = corrected;
  const movesPromises = promisesDueAt !== undefined && promisesDueAt !== sale.knownBuyer?.promisesDueAt;
  const movedSale = movesPromises ? withKnownBuyer(sale, { promisesDueAt, havePromisesEnded: false }) : sale;
  const sharing = pick(corrected, sharingTerms);
  const names = grades.map(({ name }) => name);
  return {
    ...withRenamedGrades(movedSale, grades),
    item: { ...sale.item, unit: target.unit, unitDecimals },
    terms: {
      ...omit(sale.terms, ['advance', 'taxNote']),
      ...sharing,
      target,
      grades: names,
      priceAlone,
      ...ifSet({ advance, taxRate, taxNote }),
    },
    progress: withRescaledStep(sale.progress, sale.terms.target, target),
  };
}

/** Whether any term but the target changes. The target only measures progress, so no member relies on it. */
export const changesWhatMembersRelyOn = (before: Sale, after: Sale): boolean =>
  !isEqual(omit(before.terms, ['target']), omit(after.terms, ['target'])) ||
  before.knownBuyer?.promisesDueAt !== after.knownBuyer?.promisesDueAt;

/** Renames the grades wherever the sale names them. The prices of a grade that was removed are dropped. */
function withRenamedGrades(sale: Sale, grades: CorrectedTerms['grades']): Sale {
  const names = new Map(grades.map(({ name, formerName }) => [formerName, name]));
  const rename = <Graded extends { readonly grade: string }>(graded: Graded): Graded => ({
    ...graded,
    grade: names.get(graded.grade) ?? graded.grade,
  });
  const renamePrices = <List extends PriceList>(list: List): List => ({
    ...list,
    prices: list.prices.filter(({ grade }) => names.has(grade)).map(rename),
  });
  const { promises, offers, gatePrices, gatePricesThen, contract, deliveries, lots } = sale;
  return {
    ...sale,
    promises: promises.map((promised) => promised.map(rename)),
    offers: offers.map(renamePrices).filter(({ prices }) => prices.length > 0),
    gatePrices: gatePrices.map(renamePrices),
    gatePricesThen: mapValues(gatePricesThen, (noted) => noted && renamePrices(noted)),
    ...(contract && { contract: renamePrices(contract) }),
    deliveries: deliveries.map(rename),
    lots: lots.map((lot) => ({
      ...rename(lot),
      ...(lot.contract && { contract: renamePrices(lot.contract) }),
      ...(lot.correctedContract && { correctedContract: renamePrices(lot.correctedContract) }),
    })),
  };
}
