// Creates an association from the setup form. It sends the GraphQL mutation `createAssociation` in the
// operator's name, so that the form and the API have the same rules.
import { randomUUID } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import type { Answer, Founding, Refusal } from '@jointly/console-contract';
import type { TokenHolder } from '@jointly/installation';
import { platform, type AssociationId } from '@jointly/kernel';
import { Fault } from '../../core/http/fault';
import { idFromName } from './associations';
import { digest, isFurther } from './setup-link';

const document = `mutation($input: CreateAssociationInput!) {
  created: createAssociation(input: $input) { userErrors { code message path values { name text } } }
}`;

/** Derives a new association's id from its name. `secret` is that of the setup link. */
export function chooseId(http: FastifyInstance, secret: string, name: string): AssociationId {
  const routes = http.printRoutes({ commonPrefix: false });
  // The id begins the path of the association's pages, so it must not be a word in one of the server's routes.
  const isReserved = (id: string): boolean => id === platform || new RegExp(`\\b${id}\\b`).test(routes);
  // A further association's id always has a random end. A counter would tell who else is on the server.
  const suffix = isFurther(secret) ? `_${digest(secret).slice(0, 6)}` : '';
  return idFromName(name, isReserved, suffix) as AssociationId;
}

/** Returns the refusals, if there are any. @throws Fault if the server can't record anything now */
export async function createAssociation(
  http: FastifyInstance,
  operator: TokenHolder,
  secret: string,
  { treasurer, ...founding }: Founding & { readonly associationId: AssociationId },
): Promise<Refusal[]> {
  const officers = [{ person: treasurer, role: 'TREASURER' }];
  // If the answer is lost, sending the same form again completes this association, and creates no second one.
  const idempotencyKey = digest(JSON.stringify([secret, founding, treasurer]));
  const input = { ...founding, officers, idempotencyKey };
  const context = { holder: operator, correlationId: randomUUID() };
  const { data, errors } = (await http.graphql(document, context, { input })) as Answer;
  const { created } = (data ?? {}) as { readonly created?: { readonly userErrors: readonly Refusal[] } | null };
  // After a temporary fault, the page keeps the form and offers to send it again.
  if (!created) throw new Fault('OVERLOADED', errors?.[0]?.message ?? 'Nothing was recorded.', 503, { retryAfter: 5 });
  // The form calls the first officer `treasurer`, so the paths of the errors are translated for it.
  return created.userErrors.map((userError) => ({
    ...userError,
    path: userError.path?.replace('officers.0.person', 'treasurer') ?? null,
  }));
}
