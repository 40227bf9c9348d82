// Finds out from a command's rules who may send it, for the documentation of permissions. It runs the rules for a
// person without any rights, and reads from the refusal who would have been allowed.
import { Map, Set } from 'immutable';
import type { AnyCommandDefinition, Command, Refusal } from '@jointly/kernel';

/** A person without any role, mandate or asset. */
const nobody = { actor: 'nobody', now: '', data: {} } as unknown as Command;
/** A state in which everything that a rule looks for exists. */
const state = { status: 'ACTIVE', grants: [], operators: [], mandates: Map(), officers: Map(), custodians: Set() };
/** Every lookup gets the same state. Only `owner` is undefined, as in the association's own book. */
const known = new Proxy({}, { get: (_known, name) => (name === 'owner' ? undefined : { state }) });

/**
 * Returns who may send a command, such as "coordinator or treasurer". The words come from the `who` of the refusal
 * NOT_PERMITTED. Without such a refusal, the answer is "delegate" for a member's command, and otherwise undefined.
 */
export function whoMayAsk({ onBehalfOf, policies }: AnyCommandDefinition): string | undefined {
  for (const policy of policies) {
    const permittedPeople = tryRule(() => policy(nobody, state, known))?.values?.['who'];
    if (typeof permittedPeople === 'string') return permittedPeople.replace('somebody with the role ', '');
  }
  return onBehalfOf && 'delegate';
}

/** Runs a rule and returns its refusal. A rule that throws needs more than the made-up state has, and is skipped. */
function tryRule(rule: () => Refusal | undefined): Refusal | undefined {
  try {
    return rule();
  } catch {
    return undefined;
  }
}
