// Somebody who asks to join types only a name and a firm. This file suggests to a coordinator which member that firm
// is, and whether the sender is in the register already. For example, "Dan" of "Damson" is probably Dan Reed, the
// contact person of Damson Patisserie.
import { Type, type Static } from '@sinclair/typebox';
import { compact, mapAsync, uniqBy } from 'es-toolkit';
import { enterpriseIdSchema, idSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, idsOf, nullable, type PersonId } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import { hasSameParts } from '../parties/member-list/officers';
import { loadRegister } from '../parties/member-list/register';
import { createMemberFinder, listNamesakes, listSimilarOfficers, mayBeSame } from './matches';
import type { OpenRequest } from './request';
import { getsSession, listSignedInDelegates } from './signing-in';

const candidateShape = defineDocument(
  'JoinCandidate',
  'A person in the register who may have sent a request to join.',
  {
    id: described(idSchema, 'What `matchJoinRequests` takes as `personId`.'),
    name: nullable(Type.String(), 'The name in the register.'),
    isOfficer: described(Type.Boolean(), 'Whether they have a role.'),
    wasSignedIn: described(Type.Boolean(), 'Whether they were signed in in the browser that asked.'),
    signsIn: described(Type.Boolean(), 'Whether the approval would sign the sender in as this person.'),
    isLikely: described(
      Type.Boolean(),
      'Whether the name is close enough to suggest this person. It is for one at most.',
    ),
  },
);

export const suggestionShape = defineDocument('JoinSuggestion', 'Whom a request to join probably means.', {
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'The members with the typed name or a similar one, or else with the typed contact or person. Empty if the firm seems to be new. After a refusal, it is the member that refused.',
  ),
  hasSignedInDelegate: described(Type.Boolean(), 'Whether a delegate of the only such member has signed in already.'),
  candidates: described(Type.Array(candidateShape), 'Officers and that member’s delegates with a similar name.'),
});

/** Loads the register once, and returns the function that makes the suggestion for a request. */
export async function createSuggester(viewer: Viewer, models: ReadModels) {
  const register = await loadRegister(models);
  const findMembers = createMemberFinder(register);
  return async (request: OpenRequest) => {
    const { details, askedBy, enterpriseId, status } = request;
    const refusingMember = status === 'REFUSED_BY_FIRM' && enterpriseId && register.withId(enterpriseId);
    const members = refusingMember ? [refusingMember] : findMembers(details);
    const member = members.length === 1 ? members[0] : undefined;
    const [sender] = askedBy ? await models.directory.personsById([askedBy]) : [];
    const signedIn = sender && { id: sender.id, name: models.name(sender.name) };
    const people = [
      ...compact([signedIn]),
      ...listSimilarOfficers(request, register),
      ...listNamesakes(request, member),
    ];
    const candidates = await mapAsync(
      uniqBy(people, ({ id }) => id),
      async ({ id, name }) => ({
        id,
        name,
        isOfficer: register.officers.some((officer) => officer.id === id),
        wasSignedIn: id === askedBy,
        signsIn: await getsSession({ personId: id as PersonId, enterpriseId: member?.id }, viewer, models),
      }),
    );
    const likely = findLikeliest(candidates, details.name);
    const delegates = member ? await listSignedInDelegates({ enterpriseId: member.id }, viewer, models) : [];
    return {
      enterpriseIds: idsOf(members),
      hasSignedInDelegate: delegates.length > 0,
      candidates: candidates.map((candidate) => ({ ...candidate, isLikely: candidate === likely })),
    };
  };
}

type Candidate = Omit<Static<typeof candidateShape>, 'isLikely'>;

/**
 * Chooses the candidate to preselect, if any. A similar name is enough for the person who was signed in when they
 * asked, and for a contact person whom the approval would sign in. An officer's name must match in full. Otherwise an
 * officer could get the right to act for a firm just because its owner has the same first name.
 */
function findLikeliest(candidates: readonly Candidate[], typedName: string): Candidate | undefined {
  const sender = candidates.find(({ wasSignedIn, name }) => wasSignedIn && mayBeSame(name, typedName));
  const others = candidates.filter(({ isOfficer, signsIn }) => isOfficer || signsIn);
  const [only] = others.length === 1 ? others : [];
  const isLikely = only && (!only.isOfficer || hasSameParts(only.name ?? '', typedName));
  return sender ?? (isLikely ? only : undefined);
}
