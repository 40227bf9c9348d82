// Lists the requests to join that the viewer can decide on. A coordinator first matches a request with a member, and so
// "passes it on". A delegate, who is a person that already acts for that member, may then refuse it. At last a second
// officer approves it with the four digits that its sender was shown. No query ever returns those digits.
import { Int } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync, uniq } from 'es-toolkit';
import {
  ConfirmRequestedMandate,
  enterpriseIdSchema,
  findEndOfNotice,
  idSchema,
  instantSchema,
  isWaitingRequest,
  listOwnDelegates,
  offices,
  personIdSchema,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, nullable } from '@jointly/kernel';
import { defineDocument, directory, mandateShape, proposalOn, type MandateDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import { loadEnterprise } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { hasEnded } from '../parties/has-ended';
import { JoinRequests } from './join-requests.service';
import { awaitsMatch, isOpen, mostWrongTries, type OpenRequest } from './request';
import { getsSession, listRemovedDelegates, listReplacedContacts, listSignedInDelegates } from './signing-in';
import { createSuggester, suggestionShape } from './suggestions';

const matchShape = defineDocument(
  'JoinRequestMatch',
  'What a coordinator made of a request, and what its approval does.',
  {
    id: described(
      idSchema,
      'The proposal, which `decide` takes. A delegate of the enterprise refuses it with the verdict AGAINST.',
    ),
    mandate: nullable(mandateShape, 'What the person would get. `agreeToJoinRequest` takes its id.'),
    enterpriseId: enterpriseIdSchema,
    personId: personIdSchema,
    personName: nullable(Type.String(), 'The name in the register, which may differ from the typed one.'),
    matchedById: described(personIdSchema, 'The coordinator.'),
    admits: described(Type.Boolean(), 'Whether the enterprise becomes a member.'),
    signsIn: described(
      Type.Boolean(),
      'Whether the sender is signed in as this person, and sign-in codes go to the typed contacts. If not, the person only gets the mandate.',
    ),
    otherFirms: described(
      Type.Array(Type.String()),
      'The other enterprises for which the person acts. Empty for a viewer without a role.',
    ),
    replacedContacts: described(
      Type.Array(Type.String()),
      'The person’s number and address in the register, if the typed ones take their place. Empty for a viewer without a role.',
    ),
    removedDelegates: described(
      Type.Array(Type.String()),
      'Delegates of the enterprise who had signed in, and whose mandates ended in the last 14 days. They are not asked. Empty for a viewer without a role.',
    ),
    isAgreed: described(Type.Boolean(), 'Whether a delegate of the enterprise has agreed.'),
    overrules: described(Type.Boolean(), 'Whether it was passed on although a delegate had refused it.'),
    waitEndsAt: nullable(
      instantSchema,
      'Until then a delegate can refuse it, and no officer can approve it unless they act for the enterprise.',
    ),
    mayApprove: described(Type.Boolean(), 'Whether the viewer can approve it now.'),
    triesLeft: described(Type.Integer(), 'How many wrong numbers end the request.'),
  },
);

const statusSchema = enumSchema('JoinRequestStatus', 'Who has to decide on a request to join.', {
  WAITING: 'A coordinator matches or dismisses it.',
  PASSED_ON: 'Another officer approves or rejects it.',
  REFUSED_BY_FIRM: 'A delegate of the enterprise has refused it. A coordinator dismisses it, or passes it on again.',
});

const requestShape = defineDocument('JoinRequest', 'A request to act for a firm, made by the association’s link.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  status: described(statusSchema, 'Who has to decide on it.'),
  name: described(Type.String(), 'The name that the person typed. Nobody has checked it.'),
  firm: described(Type.String(), 'The firm that the person typed.'),
  phone: nullable(Type.String(), 'The number that the person typed. Null for a viewer without a role.'),
  email: nullable(Type.String(), 'The address that the person typed. Null for a viewer without a role.'),
  askedAt: described(instantSchema, 'When it was made.'),
  lapsesAt: described(instantSchema, 'When it ends without a decision.'),
  match: nullable(matchShape, 'Set if it is PASSED_ON.'),
  suggestion: nullable(suggestionShape, 'For coordinators, unless it is PASSED_ON: whom the request probably means.'),
});

async function listOtherFirms(
  mandates: readonly MandateDocument[],
  enterpriseId: string,
  models: ReadModels,
): Promise<string[]> {
  const others = mandates.filter(
    (mandate) => mandate.enterpriseId !== enterpriseId && !hasEnded(mandate, models.clock.now()),
  );
  const firms = await models.directory.enterprisesById(uniq(others.map((mandate) => mandate.enterpriseId)));
  return firms.flatMap(({ name }) => models.name(name) ?? []);
}

/** Says what the approval of a request would do. Returns null unless the request has been passed on and still waits. */
async function describeMatch(
  { enterpriseId, mandate, details, wrongNumbers = [] }: OpenRequest,
  viewer: Viewer,
  models: ReadModels,
) {
  if (!enterpriseId || !isWaitingRequest(mandate)) return null;
  const { mandateId, personId, awaits: matchedById, request } = mandate;
  const { admits = false, isAgreed = false, overrules = false } = request;
  const [person] = await models.directory.personsById([personId]);
  const mandates = await models.directory.mandatesOfPerson(personId);
  const delegates = await listSignedInDelegates({ enterpriseId, personId }, viewer, models);
  const signsIn = await getsSession({ personId, enterpriseId }, viewer, models);
  const isOfficer = viewer.holds(...offices);
  // The firm's delegates get time to refuse, unless the approving officer acts for the firm too. A viewer who is no
  // officer can't approve, and is shown the wait that applies to the coordinator.
  const approver = isOfficer ? viewer.person : matchedById;
  const endOfNotice = findEndOfNotice(
    await loadEnterprise(enterpriseId, models),
    mandate,
    approver,
    models.clock.now(),
  );
  const removedIds = isOfficer ? await listRemovedDelegates(enterpriseId, viewer, models) : [];
  const approval = { enterpriseId, mandateId, personId, hasSignedInDelegate: delegates.length > 0 };
  return {
    id: proposalOn(mandateId),
    mandate: mandates.find(({ id }) => id === mandateId) ?? null,
    enterpriseId,
    personId,
    matchedById,
    admits,
    isAgreed,
    overrules,
    personName: person ? models.name(person.name) : null,
    signsIn,
    otherFirms: isOfficer ? await listOtherFirms(mandates, enterpriseId, models) : [],
    replacedContacts: isOfficer && signsIn ? listReplacedContacts(person, details, models) : [],
    removedDelegates: (await models.directory.personsById(removedIds)).flatMap(({ name }) => models.name(name) ?? []),
    waitEndsAt: delegates.length > 0 ? (endOfNotice ?? null) : null,
    mayApprove: !(await refusalNow(ConfirmRequestedMandate, approval, viewer, models)),
    triesLeft: mostWrongTries - wrongNumbers.length,
  };
}

/** Coordinators and treasurers see all. Other officers see what was passed on, and delegates what was for their firm. */
async function maySee(viewer: Viewer, { status, enterpriseId }: OpenRequest, models: ReadModels): Promise<boolean> {
  if (viewer.isCoordinatorOrTreasurer) return true;
  if (status !== 'PASSED_ON' || !enterpriseId) return false;
  if (viewer.holds(...offices)) return true;
  return listOwnDelegates(await loadEnterprise(enterpriseId, models), models.clock.now()).includes(viewer.person);
}

const visibleRequests = defineQuery({
  waitsFor: [directory],
  async answer(viewer, { list }: Pick<JoinRequests, 'list'>, models) {
    const openRequests = (await list(models.association)).filter(isOpen);
    const visible = await filterAsync(openRequests, (request) => maySee(viewer, request, models));
    const suggest = viewer.holds('COORDINATOR') && visible.some(awaitsMatch) && (await createSuggester(viewer, models));
    return mapAsync(visible, async (request) => {
      const { id, status, askedAt, lapsesAt, details } = request;
      const { phone = null, email = null } = viewer.holds(...offices) ? details : {};
      const match = await describeMatch(request, viewer, models);
      const suggestion = suggest && !match ? await suggest(request) : null;
      return { id, status, name: details.name, firm: details.firm, phone, email, askedAt, lapsesAt, match, suggestion };
    });
  },
});

export const joinRequests = defineField('Query', 'joinRequests', {
  description:
    'The open requests to join, the oldest first, 200 at most. Coordinators and treasurers see all. Other officers see those that were passed on, and delegates those for their own enterprise.',
  type: [requestShape],
  cost: 2_000,
  inject: [JoinRequests],
  resolve: (_args, { ask }, { list }) => ask(visibleRequests, { list }),
});

const unmatchedCount = defineQuery({
  waitsFor: [],
  isAboutViewer: () => true,
  async answer(viewer, { list }: Pick<JoinRequests, 'list'>, { association }) {
    if (!viewer.holds('COORDINATOR')) return 0;
    return (await list(association)).filter(awaitsMatch).length;
  },
});

export const joinRequestCount = defineField('Query', 'joinRequestCount', {
  description: 'How many requests to join wait for the viewer to match them. It is 0 for everybody but coordinators.',
  type: Int,
  cost: 20,
  inject: [JoinRequests],
  resolve: (_args, { ask }, { list }) => ask(unmatchedCount, { list }),
});
