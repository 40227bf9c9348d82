// The types of a person and of a login in the inputs of mutations, and the steps that enter such a person.
import { Type } from '@sinclair/typebox';
import { LinkIdentity, newPersonId, RegisterPerson, textSchema } from '@jointly/domain';
import { named, optional, described, type JsonObject } from '@jointly/kernel';
import type { Outcome } from '@jointly/event-store';
import type { MutationContext } from '../../core/commands/handler';

export const login = named(
  'Login',
  'A login: the two claims of a bearer token that identify a person.',
  Type.Object({
    subject: described(textSchema(255), 'The `sub` of their token.'),
    issuer: optional(textSchema(500), 'The `iss` of their token. Absent for the issuer of your own token.'),
  }),
);

const { identity: _identity, ...contact } = RegisterPerson.input.properties;
export const person = named(
  'Person',
  'A person. Name and contact details are encrypted with a key of their own and can be erased.',
  Type.Object({
    ...contact,
    login: optional(login, 'Their login. Absent for somebody who does not use this API.'),
  }),
);
export type Login = { readonly subject: string; readonly issuer?: string };
export type PersonData = JsonObject & { readonly login?: Login };

/** The keyed hash of a login. Without a login, it is the hash of a value that nobody can sign in with. */
export const hashLogin = ({ keys, association, holder }: MutationContext, login?: Login): string =>
  keys.secrets.identityKey(association, login?.issuer ?? holder.issuer, login?.subject ?? '');

/**
 * Enters a person, and links their login so that they can sign in with it. `part` distinguishes several people in one
 * mutation. Resolves to the outcome of `RegisterPerson`, from whose command the person's id is derived.
 */
export async function enterPerson(
  work: MutationContext,
  { login, ...personData }: PersonData,
  part?: string,
): Promise<Outcome> {
  const identity = login && hashLogin(work, login);
  const outcome = await work.send(RegisterPerson, { ...personData, ...(identity && { identity }) }, part);
  if (identity) await work.send(LinkIdentity, { identity, personId: newPersonId(outcome.commandId) }, part);
  return outcome;
}
