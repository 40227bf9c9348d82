// The mutation `matchJoinRequests`. Somebody who asks to join has only typed a name and a firm. Here a coordinator says
// which member and which person in the register these are, or has new ones entered. The person then gets a mandate,
// which is the right to act for that member. It takes effect only once a second officer approves it, so the request is
// said to be "passed on".
import { Type, type Static } from '@sinclair/typebox';
import {
  AppointByRequest,
  enterpriseIdSchema,
  enterpriseStream,
  idSchema,
  newMandateId,
  newPersonId,
  nonEmptyListSchema,
  personIdSchema,
  refusal,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import {
  commandId,
  described,
  ifSet,
  inputRefusal,
  named,
  optional,
  orThrow,
  parseStreamId,
  type EnterpriseId,
  type PersonId,
} from '@jointly/kernel';
import { directory, proposalOn } from '@jointly/read-models';
import { defineMutation } from '../../core/commands/define-mutation';
import { carryOutEach } from '../../core/commands/each';
import { unknownId, type Answer, type MutationContext, type MutationHandler } from '../../core/commands/handler';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { plain } from '../../core/lists/search';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { enterEnterprise } from '../parties/enter-enterprise';
import { loadRegister, type Register } from '../parties/member-list/register';
import { enterPerson } from '../parties/people';
import { JoinRequests } from './join-requests.service';
import { listNamesakes, listSimilarOfficers } from './matches';
import { awaitsMatch, mostOpenRequests, type OpenRequest, type StoredRequest } from './request';
import { getsSession, type Asker } from './signing-in';

const matchSchema = named(
  'JoinMatch',
  'Who sent a request to join, and for which enterprise.',
  Type.Object({
    requestId: described(idSchema, 'The request, as `joinRequests` lists it.'),
    enterpriseId: optional(enterpriseIdSchema, 'The member. Absent to admit the typed firm as a new member.'),
    personId: optional(
      personIdSchema,
      'An officer, a delegate of the member, or the person who was signed in when they asked. If absent, it is the member’s delegate of that name who has never signed in, or else a new person. If an officer has a similar name, this or `isNewPerson` is required.',
    ),
    isNewPerson: optional(Type.Boolean(), 'True to enter a new person in any case.'),
    overrules: optional(
      Type.Boolean(),
      'Required to pass a request on although a delegate of the member has refused it.',
    ),
  }),
);
type Match = Static<typeof matchSchema>;

const input = Type.Object({
  matches: described(
    nonEmptyListSchema(matchSchema, mostOpenRequests),
    `One for each request, ${mostOpenRequests} at most.`,
  ),
});

const refuse = (reason: ReturnType<typeof refusal>) => new MalformedCommand([reason]);

/** Loads what a coordinator needs to match requests. The register is null for everybody else. */
const forCoordinator = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(viewer, _args: object, models) {
    const register = viewer.holds('COORDINATOR') ? await loadRegister(models) : null;
    return { register, getsSession: (asker: Asker) => getsSession(asker, viewer, models) };
  },
});

interface Matching {
  readonly register: Register;
  readonly getsSession: (asker: Asker) => Promise<boolean>;
  readonly requests: JoinRequests;
  /** The enterprises that this mutation has entered, by their names. Two partners may both ask for a new firm. */
  readonly enteredFirms: Map<string, EnterpriseId>;
}

/**
 * Returns the id of the firm for a request that names no member. A new firm is entered in the register at once, but
 * becomes a member only with the approval. So an earlier request may have entered it already, and that entry is used.
 */
async function findOrEnterFirm(work: MutationContext, name: string, { register, enteredFirms }: Matching) {
  const [namesake] = register.withName(name);
  if (namesake?.membership === 'FORMER') throw refuse(refusal('FORMER_MEMBER', { field: 'enterpriseId' }));
  if (namesake?.membership === 'MEMBER') throw refuse(refusal('ALREADY_A_MEMBER'));
  const knownId = (namesake?.id as EnterpriseId | undefined) ?? enteredFirms.get(plain(name));
  if (knownId) return knownId;
  const outcome = await enterEnterprise(work, { name, kind: 'FIRM', size: 'MICRO' });
  return parseStreamId(orThrow(outcome, 'the outcome of entering a firm').stream).id as EnterpriseId;
}

/** Returns the person who sent the request, or undefined if a new one has to be entered. */
async function findPerson(match: Match, request: OpenRequest, { register, getsSession }: Matching) {
  const member = match.enterpriseId && register.withId(match.enterpriseId);
  if (match.personId) {
    const offeredIds = [request.askedBy, ...[...register.officers, ...(member?.delegates ?? [])].map(({ id }) => id)];
    if (!offeredIds.includes(match.personId)) throw unknownId('person', 'personId');
    return match.personId;
  }
  // `enteredId` is the person who was entered when this request was passed on before, so that nobody is entered twice.
  // `newPersonId` is saved before the person is entered, so only a mandate with that id proves that the person exists.
  const enteredId = request.mandate?.personId === request.newPersonId ? request.newPersonId : undefined;
  if (match.isNewPerson) return enteredId;
  if (listSimilarOfficers(request, register).length > 0)
    throw refuse(inputRefusal('personId', 'must say whether this is the officer of that name, or set isNewPerson'));
  const [namesake, another] = await filterAsync(listNamesakes(request, member), ({ id }) =>
    getsSession({ personId: id as PersonId, enterpriseId: match.enterpriseId }),
  );
  return namesake && !another ? (namesake.id as PersonId) : enteredId;
}

/** Enters the firm and the person if they are new, and gives the person a mandate that waits for approval. */
async function appoint(work: MutationContext, match: Match, request: OpenRequest, matching: Matching) {
  const { id: requestId, lapsesAt, details } = request;
  const knownId = await findPerson(match, request, matching);
  const enterpriseId = match.enterpriseId ?? (await findOrEnterFirm(work, details.firm, matching));
  const personId = knownId ?? newPersonId((await enterPerson(work, { name: details.name })).commandId);
  const options = ifSet({ admits: match.enterpriseId ? undefined : true, overrules: match.overrules });
  const outcome = await work.send(AppointByRequest, { enterpriseId, personId, requestId, lapsesAt, ...options });
  return { outcome, enterpriseId, ...(!knownId && { newPersonId: personId }) };
}

/** The mandate that this mutation gives for a request. It is the same whenever the mutation is sent again. */
function toMandateId({ keys, association, actor, idempotencyKey }: MutationContext, enterpriseId: string): string {
  const stream = enterpriseStream(association, enterpriseId);
  return newMandateId(commandId(keys.secrets.hash, association, actor, AppointByRequest.type, idempotencyKey, stream));
}

/** Passes one request on. Returns the id of its mandate, and the command's outcome unless the mutation is a repeat. */
async function passOn(context: MutationContext, match: Match, matching: Matching) {
  const { requests, enteredFirms } = matching;
  const request = await requests.find(context.association, match.requestId);
  const repeatedId = request?.enterpriseId && toMandateId(context, request.enterpriseId);
  if (repeatedId && repeatedId === request?.mandate?.mandateId) return { mandateId: repeatedId, outcome: undefined };
  if (!request || !awaitsMatch(request)) throw unknownId('request', 'requestId');
  // A dry run finds refusals, and the ids that a new firm and a new person will get.
  const { outcome: _, ...ids } = await appoint(context.rehearsed(), match, request, matching);
  // These ids are saved in the file of requests before anything is recorded. The request then finds its mandate even if
  // the server stops in between. Nothing is saved if somebody else has changed the request meanwhile.
  const isUnchanged = ({ id, details, enterpriseId }: StoredRequest) =>
    id === request.id && details !== undefined && enterpriseId === request.enterpriseId;
  const before = await requests.change(context.association, new Set([request.id]), (stored) =>
    isUnchanged(stored) ? ids : {},
  );
  if (!before.some(isUnchanged)) throw unknownId('request', 'requestId');
  const { outcome, enterpriseId } = await appoint(context, match, request, matching);
  if (!match.enterpriseId) enteredFirms.set(plain(request.details.firm), enterpriseId);
  return { mandateId: newMandateId(outcome.commandId), outcome };
}

export const matchJoinRequests = defineMutation(
  {
    type: 'MatchJoinRequests',
    description:
      'A coordinator says for which enterprise each person has asked to act, and appoints them. Another officer approves each with `decide` and the person’s number. Matches that `userErrors` does not name were carried out. It takes two people.',
    input,
  },
  {
    cost: 5_000,
    inject: [JoinRequests],
    async resolve(
      { idempotencyKey, matches }: Envelope & Static<typeof input>,
      { run, ask },
      requests,
    ): Promise<Answer> {
      const { register, getsSession } = await ask(forCoordinator, {});
      const enteredFirms = new Map<string, EnterpriseId>();
      const list = { field: 'matches', items: matches, idempotencyKey, nameOf: ({ requestId }: Match) => requestId };
      const proposalIds: string[] = [];
      // All matches are in one group, so they run in order, and a later one finds the firm that an earlier one entered.
      // `within` is the match's path in the input, such as "matches.3", with which the paths of its errors begin.
      const { answer } = await carryOutEach({ ...list, groupOf: () => 'all' }, (match, envelope, within) => {
        const handle: MutationHandler = async (context) => {
          if (!register) throw refuse(refusal('NOT_PERMITTED', { who: 'somebody with the role coordinator' }));
          const { mandateId, outcome } = await passOn(context, match, {
            register,
            getsSession,
            requests,
            enteredFirms,
          });
          proposalIds.push(proposalOn(mandateId));
          return outcome;
        };
        return run(envelope, { ...match }, handle, { within });
      });
      // `decidedOn` lets the answer show the proposals that this mutation made.
      return { ...answer, decidedOn: proposalIds };
    },
  },
);
