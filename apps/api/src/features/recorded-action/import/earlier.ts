// Compares a past action in an imported spreadsheet (the "list") with the record that was entered for it before. A
// record has versions: the earlier ones, the present one, and perhaps a `correction` that waits for approval.
import type { Static } from '@sinclair/typebox';
import { compact, isEqual, pick } from 'es-toolkit';
import {
  calculateRecordShares,
  deriveRecordId,
  keepOddCents,
  splitTitle,
  type RecordInput,
  type RecordShare,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { enumSchema, indexBy } from '@jointly/kernel';
import { toNumberKey, wholeList, type RecordedActionDocument, type RecordVersionDocument } from '@jointly/read-models';
import { loadPartyNames } from '../repeats/parties';

export const statusSchema = enumSchema('ListedActionStatus', 'How an action in a list compares with the records.', {
  NEW: 'It has no record yet.',
  UNCHANGED: 'Its record has the same figures.',
  DIFFERENT: 'Its record has other figures. The import needs an answer.',
  CORRECTED: 'Its record had these figures, and was corrected. It stays so, unless the answer is SEND.',
  REMOVED: 'Its record was rejected or withdrawn. It stays so, unless the answer is SEND.',
});
export type Status = Static<typeof statusSchema>;

const listVersions = (record: RecordedActionDocument): RecordVersionDocument[] =>
  compact([...record.earlierVersions, record, record.correction]);

export const isRemoved = ({ phase, correction }: RecordedActionDocument): boolean =>
  (phase === 'REJECTED' || phase === 'WITHDRAWN') && !correction;

/**
 * Returns the functions that find an action's record. The id alone would miss it after a correction of its day or title,
 * and after its supplier was registered. So each version is looked up too, by the name of its party.
 */
export async function loadRecordFinder(models: ReadModels) {
  const { identify, keyOf: keyOfParty } = await loadPartyNames(models);
  const all = await models.recordedActions.records(wholeList);
  // The expenses that members split all have the same stored title, so that title identifies nothing.
  const entries = all.entries.filter(({ split, title }) => !split || title !== splitTitle);
  // Removed records come first, so that a standing record with the same identity replaces them in the maps.
  const records = [...entries.filter(isRemoved), ...entries.filter((record) => !isRemoved(record))];
  const byIdentity = new Map(
    records.flatMap((record) => listVersions(record).map((version) => [identify(version), record] as const)),
  );
  // Deriving an identity is slow, and needless for a day without records.
  const days = new Set(records.flatMap(listVersions).map(({ happenedAt }) => happenedAt));
  const byId = indexBy(records, 'id');
  const find = (input: RecordInput, id = deriveRecordId(input)) =>
    byId.get(id) ?? (days.has(input.happenedAt) ? byIdentity.get(identify(input)) : undefined);
  /** The key is empty without a party or a number, since such actions never count as one invoice. */
  const keyOfInvoice = ({ kind, happenedAt, reference, ...party }: Parameters<typeof identify>[0]): string =>
    toNumberKey(reference) !== null && keyOfParty(party)
      ? [kind, happenedAt, keyOfParty(party), reference].join(' ').toLowerCase()
      : '';
  const byInvoice = new Map(records.map((record) => [keyOfInvoice(record), record]));
  byInvoice.delete('');
  /**
   * Finds the record that has more or fewer goods of the same invoice. A title names the goods, so "Oil, Rice" in the
   * list finds the record "Rice". The result has the list's title.
   */
  function findByGoods(input: RecordInput) {
    const record = byInvoice.get(keyOfInvoice(input));
    const hasSameGood = record?.title.split(', ').some((good) => input.title.split(', ').includes(good));
    return record && hasSameGood && !isRemoved(record) ? { ...record, title: input.title } : undefined;
  }
  return { find, findByGoods, keyOfInvoice };
}
export type RecordFinder = Awaited<ReturnType<typeof loadRecordFinder>>;

const toFigures = (shares: readonly RecordShare[]) =>
  new Map(
    shares.map(({ enterpriseId, quantity, amount, tax, saved }) => [
      enterpriseId,
      [quantity, amount.minor, tax.minor, saved?.minor],
    ]),
  );

/**
 * Whether the list names other members as having paid the supplier. Only payers of the kinds that an import enters are
 * compared: those who have their money back (`isRepaid`), and the creditor of an old debt (`isDebtOnly`). So a record
 * that was imported without payers stays unchanged.
 */
const hasOtherPayers = ({ paidBy }: RecordInput, version: RecordVersionDocument) =>
  paidBy && (version.isRepaid || version.isDebtOnly) && !isEqual(new Set(paidBy), new Set(version.paidBy));

/** A list states no fee, so its figures are compared under the terms of each version. */
export function compareFigures(input: RecordInput, record: RecordedActionDocument): Status {
  function hasSameFigures(version: RecordVersionDocument): boolean {
    const terms = pick(version, ['settlement', 'purchaseFee', 'salesTax', 'commission']);
    const shares = calculateRecordShares(keepOddCents({ ...input, ...terms }, version), record.currency);
    return isEqual(toFigures(version.parts), toFigures(shares)) && !hasOtherPayers(input, version);
  }
  if (hasSameFigures(record.correction ?? record)) return 'UNCHANGED';
  return listVersions(record).some(hasSameFigures) ? 'CORRECTED' : 'DIFFERENT';
}

/**
 * Whether the list may replace the record. It may not if the record has something that a list can't state, such as
 * papers or bills. The settlement OUTSIDE means that nothing was billed.
 * @param isJoined whether the action joins several goods of one invoice. Only then can its rows have rates of tax.
 */
export function canBeReplaced(record: RecordedActionDocument, input: RecordInput, isJoined?: boolean): boolean {
  const { evidence, comparisonEvidence, settlement, tax, machineId, rows, correction, paidBy, isRepaid } = record;
  if (settlement !== 'OUTSIDE' || evidence || comparisonEvidence || machineId || correction) return false;
  const hasDebts = paidBy?.length && !isRepaid;
  const losesTax = tax && !input.tax;
  const losesDaysOrRates = rows.some(({ usedAt, taxRate }) => usedAt ?? (taxRate && !isJoined));
  return !hasDebts && !losesTax && !losesDaysOrRates;
}
