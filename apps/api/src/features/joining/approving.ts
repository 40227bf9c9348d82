// The last step of a request to join: a second officer approves it. The person who asked was shown four digits, and
// tells them to the officer, who types them in. This proves that the request is from that person, and not from a
// stranger who used their name. The approval confirms the person's mandate, which is the right to act for a member.
import { Type } from '@sinclair/typebox';
import { omit, pick, union, without } from 'es-toolkit';
import type { JoinDetails } from '@jointly/console-contract';
import { ConfirmRequestedMandate, EndMandate, LetInByRequest, listMandates } from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { ifSet, inputRefusal, optional, type JsonObject, type PersonId } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { unknownId, type MutationContext } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { loadEnterprise } from '../../core/queries/states';
import type { JoinRequests } from './join-requests.service';
import { isOpen, mostWrongTries, type OpenRequest, type StoredRequest } from './request';
import { getsSession, listReplacedContacts } from './signing-in';

export const numberField = {
  number: optional(
    Type.String({ maxLength: 20 }),
    `To approve a request to join: the four digits that the person was shown, as they told you. ${mostWrongTries} wrong numbers end the request.`,
  ),
};

type Ids = Readonly<Record<'enterpriseId' | 'mandateId', string> & Record<'personId', PersonId>>;

/**
 * Finds the request that an unconfirmed mandate was made for. It also says whether the approval signs the person in,
 * and whether it replaces their phone number or e-mail address.
 */
const aboutMandate = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(viewer, { mandateId, ...asker }: Ids, models) {
    const mandates = listMandates(await loadEnterprise(asker.enterpriseId, models));
    const [person] = await models.directory.personsById([asker.personId]);
    return {
      requestId: mandates.find((mandate) => mandate.mandateId === mandateId)?.request?.requestId ?? '',
      signsIn: await getsSession(asker, viewer, models),
      replacesContact: (details: JoinDetails) => listReplacedContacts(person, details, models).length > 0,
    };
  },
});

/**
 * Compares the number and counts a wrong try in one step, so that tries on several servers can't overtake each other.
 * @returns how many tries are left, or undefined if the number is right
 */
async function tryNumber(context: MutationContext, requests: JoinRequests, { id }: OpenRequest, number: string) {
  const listWrong = (request: StoredRequest) => without(union(request.wrongNumbers ?? [], [number]), request.number);
  const before = await requests.change(context.association, new Set([id]), (request) => ({
    wrongNumbers: listWrong(request).slice(0, mostWrongTries),
  }));
  const request = before.find((stored) => stored.id === id);
  const triesLeft = request ? Math.max(mostWrongTries - listWrong(request).length, 0) : 0;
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
  const ids = pick(input, ['enterpriseId', 'mandateId', 'personId']) as Ids;
  const known = await context.ask(aboutMandate, ids);
  const request = await requests.find(context.association, known.requestId);
  if (!request || !isOpen(request) || request.mandate?.mandateId !== ids.mandateId)
    throw unknownId('request', 'proposalId');
  // People may type the digits with spaces, dots or hyphens, or in their full-width forms.
  const number = typedNumber.normalize('NFKC').replace(/[\s.-]/g, '');
  if (!/^\d{4}$/.test(number))
    throw new MalformedCommand([inputRefusal('number', 'must be the four digits that the person was shown')]);
  const triesLeft = await tryNumber(context, requests, request, number);
  if (triesLeft === 0) await context.send(EndMandate, omit(ids, ['personId']));
  if (triesLeft !== undefined)
    throw new MalformedCommand([{ ...inputRefusal('number', describeWrongNumber(triesLeft)), values: { triesLeft } }]);
  const { phone, email } = request.details;
  const replacesContact = known.replacesContact(request.details) || undefined;
  // The sign-in is allowed before the mandate is confirmed. Otherwise the waiting browser could find its request
  // approved, but get no code to sign in with.
  if (known.signsIn) await context.send(LetInByRequest, { ...ids, ...ifSet({ phone, email, replacesContact }) });
  return context.send(ConfirmRequestedMandate, input);
}

const describeWrongNumber = (triesLeft: number): string =>
  triesLeft > 0
    ? `is not the one that this person was shown. Ask them again. Tries left: ${triesLeft}`
    : `was wrong ${mostWrongTries} times, so the request has ended. The person can ask again`;
