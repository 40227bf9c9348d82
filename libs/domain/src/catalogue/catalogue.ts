// Everything that this library declares, in one list for each kind of declaration. `kinds` are the kinds of joint
// actions.
import {
  commandRefusals,
  type AnyAggregate,
  type AnyCommandDefinition,
  type EventDefinition,
  type RefusalTable,
} from '@jointly/kernel';
import { reopeningProcess } from '../accounts/commands/postpone-debts';
import { association } from '../parties/association/commands';
import { auditPermit } from '../parties/audit-permit/commands';
import { rememberedLists } from '../lists/remembered';
import { finding } from '../parties/finding/notes';
import { cluster } from '../programme';
import { enterprise } from '../parties/enterprise/commands';
import { identity, loginProcess } from '../parties/identity/commands';
import { legalIdentity } from '../parties/legal-identity/commands';
import { messages } from '../parties/messages/commands';
import { network } from '../parties/network/commands';
import { spendingProcess } from '../kinds/consortium/spending-process';
import { repeatingRoundsProcess } from '../kinds/order-round/repeating/opening';
import { networkMandatesProcess } from '../parties/network/mandates';
import { person } from '../parties/person/commands';
import { platformAggregate } from '../parties/platform/commands';
import { restores } from '../parts/restores';
import { collectEvents } from '../framework/collect';
import { kinds } from './kinds';
import { partyEvents } from './party-events';
import { partyProposals } from '../parties/proposals';
import { signInProposals } from '../parties/sign-in/proposals';
import { mergeProposals } from '../framework/proposals';
import { commonRefusals } from '../framework/refusals';
import { signIn } from '../parties/sign-in/commands';
import { supplier } from '../parties/supplier/commands';
import { withStandIn } from '../authority/stand-in';
import { withClosing } from './closed';
import { withInterestRule } from './interests/rule';
import { ownFirmProposals } from './own-firm/changes';
import { withOwnFirmRule } from './own-firm/rule';
import { ApproveOwnFirmChange, RejectOwnFirmChange } from './own-firm/waiting';
import { withRefundsShown } from './refunds';
import { withKeptValues } from './restating';
import { withWithdrawal } from '../authority/withdrawing';
import { withPhoneOrders } from './phone-orders/aggregate';

/** All event types. Each `EventRegistry` is made from them. */
export const allEvents: readonly EventDefinition[] = collectEvents(partyEvents, ...kinds.map(({ events }) => events));

/** All aggregates. The category of a stream finds its aggregate here, with the fold, the commands and the deadlines. */
export const allAggregates: readonly AnyAggregate[] = [
  platformAggregate,
  // The two added commands are only listed here. They are decided on the stream of the joint action that they concern.
  { ...association, commands: [...association.commands, ApproveOwnFirmChange, RejectOwnFirmChange] },
  cluster,
  enterprise,
  network,
  person,
  identity,
  signIn,
  messages,
  legalIdentity,
  supplier,
  auditPermit,
  finding,
  rememberedLists,
  ...kinds.flatMap(({ aggregates }) => aggregates),
]
  .map(({ commands, ...aggregate }: AnyAggregate) => ({
    ...aggregate,
    // Every command passes through six wrappers, which leave it unchanged where they don't apply. In their order, they
    // keep officers from favouring their own firm, show refunds to the approver, let a proposer withdraw a proposal,
    // let somebody stand in as the second person, keep out officers with an interest in a supplier or buyer, and keep
    // the values of absent fields. `steps` are the commands that approve and reject a command.
    commands: commands
      .flatMap((command) => [command, ...(command.steps ?? [])])
      .map(withOwnFirmRule)
      .map(withRefundsShown)
      .map(withWithdrawal)
      .map(withStandIn)
      .map(withInterestRule)
      .map(withKeptValues),
  }))
  // These two add the commands for orders by phone, and the rule that refuses commands in a closed association.
  .map(withPhoneOrders)
  .map(withClosing);

/** All rules by which an event of one stream leads to commands on others. */
export const allProcesses = [
  ...kinds.flatMap(({ process = [] }) => process),
  networkMandatesProcess,
  loginProcess,
  spendingProcess,
  repeatingRoundsProcess,
  reopeningProcess,
];

/** What a second person decides on: the events that open it, the commands that decide, the events that end it. */
export const allProposals = mergeProposals([
  ...kinds.flatMap(({ proposals }) => proposals ?? []),
  partyProposals,
  signInProposals,
  ownFirmProposals,
]);

/** The categories of all streams, except the one that records restores from backups. A restore changes no figure. */
export const actingCategories: readonly string[] = allAggregates
  .map(({ category }) => category)
  .filter((category) => category !== restores.category);

export const allCommands: readonly AnyCommandDefinition[] = allAggregates.flatMap(({ commands }) => commands);

/** All refusals, grouped by subject. */
export const allRefusals: Readonly<Record<string, RefusalTable>> = {
  'Any mutation': commandRefusals,
  'Parties, accounts, and what all kinds have in common': commonRefusals,
  ...Object.fromEntries(kinds.flatMap(({ refusals }) => (refusals ? [refusals] : []))),
};
