// What a joint action records when a member with a good record need not pay ahead. `member-record/waivers.ts` computes it.
import { Type, type Static } from '@sinclair/typebox';
import { Map } from 'immutable';
import { described, optional, type EnterpriseId } from '@jointly/kernel';
import { amountSchema, objectSchema, positiveIntegerSchema } from '../../framework/schemas';

const waiverSchema = objectSchema({
  amount: described(amountSchema, 'The cost that the member need not pay ahead for: all of it, up to the allowance.'),
  allowance: described(amountSchema, 'The member’s allowance. Zero without a good record.'),
  expected: optional(
    Type.String({ pattern: '^[01]\\.\\d{6}$' }),
    'Its reliability by its account. Absent if it is not published.',
  ),
  formulaVersion: described(Type.Integer({ minimum: 3 }), 'The version of the formula of reliability.'),
  rulesVersion: described(positiveIntegerSchema, 'The version of the association’s rules.'),
  accountRevision: described(
    Type.Integer({ minimum: -1 }),
    'The last event of the account that these follow from; -1 if it has none.',
  ),
});
export type Waiver = Static<typeof waiverSchema>;

export const waiverField = optional(waiverSchema, 'Present if the terms waive paying ahead for a good record.');

/** The waivers in a joint action, in minor units. */
export type Waivers = Map<EnterpriseId, number>;

/** Sets a member's waiver in the state of a joint action. An amount of zero removes the waiver. */
export function withWaiver<Action extends { readonly waivers?: Waivers }>(
  action: Action,
  member: EnterpriseId,
  minor: number,
): Action {
  const { waivers = Map<EnterpriseId, number>() } = action;
  if (waivers.get(member, 0) === minor) return action;
  return { ...action, waivers: minor > 0 ? waivers.set(member, minor) : waivers.delete(member) };
}
