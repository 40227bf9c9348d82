// The second officer approves a request to join with the number that only its sender was shown.
import { Type } from '@sinclair/typebox';
import { pick } from 'es-toolkit';
import { ConfirmRequestedMandate, EndMandate, LetInByRequest } from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { inputRefusal, optional, type JsonObject, type PersonId } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { unknownId, type MutationContext } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import type { JoinRequests } from './join-requests.service';
import { isOpen, mostWrongTries, type OpenRequest, type StoredRequest } from './request';
import { getsSession } from './signing-in';

export const numberField = {
  number: optional(
    Type.String({ maxLength: 20 }),
    `To approve a request to join: the four digits that the person was shown, as they told you. ${mostWrongTries} wrong numbers end the request.`,
  ),
};

const signsIn = defineQuery({
  waitsFor: [directory],
  latest: true,
  answer: (viewer, person: PersonId, models) => getsSession(person, viewer, models),
});

/**
 * Compares the number and counts a wrong try in one step, so that tries on several servers can't overtake each other.
 * @returns how many tries are left, or undefined if the number is right
 */
async function tryNumber(context: MutationContext, requests: JoinRequests, { id }: OpenRequest, number: string) {
  const countTries = (request: StoredRequest) => (request.wrongTries ?? 0) + (request.number === number ? 0 : 1);
  const before = await requests.change(context.association, new Set([id]), (request) => ({
    wrongTries: countTries(request),
  }));
  const request = before.find((stored) => stored.id === id);
  const triesLeft = request ? Math.max(mostWrongTries - countTries(request), 0) : 0;
  return request?.number === number && triesLeft > 0 ? undefined : triesLeft;
}

/** @param input the input of `ConfirmRequestedMandate` */
export async function approveRequest(
  context: MutationContext,
  requests: JoinRequests,
  input: JsonObject,
  typedNumber = '',
): Promise<Outcome> {
  // The dry run comes first, so that only somebody who may approve can try a number.
  const { repeated } = await context.rehearsed().send(ConfirmRequestedMandate, input);
  if (repeated) return context.send(ConfirmRequestedMandate, input);
  const openRequests = (await requests.list(context.association)).filter(isOpen);
  const request = openRequests.find(({ mandate }) => mandate?.mandateId === input['mandateId']);
  if (!request) throw unknownId('request', 'proposalId');
  const number = typedNumber.normalize('NFKC').replace(/[\s.-]/g, '');
  if (!/^\d{4}$/.test(number))
    throw new MalformedCommand([inputRefusal('number', 'must be the four digits that the person was shown')]);
  const triesLeft = await tryNumber(context, requests, request, number);
  const mandate = pick(input, ['enterpriseId', 'mandateId']);
  if (triesLeft === 0) await context.send(EndMandate, mandate);
  if (triesLeft !== undefined)
    throw new MalformedCommand([{ ...inputRefusal('number', describeWrongNumber(triesLeft)), values: { triesLeft } }]);
  const personId = input['personId'] as PersonId;
  // The person's step comes first, because it needs a mandate that waits. It signs nobody in before the confirmation.
  if (await context.ask(signsIn, personId))
    await context.send(LetInByRequest, { ...mandate, personId, ...pick(request.details, ['phone', 'email']) });
  return context.send(ConfirmRequestedMandate, input);
}

const describeWrongNumber = (triesLeft: number): string =>
  triesLeft > 0
    ? `is not the one that this person was shown. Ask them again. Tries left: ${triesLeft}`
    : `was wrong ${mostWrongTries} times, so the request has ended. The person can ask again`;
