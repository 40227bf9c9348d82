// A second person decides. `commandsOn` and `commandsIn` each give an `approval`, which makes the approving and the
// rejecting command from one declaration. `proposals.ts` lists what waits for these commands.
import type { Map, Set } from 'immutable';
import type { Command, EnterpriseId, PersonId, Refusal } from '@jointly/kernel';
import { noSuch, refusal } from './refusals';

/** A proposal that waits for a decision. */
export interface Proposed {
  readonly by: PersonId;
  /** Who acted for each enterprise in the joint action. If given, the proposer's fellow delegates can't decide either. */
  readonly delegates?: Map<EnterpriseId, Set<PersonId>>;
}

/** The reason of the event that ends a waiting proposal, when a corrected one is entered. */
export const replacedReason = 'Replaced by a corrected entry.';

/**
 * The refusal if the actor can't be the second person.
 * @param found the proposal, or the refusal if it does not exist or is decided already
 */
export function secondPersonRefusal(actor: PersonId, found: Proposed | Refusal): Refusal | undefined {
  if (!('by' in found)) return found;
  if (found.by === actor) return refusal('SAME_PERSON');
  const isSameEnterprise = found.delegates?.some((people) => people.has(found.by) && people.has(actor));
  return isSameEnterprise ? refusal('SAME_ENTERPRISE') : undefined;
}

/**
 * Declares the two commands that decide on a proposal. Options that both have stand beside `approve` and `reject`.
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
 * @param asRule gives a check the form that the other rules have
 */
export function splitApproval<State, Data, Approve extends FieldsAndRules, Reject extends FieldsAndRules>(
  declaration: FieldsAndRules & Approval<State, Data, Approve, Reject>,
  asRule: (check: Check<State, Data>) => unknown = (check) => check,
): [approve: Approve, reject: Reject] {
  const { findProposal, approve, reject, ...shared } = declaration;
  const isProposedByAnother: Check<State, Data> = (state, { actor, data }) =>
    secondPersonRefusal(actor, findProposal(state, data));
  const isWaiting: Check<State, Data> = (state, command) => {
    const found = findProposal(state, command.data);
    return 'by' in found && !command.isSecond ? undefined : secondPersonRefusal(command.actor, found);
  };
  const withShared = <Own extends FieldsAndRules>(own: Own, check: Check<State, Data>): Own => ({
    ...shared,
    ...own,
    isStep: true,
    fields: { ...shared.fields, ...own.fields },
    rules: [...(shared.rules ?? []), asRule(check), ...(own.rules ?? [])],
  });
  const findProposer = (state: State, data: Data) => {
    const found = findProposal(state, data);
    return 'by' in found ? found.by : undefined;
  };
  const rejecting = { ...withShared(reject, isWaiting), findProposer, approvedBy: approve.type };
  return [withShared(approve, isProposedByAnother), rejecting];
}

/**
 * The options of a command on a joint action that rejects a proposal, where its approval is declared apart.
 * @param findProposer returns who entered the proposal, while it waits
 * @param rules are checked before the proposal is looked for
 */
export const waitingProposal = <Action, Data, Rule = never>(
  findProposer: (action: Action, data: Data) => PersonId | undefined,
  rules: readonly Rule[] = [],
) => {
  const isWaiting: Check<Action, Data> = (action, { actor, data, isSecond }) => {
    const by = findProposer(action, data);
    return by && !isSecond ? undefined : secondPersonRefusal(actor, by ? { by } : noSuch('proposal'));
  };
  return { isStep: true, allowedWhenClosed: true, findProposer, rules: [...rules, isWaiting] } as const;
};
