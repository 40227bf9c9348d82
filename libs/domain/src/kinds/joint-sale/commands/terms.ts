// Corrects what was typed when the sale was opened.
import { compact, isEqual, uniq } from 'es-toolkit';
import { accept, daysAfter, inputRefusal, type Command } from '@jointly/kernel';
import { getRules, requiresRole, type AssociationLookups } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { requireExisting } from '../../../framework/existing';
import { withAnyInput } from '../../../framework/replacing';
import { systemOnly } from '../../../framework/system-only';
import { quantityRefusal } from '../../../parts/item';
import { progressPublished } from '../../../parts/progress';
import { correctAdvances, correctedAdvancesRefusal } from '../advances';
import { billAgain, listWronglyTaxedLots, mostBilledAgain } from '../bills';
import { changesWhatMembersRelyOn, sharingTerms, withCorrectedTerms, type CorrectedTerms } from '../corrected-terms';
import { correctedTermsFields, type JointSaleEvent } from '../events';
import { refusal } from '../refusals';
import { noContractWaits, sumGradedQuantities, type SaleRule } from '../rules';
import { ownerRisksAdvances } from '../spending';
import type { Sale } from '../state';
import { mayApproveContracts, saleCommand } from './sale-command';
import { promisesDueRefusal } from '../known-buyer';
import { findWaitingSheet } from '../sheet/sheet';

/**
 * Checks the target and its unit. The unit must stay once the sale has quantities or prices, which includes signed
 * papers that wait for confirmation (`words`). The number of decimals can still rise, since that changes no figure.
 */
const hasValidMeasure: SaleRule<CorrectedTerms> = (sale, { data: { target, unitDecimals } }) => {
  const { item, promises, words, offers, gatePrices } = sale;
  const hasFigures = promises.size + words.size + offers.size + gatePrices.length > 0;
  if (hasFigures && target.unit !== item.unit) return refusal('UNIT_IN_USE', { field: 'target' });
  if (hasFigures && unitDecimals < item.unitDecimals) return refusal('UNIT_IN_USE', { field: 'unitDecimals' });
  return quantityRefusal({ item: { ...item, unit: target.unit, unitDecimals } }, target, 'target');
};

const hasValidGrades: SaleRule<CorrectedTerms> = ({ terms, promises, contract }, { data: { grades } }) => {
  const formerNames = compact(grades.map(({ formerName }) => formerName));
  const repeatsFormerName = uniq(formerNames).length < formerNames.length;
  const hasUnknownFormerName = formerNames.some((name) => !terms.grades.includes(name));
  if (repeatsFormerName || hasUnknownFormerName)
    return inputRefusal('grades', 'must have each present grade at most once as a former name');
  const repeatsName = uniq(grades.map(({ name }) => name)).length < grades.length;
  if (repeatsName) return inputRefusal('grades', 'must have different names');
  // Otherwise prices and promises could move from one grade to another while the list of names stays.
  const takesNameOfAnother = grades.some(({ name, formerName }) => name !== formerName && terms.grades.includes(name));
  if (takesNameOfAnother) return inputRefusal('grades', 'must not give a grade the present name of another one');
  const addsOrRemovesGrades = formerNames.length < grades.length || formerNames.length < terms.grades.length;
  if (contract && addsOrRemovesGrades) return refusal('GRADES_AGREED');
  const promiseOfRemovedGrade = [...promises.values()].flat().find(({ grade }) => !formerNames.includes(grade));
  return promiseOfRemovedGrade && refusal('GRADE_PROMISED', { grade: promiseOfRemovedGrade.grade });
};

/**
 * Grades can't change while signed papers (`words`) wait for confirmation, since these name the present grades. Nothing
 * that members rely on can change while a proposed contract waits.
 */
const nothingWaits: SaleRule<CorrectedTerms> = (sale, command, known) => {
  const correctedSale = withCorrectedTerms(sale, command.data);
  if (!changesWhatMembersRelyOn(sale, correctedSale)) return undefined;
  if (!isEqual(correctedSale.terms.grades, sale.terms.grades) && !sale.words.isEmpty()) return refusal('PAPERS_WAIT');
  return noContractWaits(sale, command, known);
};

/**
 * Refuses to change how losses are shared once goods are handed over, because people can then tell who would gain. Who
 * pays the advances can still change, if nobody has borne a loss from them yet and the sale's owner gets no new risk.
 */
const keepsWhatWasReliedOn: SaleRule<CorrectedTerms> = (sale, { data }) => {
  const hasUnconfirmedDelivery = sale.words.some(({ command }) => command === 'RecordSaleDelivery');
  if (sale.deliveries.isEmpty() && !hasUnconfirmedDelivery && !findWaitingSheet(sale)) return undefined;
  const correctedSale = withCorrectedTerms(sale, data);
  const addsRiskForOwner = !ownerRisksAdvances(sale) && ownerRisksAdvances(correctedSale);
  const isLossBorneAlready = sale.borne !== 0;
  const canChangeAdvanceSource = !isLossBorneAlready && !addsRiskForOwner;
  const changedTerms = sharingTerms.filter((term) => correctedSale.terms[term] !== sale.terms[term]);
  const refusedTerm = changedTerms.find((term) => term !== 'advancesFrom' || !canChangeAdvanceSource);
  return refusedTerm === undefined ? undefined : refusal('TERM_RELIED_ON', { field: refusedTerm });
};

const canMovePromises: SaleRule<CorrectedTerms> = (
  { knownBuyer, contract, offers },
  { data: { promisesDueAt }, now },
) => {
  if (promisesDueAt === undefined || promisesDueAt === knownBuyer?.promisesDueAt) return undefined;
  if (!knownBuyer) return inputRefusal('promisesDueAt', 'must be absent, since the sale has no deadline for promises');
  return contract ? refusal('PROMISES_CLOSED') : promisesDueRefusal(promisesDueAt, offers.first()?.deliveryDueAt, now);
};

/** If a consortium owns the sale, corrected advances must stay within its limit on spending. */
const ownerMayAdvance: SaleRule<CorrectedTerms, AssociationLookups> = (sale, { data }, known) =>
  data.correctsAdvances ? correctedAdvancesRefusal(sale, withCorrectedTerms(sale, data), known) : undefined;

/**
 * Publishes the progress towards a new target. It does so only if no promise has changed since the last publication, so
 * that it reveals no member's change.
 */
function progressEvents(before: Sale, { promises, terms, progress, openedIn }: Sale): JointSaleEvent[] {
  if (isEqual(before.terms.target, terms.target) || !progress.changedBy.isEmpty()) return [];
  const promisedQuantity = sumGradedQuantities([...promises.values()].flat());
  const progressEvent = progressPublished(promisedQuantity, terms.target, openedIn);
  const isPublishedAlready = progressEvent.data.progress === progress.told;
  return isPublishedAlready ? [] : [progressEvent];
}

/** Bills as many of the wrongly taxed lots as fit in one append. */
function billCorrectedTax(sale: Sale, { id, now }: Command<unknown>, known: AssociationLookups): JointSaleEvent[] {
  const billing = { id, dueAt: daysAfter(now, getRules(known.association).paymentDueDays) };
  return listWronglyTaxedLots(sale)
    .slice(0, mostBilledAgain)
    .flatMap(([lotId, lot]) => billAgain(sale, billing, lotId, lot));
}

export const BillRemainingSaleTax = saleCommand({
  type: 'BillRemainingSaleTax',
  description: 'The system bills a corrected rate of tax for the lots that did not fit in the correction itself.',
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (command, sale, known: AssociationLookups) => accept(...billCorrectedTax(sale, command, known)),
});

const correctSaleTerms = saleCommand({
  type: 'CorrectSaleTerms',
  description:
    'A coordinator or the commission corrects the target, the grades, the advance, the rate of tax, the source of the price alone or, until goods are handed over, how losses are shared. Members that have promised goods are told, unless only the target changes. A new advance applies to deliveries from then on, unless `correctsAdvances` is set. A new rate of tax also corrects the buyer’s bills. It takes two people under a contract, unless only the target changes.',
  fields: correctedTermsFields,
  allowed: [requiresRole('COORDINATOR', 'COMMISSION')],
  rules: [hasValidMeasure, hasValidGrades, canMovePromises, nothingWaits, keepsWhatWasReliedOn, ownerMayAdvance],
  replacesWaiting: withAnyInput,
  decide: (command, sale, known: AssociationLookups) => {
    const { id, data } = command;
    const correctedSale = withCorrectedTerms(sale, data);
    const pickTerms = ({ terms, item, knownBuyer }: Sale) => [terms, item, knownBuyer];
    if (isEqual(pickTerms(correctedSale), pickTerms(sale))) return accept();
    const advances = data.correctsAdvances ? correctAdvances(sale, correctedSale, id) : [];
    return accept<JointSaleEvent>(
      { type: 'SaleTermsCorrected', data },
      ...advances,
      ...billCorrectedTax(correctedSale, command, known),
      ...progressEvents(sale, correctedSale),
    );
  },
});

export const CorrectSaleTerms = needsSecondPerson(
  correctSaleTerms,
  (state, { data }) => {
    const sale = requireExisting(state);
    return sale.contract && changesWhatMembersRelyOn(sale, withCorrectedTerms(sale, data));
  },
  mayApproveContracts,
);
