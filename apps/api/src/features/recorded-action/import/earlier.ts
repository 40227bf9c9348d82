// Compares an action in a list with the record that was entered for it before.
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
  const { identify, keyOf } = await loadPartyNames(models);
  const all = await models.recordedActions.records(wholeList);
  // The neutral title of a member's split identifies nothing.
  const entries = all.entries.filter(({ split, title }) => !split || title !== splitTitle);
  // Of two records with one identity, the later entry in the map wins.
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
    toNumberKey(reference) !== null && keyOf(party)
      ? [kind, happenedAt, keyOf(party), reference].join(' ').toLowerCase()
      : '';
  const byInvoice = new Map(records.map((record) => [keyOfInvoice(record), record]));
  byInvoice.delete('');
  /** Finds the record that has more or fewer goods of the same invoice. It gets the list's title, which names the goods. */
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

/** Payers are compared only if both name some, so a record that was imported without them stays unchanged. */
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

/** A list may replace only a record that has nothing that the list can't state, such as papers or bills. */
export function canBeReplaced(record: RecordedActionDocument, input: RecordInput, isJoined?: boolean): boolean {
  const { evidence, comparisonEvidence, settlement, tax, machineId, rows, correction, paidBy, isRepaid } = record;
  const hasDebts = paidBy?.length && !isRepaid;
  const hasMore = [evidence, comparisonEvidence, tax && !input.tax, machineId, correction, hasDebts].some(Boolean);
  return !hasMore && settlement === 'OUTSIDE' && !rows.some(({ usedAt, taxRate }) => usedAt ?? (taxRate && !isJoined));
}
