// The command by which a member splits an expense that it paid for others, who then confirm their shares. An officer
// approves it first or, under the rule `splitsAtOnce`, checks it later. It is stored as a recorded joint action, and
// posts nothing to the accounts.
import { omit } from 'es-toolkit';
import {
  accept,
  defineCommand,
  ifSet,
  isAccountOrPhone,
  refuse,
  type Command,
  type DomainEvent,
} from '@jointly/kernel';
import { getRules, isNotClusterAgent, requiresBookkeeperRole, type MemberLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { enterpriseOfCommand, withEnterprise } from '../../../framework/lookups';
import { splitInput } from '../../../framework/personal-input';
import { objectSchema } from '../../../framework/schemas';
import { recordedActionStream } from '../../../framework/streams';
import { holdsAnyRole } from '../../../party-states/association/roles';
import { waitingForApprovals } from '../approvals';
import type { RecordedActionEvent } from '../events';
import { describeVersion } from '../recording';
import { refusal } from '../refusals';
import { newRecord, type RecordedActionState } from '../state';
import { countSplitApprovals, findWaitingRecord } from '../waiting';
import { isVouchedFor } from './counting';
import { deriveSplitId, splitFields, type SplitInput } from './entry';
import { isWelcome } from './partners';
import { toSplitStatement } from './statement';
import { isWithinLimits, mayStartSplit, mostSplitsPerDay, tooManySplits, type SplitPolicy } from './limits';
import { hasOfficersForShopPrice, isPayersDelegate, splitRules } from './rules';
import { splitTextsRefusal } from './texts';

const getId = ({ corrects, enterpriseId, splitNumber }: SplitInput) =>
  corrects ?? deriveSplitId(enterpriseId, splitNumber);

/**
 * Who may approve or reject a split: a bookkeeper who has not approved it yet. A split with a shop price needs two.
 * `needsSecondPerson` also refuses whoever acted for the payer.
 */
const mayDecide: SplitPolicy = (command, state, known) => {
  const roleRefusal = isNotClusterAgent(command, state, known) ?? requiresBookkeeperRole(command, state, known);
  if (roleRefusal) return roleRefusal;
  const waiting = findWaitingRecord(state, requireExisting(known.association.state));
  if (!waiting?.approvedBy.includes(command.actor)) return undefined;
  // If the second officer is gone, the first one can still reject it.
  const tooFewOfficersRefusal = hasOfficersForShopPrice({ ...command, actor: waiting.proposal.by }, state, known);
  return tooFewOfficersRefusal ? undefined : refusal('ALREADY_APPROVED');
};

function describeSplitVersion(command: Command<SplitInput>, state: RecordedActionState, known: MemberLookups) {
  const statement = toSplitStatement(command.data);
  const record = state.status === 'ABSENT' ? newRecord(getId(command.data), statement) : state;
  const version = describeVersion({ ...command, data: omit(statement, ['evidence']) }, record, known);
  const { grants } = requireExisting(known.association.state);
  const isStartedByMember = version.version === 1 && !holdsAnyRole(grants, version.enteredBy, command.now);
  return { ...version, ...(isStartedByMember && { isStartedByMember }), ...ifSet({ receipt: statement.evidence }) };
}

const input = objectSchema(splitFields);

/** Free text about where to pay could mislead the others, so an officer reads it first. */
function needsApproval(state: RecordedActionState, { data }: Command<SplitInput>, known: MemberLookups): boolean {
  if (!getRules(known.association).splitsAtOnce || (data.payTo !== undefined && !isAccountOrPhone(data.payTo)))
    return true;
  if (state.status === 'ABSENT') return false;
  return !state.current || isVouchedFor(state.current) || Object.keys(state.changes ?? {}).length > 0;
}

function sendAtOnce(command: Command<SplitInput>, state: RecordedActionState, known: MemberLookups) {
  const { data, actor: by, now: at } = command;
  const version = describeSplitVersion(command, state, known);
  const checksNeeded = countSplitApprovals(version, { by, at }, requireExisting(known.association.state));
  const { said, personal } = splitInput(input, data, () => data.enterpriseId);
  return accept<DomainEvent>(
    { type: 'SplitEntered', data: { recordId: version.recordId, said, ...personal } },
    { type: 'JointActionRecorded', data: { ...version, checksNeeded } },
  );
}

const proposeSplit = waitingForApprovals(
  defineCommand<SplitInput, RecordedActionState, MemberLookups, RecordedActionEvent>({
    type: 'SplitExpense',
    description:
      'A member that paid for others splits the expense, or corrects its own split. This needs the rule `membersMayStart`. Once another person has approved it, an officer who never acted for the payer, the others can confirm their shares. Under the rule `splitsAtOnce` they can at once, and `checkSplit` follows. Only confirmed shares count, and nobody is billed.',
    input,
    foundByServer: ['clusterId', 'splitNumber', 'isRepeat', 'keepsTextsOf', 'sentToday'],
    stream: ({ association, data }) => recordedActionStream(association, getId(data)),
    lookups: withEnterprise,
    onBehalfOf: enterpriseOfCommand,
    policies: [isPayersDelegate, ...splitRules],
    decide: (command, state, known) =>
      accept({ type: 'JointActionRecorded', data: describeSplitVersion(command, state, known) }),
  }),
  mayDecide,
);

/**
 * Adds the checks that apply only when a split is sent. Stored texts are encrypted, so rules can't compare them. The
 * server therefore says in `isRepeat` that the same split was sent before.
 */
export const SplitExpense: typeof proposeSplit = {
  ...proposeSplit,
  policies: [isPayersDelegate, mayStartSplit, ...splitRules, isWithinLimits, isWelcome],
  waitsIf: needsApproval,
  decide({ data: { sentToday = 0, ...data }, ...sent }, state, known) {
    const command = { ...sent, data };
    const textRefusal = splitTextsRefusal(data);
    if (textRefusal) return refuse(textRefusal);
    if (data.isRepeat) return accept();
    if (needsApproval(state, command, known)) return proposeSplit.decide(command, state, known);
    return sentToday < mostSplitsPerDay ? sendAtOnce(command, state, known) : refuse(tooManySplits());
  },
};
