// A release can change who may do what. An audit must still accept what the server of an earlier release allowed, so
// each server notes the version of its rules in its events, and a changed rule asks which version applies.
//
// The changes concern officers who have an interest in a supplier, a buyer or a member, and so may not decide alone.
// - Version 7 also counts an interest that is stated on a supply agreement, one in the supplier of a cost that a
//   command encloses, and one in a member that sold to a buyer whose bill is written off.
// - Version 8 also counts an interest in whoever paid for a party, in the party on a payment's other account, and in
//   the supplier of a machine's run whose cost still waits for approval. If an approval changes bills, those bills must
//   show that the members share its gain. The end of a campaign needs no approval if it gives a small rest back.
import type { Command } from '@jointly/kernel';

/** A server adds this to `metadata.lookups` of its events, so that an audit can hold it to these rules. */
export const rulesNote = { rulesVersion: 8 };

/** Whether the rules of this version apply to the command. They do, unless an audit repeats an earlier decision. */
export const hasRulesOf = (version: number, { formerRules }: Pick<Command, 'formerRules'>): boolean =>
  formerRules === undefined || formerRules >= version;
