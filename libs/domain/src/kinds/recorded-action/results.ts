// Translates a record, which is a joint action that was entered afterwards, into the facts behind savings and
// participation. Each change states the members' parts anew, so an earlier version leaves nothing behind. Write-offs
// and disputes of its bills follow from the accounts. A record that was settled OUTSIDE posts no bills.
import { compact, isEqual, sumBy } from 'es-toolkit';
import {
  noProceeds,
  orThrow,
  type ActionRef,
  type EnterpriseId,
  type Instant,
  type ResultFact,
  type SaleProceeds,
} from '@jointly/kernel';
import type { ResultTable } from '../../framework/fact-table';
import { prorate } from '../../parts/tax';
import {
  actionOf,
  findBaseline,
  findCountedVersion,
  isCounted,
  listChangedMembers,
  listDays,
  onEachChange,
} from './counted-parts';
import type { RecordedActionEvent, CountedVersion } from './events';
import { findCurrentVersion, findPart, type RecordedAction, type RecordedActionState } from './state';
import { stateLosses } from './given-up';

export const recordResults: ResultTable<RecordedActionState, RecordedActionEvent> = {
  ...onEachChange(stateResults),
  RepaymentMarked: stateLosses,
  DebtGivenUp: stateLosses,
};

function stateResults(before: RecordedActionState, event: RecordedActionEvent, record: RecordedAction): ResultFact[] {
  const action = actionOf(record);
  const { happenedAt: at } = orThrow(record.current ?? findCurrentVersion(before), 'a version of the record');
  const counted = findCountedVersion(record);
  const facts = listChangedMembers(before, event).flatMap((enterprise) =>
    listMemberFacts(counted, { action, enterprise }, at),
  );
  facts.push(...stateLosses(before, event, record));
  if (counted?.isOwnMachine ?? findCurrentVersion(before)?.isOwnMachine)
    facts.push(stateOwnIncome(counted, action, at));
  const proceeds = describeProceeds(record.current);
  if (!isEqual(proceeds, describeProceeds(findCurrentVersion(before))))
    facts.push({ fact: 'proceeds', action, at, ...proceeds });
  return event.type === 'JointActionRecorded' ? [{ fact: 'happened', action, at }, ...facts] : facts;
}

/** What members pay for the group's own machine stays in the group. The machine's costs count in its own books. */
function stateOwnIncome(version: CountedVersion | undefined, action: ActionRef, at: Instant): ResultFact {
  const { parts = [], costs } = version?.isOwnMachine ? version : {};
  const sumAmounts = (some: CountedVersion['parts']) => sumBy(some, ({ amount }) => amount.minor);
  const total = sumAmounts(parts);
  // The `costs` beside the amount, such as transport, went to outsiders.
  const income = total && prorate(total - (costs?.minor ?? 0), sumAmounts(parts.filter(isCounted)), total);
  return { fact: 'borne', action, at, id: 'own machine', minor: 0 - income };
}

const listMemberFacts = (
  version: CountedVersion | undefined,
  place: { readonly action: ActionRef; readonly enterprise: EnterpriseId },
  at: Instant,
): ResultFact[] => [
  { fact: 'tookPart', ...place, times: listDays(version, place.enterprise) },
  { fact: 'compared', ...place, at, ...compareBill(version, place.enterprise) },
];

/** Lists the facts behind the savings and participation that a new record will have just after its approval. */
export function foreseeRecordResults(version: CountedVersion): ResultFact[] {
  const { happenedAt: at, parts, total } = version;
  const action = actionOf(version);
  const proceeds = describeProceeds(version);
  const owedByBuyer = proceeds === noProceeds ? 0 : total.minor;
  return [
    { fact: 'happened', action, at },
    ...parts.flatMap(({ enterpriseId: enterprise }) => listMemberFacts(version, { action, enterprise }, at)),
    { fact: 'proceeds', action, at, ...proceeds },
    stateOwnIncome(version, action, at),
    // The accounts will state these two for a billed record.
    { fact: 'borne', action, at, id: 'fee', minor: -sumBy(parts, ({ fee }) => fee?.minor ?? 0) },
    { fact: 'owedByBuyer', action, id: 'invoice', open: owedByBuyer, lost: 0 },
  ];
}

/** A billed sale credits the whole price to its sellers at once, before the buyer has paid. */
function describeProceeds(version: CountedVersion | undefined): SaleProceeds {
  if (version?.kind !== 'SALE' || version.settlement !== 'BILLED') return noProceeds;
  const tax = version.tax?.minor ?? 0;
  const price = version.total.minor - tax;
  const sellers = version.parts.map((part) => ({
    enterprise: part.enterpriseId,
    earned: part.amount.minor,
    baselines: compact([findBaseline(version, part)]),
  }));
  return { price, tax, shared: price, commission: version.commission?.minor ?? 0, sellers };
}

const noBill = { bill: 0, compared: 0, baselines: [] };

/**
 * Returns the member's `bill` with tax, the part without tax that is `compared`, and what it would have paid or earned
 * alone (`baselines`). If the member objects, a posted bill stays, but has no baseline and so shows no saving.
 */
function compareBill(version: CountedVersion | undefined, member: EnterpriseId) {
  const part = findPart(version, member);
  if (!version || !part) return noBill;
  const isSettledOutside = version.settlement === 'OUTSIDE';
  if (isSettledOutside && !isCounted(part)) return noBill;
  // Results are stated as costs, so income is negative.
  const compared = version.kind === 'SALE' ? -part.amount.minor : part.amount.minor;
  const baselines = compact([findBaseline(version, part)]);
  return { bill: compared + part.tax.minor, compared, baselines, subsidy: part.subsidy.minor, isSettledOutside };
}
