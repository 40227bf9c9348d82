// Many decisions take two people: one proposes, and a second person approves or rejects. This file makes the approving
// and the rejecting command from one declaration, and adds the rule that the second person is not the proposer.
// The `approval` functions of `commandsOn` and `commandsIn` use it. Both commands are marked with `isStep`, which means
// that they have no mutation of their own.
//
// For example, a treasurer records an invoice. `findProposal` returns her as its proposer. The approving command then
// refuses her with SAME_PERSON, and accepts a coordinator. The rejecting command accepts both: she withdraws the invoice,
// and he rejects it.
import type { Map, Set } from 'immutable';
import type { Command, EnterpriseId, PersonId, Refusal } from '@jointly/kernel';
import { noSuch, refusal } from './refusals';

/** A proposal that waits for a decision. */
export interface Proposed {
  readonly by: PersonId;
  /** Who acted for each enterprise in the joint action. If given, the proposer's fellow delegates can't decide either. */
  readonly delegates?: Map<EnterpriseId, Set<PersonId>>;
}

const isRefusal = (found: Proposed | Refusal): found is Refusal => !('by' in found);

/** The reason of the event that ends a waiting proposal, when a corrected one is entered. */
export const replacedReason = 'Replaced by a corrected entry.';

/**
 * The refusal if the actor can't be the second person.
 * @param proposal the proposal, or the refusal if it does not exist or is decided already
 */
export function secondPersonRefusal(actor: PersonId, proposal: Proposed | Refusal): Refusal | undefined {
  if (isRefusal(proposal)) return proposal;
  if (proposal.by === actor) return refusal('SAME_PERSON');
  const isSameEnterprise = proposal.delegates?.some((people) => people.has(proposal.by) && people.has(actor));
  return isSameEnterprise ? refusal('SAME_ENTERPRISE') : undefined;
}

/**
 * Declares the two commands that decide on a proposal. Their shared options are written next to `approve` and `reject`.
 * The proposer withdraws the proposal by the rejecting one; see `withWithdrawal`.
 * Refusals come in this order: the shared `rules`, `findProposal`, the second person, then the command's own `rules`.
 */
export interface Approval<State, Data, Approve, Reject> {
  /** Returns the proposal that the input names, or the refusal if it does not exist or is decided already. */
  readonly findProposal: (state: State, data: Data) => Proposed | Refusal;
  readonly approve: Approve;
  readonly reject: Reject;
}

interface FieldsAndRules {
  readonly type?: string;
  readonly fields?: object;
  readonly rules?: readonly unknown[];
}

type Check<State, Data> = (state: State, command: Command<Data>) => Refusal | undefined;

/**
 * Returns the whole options of the approving and of the rejecting command. Their fields and rules are added to the
 * shared ones, and their other options replace the shared ones.
 * @param asRule converts a check, which takes `(state, command)`, to the signature of the caller's rules
 */
export function splitApproval<State, Data, Approve extends FieldsAndRules, Reject extends FieldsAndRules>(
  declaration: FieldsAndRules & Approval<State, Data, Approve, Reject>,
  asRule: (check: Check<State, Data>) => unknown = (check) => check,
): [approve: Approve, reject: Reject] {
  const { findProposal, approve, reject, ...sharedOptions } = declaration;
  const isProposedByAnother: Check<State, Data> = (state, { actor, data }) =>
    secondPersonRefusal(actor, findProposal(state, data));
  // The proposer may reject too, which withdraws the proposal. But `isSecond` is set when the rules are only asked
  // whether the actor could be the second person. The proposer is then refused.
  const isWaiting: Check<State, Data> = (state, command) => {
    const proposal = findProposal(state, command.data);
    if (command.isSecond) return secondPersonRefusal(command.actor, proposal);
    return isRefusal(proposal) ? proposal : undefined;
  };
  const withSharedOptions = <Own extends FieldsAndRules>(options: Own, check: Check<State, Data>): Own => ({
    ...sharedOptions,
    ...options,
    isStep: true,
    fields: { ...sharedOptions.fields, ...options.fields },
    rules: [...(sharedOptions.rules ?? []), asRule(check), ...(options.rules ?? [])],
  });
  const findProposer = (state: State, data: Data) => {
    const proposal = findProposal(state, data);
    return isRefusal(proposal) ? undefined : proposal.by;
  };
  const rejectOptions = { ...withSharedOptions(reject, isWaiting), findProposer, approvedBy: approve.type };
  return [withSharedOptions(approve, isProposedByAnother), rejectOptions];
}

/**
 * Returns the options of a command that rejects a proposal in a joint action. It is for proposals whose approving
 * command is declared separately, and not with `approval`.
 * @param findProposer returns who entered the proposal, while it waits
 * @param rules are checked before the proposal is looked for
 */
export const waitingProposal = <Action, Data, Rule = never>(
  findProposer: (action: Action, data: Data) => PersonId | undefined,
  rules: readonly Rule[] = [],
) => {
  const isWaiting: Check<Action, Data> = (action, { actor, data, isSecond }) => {
    const proposer = findProposer(action, data);
    if (!proposer) return noSuch('proposal');
    return isSecond ? secondPersonRefusal(actor, { by: proposer }) : undefined;
  };
  return { isStep: true, allowedWhenClosed: true, findProposer, rules: [...rules, isWaiting] } as const;
};
