// Opens the funding through which members join a trade fair, once its budget is approved. All pledge the same amount,
// and so pay equal shares. If a corrected budget changes the total or the minimum of members, the funding is cancelled
// and a new one opens, so members have to join again. Any other correction keeps the pledges.
import { Type, type Static } from '@sinclair/typebox';
import { accept, defineCommand, latest, money, orThrow, type Command, type Money } from '@jointly/kernel';
import type { PaperEvent } from '../authority';
import { requireExisting } from '../framework/existing';
import { amountSchema, idSchema, instantSchema, objectSchema } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { canBeFunded } from '../parts/kinds';
import { cancelWithoutLoss } from './cancelling';
import type { FundingEvent } from './events';
import { findOpenFunding } from './holds';
import { OpenFunding, type OpeningLookups } from './opening';
import { fundingIds, isEverRaised } from './rules';
import { timeToWithdraw, type Funding, type FundingHistory, type FundingState } from './state';

/** The most that a member pays. A budget of 1,000.00 for at least 3 members gives 333.34. */
export const calculateFixedPledge = ({ minor, currency }: Money, minimumMembers: number): Money =>
  money(Math.ceil(minor / minimumMembers), currency);

const input = objectSchema({
  actionId: idSchema,
  target: amountSchema,
  closesAt: instantSchema,
  minimumMembers: Type.Integer({ minimum: 2 }),
});
type Terms = Static<typeof input>;

/** The day or the place may have changed, so those who joined get time to leave. */
function keepPledges({ data, now }: Command<Terms>, fund: FundingHistory, funding: Funding): FundingEvent[] {
  const ids = fundingIds(fund, funding);
  const closesAt = latest(data.closesAt, timeToWithdraw(funding, now) ?? now);
  return [
    { type: 'FundingTargetCorrected', data: { ...ids, was: funding.target, amount: data.target } },
    ...(closesAt === funding.closesAt ? [] : [{ type: 'FundingDeadlineMoved' as const, data: { ...ids, closesAt } }]),
  ];
}

export const FundFair = defineCommand<Terms, FundingState, OpeningLookups, FundingEvent | PaperEvent>({
  type: 'FundFair',
  description: 'The system opens the funding of an approved fair, or replaces it if its price was corrected.',
  stream: OpenFunding.stream,
  lookups: orThrow(OpenFunding.lookups, 'the lookups of a funding'),
  input,
  policies: [systemOnly],
  decide(command, state, known) {
    const { target, closesAt, minimumMembers } = command.data;
    // Each of these conditions stays true once it is true, so the command also does nothing if it is repeated later.
    if (!canBeFunded(known) || isEverRaised(state) || closesAt <= command.now) return accept();
    const open = findOpenFunding(state);
    if (open?.target.minor === target.minor && open.minimumMembers === minimumMembers)
      return accept(...keepPledges(command, requireExisting(state), open));
    const data = { ...command.data, fixedPledge: calculateFixedPledge(target, minimumMembers) };
    return accept<FundingEvent | PaperEvent>(
      ...(open ? cancelWithoutLoss(command, requireExisting(state), open) : []),
      ...OpenFunding.decide({ ...command, data }, state, known).events,
    );
  },
});
