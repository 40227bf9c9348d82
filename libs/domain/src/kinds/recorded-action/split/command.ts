// The command by which a member splits an expense that it paid for others. An officer approves the split, and the other
// members confirm their shares. It is stored as a recorded joint action, and posts nothing to the accounts.
import { omit } from 'es-toolkit';
import { accept, defineCommand, ifSet, refuse, type Command } from '@jointly/kernel';
import { isNotClusterAgent, requiresBookkeeperRole, type MemberLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { enterpriseOfCommand, withEnterprise } from '../../../framework/lookups';
import { objectSchema } from '../../../framework/schemas';
import { recordedActionStream } from '../../../framework/streams';
import { holdsAnyRole } from '../../../party-states/association/roles';
import { waitingForApprovals } from '../approvals';
import type { RecordedActionEvent } from '../events';
import { describeVersion } from '../recording';
import { refusal } from '../refusals';
import { newRecord, type RecordedActionState } from '../state';
import { findWaitingRecord } from '../waiting';
import { deriveSplitId, splitFields, toSplitStatement, type SplitInput } from './entry';
import { isWithinLimits, mayStartSplit, type SplitPolicy } from './limits';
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

/** Builds the event of the approved split. */
function decideSplit(command: Command<SplitInput>, state: RecordedActionState, known: MemberLookups) {
  const statement = toSplitStatement(command.data);
  const record = state.status === 'ABSENT' ? newRecord(getId(command.data), statement) : state;
  const version = describeVersion({ ...command, data: omit(statement, ['evidence']) }, record, known);
  const { grants } = requireExisting(known.association.state);
  const isStartedByMember = version.version === 1 && !holdsAnyRole(grants, version.enteredBy, command.now);
  const data = {
    ...version,
    ...(isStartedByMember && { isStartedByMember }),
    ...ifSet({ receipt: statement.evidence }),
  };
  return accept<RecordedActionEvent>({ type: 'JointActionRecorded', data });
}

const proposeSplit = waitingForApprovals(
  defineCommand<SplitInput, RecordedActionState, MemberLookups, RecordedActionEvent>({
    type: 'SplitExpense',
    description:
      'A member that paid for others splits the expense, or corrects its own split. This needs the rule `membersMayStart`. Once another person has approved it, an officer who never acted for the payer, the others can confirm their shares. Only confirmed shares count, and nobody is billed.',
    input: objectSchema(splitFields),
    foundByServer: ['clusterId', 'splitNumber', 'isRepeat'],
    stream: ({ association, data }) => recordedActionStream(association, getId(data)),
    lookups: withEnterprise,
    onBehalfOf: enterpriseOfCommand,
    policies: [isPayersDelegate, ...splitRules],
    decide: decideSplit,
  }),
  mayDecide,
);

/**
 * Adds the checks that apply only when a split is sent. Stored texts are encrypted, so rules can't compare them. The
 * server therefore says in `isRepeat` that the same split was sent before.
 */
export const SplitExpense: typeof proposeSplit = {
  ...proposeSplit,
  policies: [isPayersDelegate, mayStartSplit, ...splitRules, isWithinLimits],
  decide(command, state, known) {
    const textRefusal = splitTextsRefusal(command.data);
    if (textRefusal) return refuse(textRefusal);
    return command.data.isRepeat ? accept() : proposeSplit.decide(command, state, known);
  },
};
