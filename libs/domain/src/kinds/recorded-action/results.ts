// Translates a record into the facts behind results. Each change states the members' parts anew, so an earlier version
// leaves nothing behind. Write-offs and disputes of its bills follow from the accounts.
import { compact, isEqual } from 'es-toolkit';
import { noProceeds, orThrow, type EnterpriseId, type ResultFact, type SaleProceeds } from '@jointly/kernel';
import type { ResultTable } from '../../framework/fact-table';
import { actionOf, findBaseline, isCounted, listChangedMembers, listDays, onEachChange } from './counted-parts';
import type { RecordedActionEvent, RecordVersion } from './events';
import { findCurrentVersion, findPart, type RecordedAction, type RecordedActionState } from './state';

export const recordResults: ResultTable<RecordedActionState, RecordedActionEvent> = onEachChange(stateResults);

function stateResults(before: RecordedActionState, event: RecordedActionEvent, record: RecordedAction): ResultFact[] {
  const action = actionOf(record);
  const { happenedAt: at } = orThrow(record.current ?? findCurrentVersion(before), 'a version of the record');
  const facts = listChangedMembers(before, event).flatMap((enterprise): ResultFact[] => [
    { fact: 'tookPart', action, enterprise, times: listDays(record.current, enterprise) },
    { fact: 'compared', action, enterprise, at, ...compareBill(record.current, enterprise) },
  ]);
  const proceeds = describeProceeds(record.current);
  if (!isEqual(proceeds, describeProceeds(findCurrentVersion(before))))
    facts.push({ fact: 'proceeds', action, at, ...proceeds });
  return event.type === 'JointActionRecorded' ? [{ fact: 'happened', action, at }, ...facts] : facts;
}

/** A billed sale credits the whole price to its sellers at once, before the buyer has paid. */
function describeProceeds(version: RecordVersion | undefined): SaleProceeds {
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

/** The posted bill of a member that objects stays, and counts like one for things without a baseline. */
function compareBill(version: RecordVersion | undefined, member: EnterpriseId) {
  const part = findPart(version, member);
  if (!version || !part) return noBill;
  const isSettledOutside = version.settlement === 'OUTSIDE';
  if (isSettledOutside && !isCounted(part)) return noBill;
  // Results are stated as costs, so income is negative.
  const compared = version.kind === 'SALE' ? -part.amount.minor : part.amount.minor;
  const baselines = compact([findBaseline(version, part)]);
  return { bill: compared + part.tax.minor, compared, baselines, subsidy: part.subsidy.minor, isSettledOutside };
}
