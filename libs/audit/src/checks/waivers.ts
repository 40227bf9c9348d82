// Checks that a member was spared paying ahead only as far as its own account allowed.
import { accountStream, bookOf, canRepeatReliability, computeWaiver, getCounting } from '@jointly/domain';
import type { AccountState, ActiveAssociation, Waiver } from '@jointly/domain';
import { canonicalJson, orThrow, parseStreamId, type Money, type RecordedEvent, type StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * The number of recent states that are kept of each account. An account can get further events while a waiver is being
 * decided, so the waiver may name an older revision. That revision is never this far back.
 */
const revisionsKept = 20;

interface Revision {
  readonly revision: number;
  readonly state: AccountState;
}

interface EventDataWithWaiver {
  readonly enterpriseId: string;
  readonly waiver?: Waiver;
  readonly estimatedCost?: Money;
}

type Settings = Pick<ActiveAssociation, 'rules' | 'timeZone'>;

const emptyAccount: Revision = { revision: -1, state: { status: 'ABSENT' } };

/**
 * A waiver spares a member with a good record from paying ahead. This computes each waiver again, from the revision of
 * the account and the version of the rules that it names.
 */
export function waivedByRecord(): Invariant {
  const revisionsByAccount = new Map<StreamId, readonly Revision[]>();
  const rulesByVersion = new Map<string, Settings>();
  return (event, stateAfter) => {
    const { stream, revision, association } = event;
    const { category, id } = parseStreamId(stream);
    if (category === 'account') {
      const earlierRevisions = revisionsByAccount.get(stream) ?? [emptyAccount];
      const revisions = [...earlierRevisions, { revision, state: stateAfter as AccountState }];
      revisionsByAccount.set(stream, revisions.slice(-revisionsKept));
    }
    if (category === 'association') {
      const { rules, timeZone } = stateAfter as ActiveAssociation;
      rulesByVersion.set(`${association} ${rules.version}`, { rules, timeZone });
    }
    const { enterpriseId, waiver } = event.data as unknown as EventDataWithWaiver;
    if (!waiver) return [];
    // A member has an account with the association, and one with each consortium. `bookOf` tells which is meant.
    const memberAccountStream = accountStream(association, enterpriseId, bookOf(id));
    const recentRevisions = revisionsByAccount.get(memberAccountStream) ?? [emptyAccount];
    const latestRevision = orThrow(recentRevisions.at(-1), 'the latest revision of the account').revision;
    const isAccountHidden = waiver.accountRevision > latestRevision;
    const isOtherFormula = !canRepeatReliability(waiver.formulaVersion);
    if (isAccountHidden || isOtherFormula) return [];
    const account = recentRevisions.find((recentRevision) => recentRevision.revision === waiver.accountRevision);
    const usedRules = rulesByVersion.get(`${association} ${waiver.rulesVersion}`);
    if (!account || !usedRules) return ['its waiver relies on an account or on rules that were not in force'];
    return waiverFaults(event, waiver, account, usedRules);
  };
}

/** Computes the waiver from the account, and reports a fault if the event states another one. */
function waiverFaults(
  { stream, recordedAt, data }: RecordedEvent,
  waiver: Waiver,
  account: Revision,
  { rules, timeZone }: Settings,
) {
  // A basket's event does not state its cost. The waived amount stands in for it, so only the allowance is tested.
  const { estimatedCost: cost = waiver.amount } = data as unknown as EventDataWithWaiver;
  const counting = getCounting(timeZone, waiver.formulaVersion);
  const computedWaiver = computeWaiver(account, cost, parseStreamId(stream).id, recordedAt, rules, counting);
  return canonicalJson(computedWaiver) === canonicalJson(waiver)
    ? []
    : [`it states ${describeWaiver(waiver)}, and the account gives ${describeWaiver(computedWaiver)}`];
}

const describeWaiver = ({ amount, allowance, expected = 'none' }: Waiver): string =>
  `a waiver of ${amount.minor} by an allowance of ${allowance.minor} and a reliability of ${expected}`;
