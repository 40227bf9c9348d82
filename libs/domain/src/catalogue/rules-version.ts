// A release can narrow who may do what. An audit must still accept what the server of an earlier release allowed, so
// each server notes the version of its rules in its events, and a narrowed rule asks which version applies.
// - Version 7 looks for interests on agreements, in enclosed costs and among a sale's sellers.
// - Version 8 also looks for them in who paid for a party, in the other account of a payment, and in a run's first cost.
//   And if an approval changes bills, those bills must show that the members share its gain. The end of a
//   campaign no longer waits if it gives a small rest back.
import type { Command } from '@jointly/kernel';

/** A server adds this to `metadata.lookups` of its events, so that an audit can hold it to these rules. */
export const rulesNote = { rulesVersion: 8 };

/** Whether the rules of this version apply to the command. They do, unless an audit repeats an earlier decision. */
export const hasRulesOf = (version: number, { formerRules }: Pick<Command, 'formerRules'>): boolean =>
  formerRules === undefined || formerRules >= version;
