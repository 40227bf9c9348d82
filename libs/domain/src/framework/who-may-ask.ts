// Finds out from a command's rules who may send it, for the documentation of permissions. It runs the rules for a
// person without any rights, and reads from the refusal who would have been allowed.
import { Map, Set } from 'immutable';
import type { AnyCommandDefinition, Command, Refusal } from '@jointly/kernel';

/** A person without any role, mandate or asset. */
const nobody = { actor: 'nobody', now: '', data: {} } as unknown as Command;
/** A state in which everything that a rule looks for exists. */
const state = { status: 'ACTIVE', grants: [], operators: [], mandates: Map(), officers: Map(), custodians: Set() };
/** Every stream that a rule looks up has this state. No consortium owns anything. */
const known = new Proxy({}, { get: (_known, name) => (name === 'owner' ? undefined : { state }) });

/**
 * Who may send a command, in the words of its refusal for everybody else; undefined if that depends on more than roles.
 */
export function whoMayAsk({ onBehalfOf, policies }: AnyCommandDefinition): string | undefined {
  for (const policy of policies) {
    const permittedPeople = tryRule(() => policy(nobody, state, known))?.values?.['who'];
    if (typeof permittedPeople === 'string') return permittedPeople.replace('somebody with the role ', '');
  }
  return onBehalfOf && 'delegate';
}

/** Rules that need more than the person are skipped. */
function tryRule(rule: () => Refusal | undefined): Refusal | undefined {
  try {
    return rule();
  } catch {
    return undefined;
  }
}
