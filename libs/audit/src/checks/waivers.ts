// Checks that a member was spared paying ahead only as far as its own account allowed.
import { accountStream, bookOf, computeWaiver } from '@jointly/domain';
import type { AccountState, ActiveAssociation, AssociationRules, Waiver } from '@jointly/domain';
import { reliability } from '@jointly/indicators';
import { canonicalJson, orThrow, parseStreamId, type Money, type RecordedEvent, type StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

/** A waiver may rely on an older revision of the account, if events reached it meanwhile. It is never this far back. */
const revisionsKept = 20;

interface Revision {
  readonly revision: number;
  readonly state: AccountState;
}

interface Waiving {
  readonly enterpriseId: string;
  readonly waiver?: Waiver;
  readonly estimatedCost?: Money;
}

const noEvents: Revision = { revision: -1, state: { status: 'ABSENT' } };

/**
 * A waiver spares a member with a good record from paying ahead. This computes each waiver again, from the revision of
 * the account and the version of the rules that it names.
 */
export function waivedByRecord(): Invariant {
  const accounts = new Map<StreamId, readonly Revision[]>();
  const rules = new Map<string, AssociationRules>();
  return (event, after) => {
    const { stream, revision, association } = event;
    const { category, id } = parseStreamId(stream);
    if (category === 'account') {
      const revisions = [...(accounts.get(stream) ?? [noEvents]), { revision, state: after as AccountState }];
      accounts.set(stream, revisions.slice(-revisionsKept));
    }
    if (category === 'association') {
      const { rules: currentRules } = after as ActiveAssociation;
      rules.set(`${association} ${currentRules.version}`, currentRules);
    }
    const { enterpriseId, waiver } = event.data as unknown as Waiving;
    if (!waiver) return [];
    const recentRevisions = accounts.get(accountStream(association, enterpriseId, bookOf(id))) ?? [noEvents];
    const latestRevision = orThrow(recentRevisions.at(-1), 'the latest revision of the account').revision;
    const isAccountHidden = waiver.accountRevision > latestRevision;
    const isOtherFormula = waiver.formulaVersion !== reliability.formulaVersion;
    if (isAccountHidden || isOtherFormula) return [];
    const account = recentRevisions.find((recentRevision) => recentRevision.revision === waiver.accountRevision);
    const usedRules = rules.get(`${association} ${waiver.rulesVersion}`);
    if (!account || !usedRules) return ['its waiver relies on an account or on rules that were not in force'];
    return waiverFaults(event, waiver, account, usedRules);
  };
}

/** A basket's event does not state its cost with tax, so its waiver is compared with the allowance alone. */
function waiverFaults(
  { stream, recordedAt, data }: RecordedEvent,
  waiver: Waiver,
  account: Revision,
  rules: AssociationRules,
) {
  const { estimatedCost: cost = waiver.amount } = data as unknown as Waiving;
  const computed = computeWaiver(account, cost, parseStreamId(stream).id, recordedAt, rules);
  return canonicalJson(computed) === canonicalJson(waiver)
    ? []
    : [`it states ${describeWaiver(waiver)}, and the account gives ${describeWaiver(computed)}`];
}

const describeWaiver = ({ amount, allowance, expected = 'none' }: Waiver): string =>
  `a waiver of ${amount.minor} by an allowance of ${allowance.minor} and a reliability of ${expected}`;
