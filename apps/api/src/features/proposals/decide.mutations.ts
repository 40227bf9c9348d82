// The mutation `decide` approves, rejects or withdraws proposals. A proposal is an entry that waits for a second
// person. It names the commands that approve and reject it, and keeps their input in `data`. So `decide` only picks the
// command for each verdict and sends it.
import { Type, type Static } from '@sinclair/typebox';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import {
  buyerResultField,
  CloseAssociation,
  EraseEntry,
  ConfirmFirstContacts,
  ConfirmJoin,
  ConfirmMandate,
  ConfirmRequestedMandate,
  ConfirmRole,
  idSchema,
  nonEmptyListSchema,
  refusal,
  reasonSchema,
} from '@jointly/domain';
import { described, enumSchema, ifSet, isIdOf, named, optional } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { defineMutation } from '../../core/commands/define-mutation';
import { hasOpenVote, noteNetAssets } from '../consortium/books.fields';
import { approveRequest, numberField } from '../joining/approving';
import { JoinRequests } from '../joining/join-requests.service';
import { requireClosable } from '../leaving/obstacles.queries';
import { seesContacts } from '../parties/association.fields';
import { requireNoHistory } from '../parties/duplicates.mutations';
import { hashLogin, login } from '../parties/people';
import { carryOutEach } from '../../core/commands/each';
import { unknownId, type Answer, type MutationContext, type MutationHandler } from '../../core/commands/handler';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import type { Ask } from '../../core/queries/query';
import { withdrawalOf } from './own-steps.fields';
import { proposalsById } from './proposal.fields';
import { fieldsAcceptedBy, requiresReason } from './rights';
import { sendUnlessCounted } from '../recorded-action/repeats/refusing';
import { withInvitedMembers } from '../bulk-purchase/known-price';
import { requireSameDebts } from '../parties/open-debts.queries';

const decision = named(
  'Decision',
  'A decision on a proposal.',
  Type.Object({
    proposalId: described(idSchema, 'The open proposal, as `proposals` lists it.'),
    verdict: described(
      enumSchema('Verdict', 'The verdict on a proposal.', {
        FOR: 'Approve it.',
        AGAINST: 'Reject it.',
        WITHDRAW: 'Withdraw it. Only the person who entered it can, and needs no reason.',
      }),
      'Whether to approve, reject or withdraw the proposal.',
    ),
    reason: optional(reasonSchema, 'The reason. Required to reject a proposal.'),
    login: optional(
      login,
      'For a role or a mandate: the holder’s login, as they gave it to you in person. This prevents somebody else from signing in in their place.',
    ),
    ...numberField,
    ...buyerResultField,
  }),
);

const description =
  'Approves or rejects proposals of other people, such as an award, a payment, a booking, a baseline, an invoice, a distribution, a role or a signed paper. It also withdraws the sender’s own proposals. Each decision is independent. Decisions that `userErrors` does not name were carried out.';

const input = Type.Object({
  decisions: described(nonEmptyListSchema(decision, 200), 'The decisions, one for each proposal, 200 at most.'),
});

type Decision = Static<typeof decision>;

/** Loads the proposals to decide on, and whether the sender may confirm people's contacts. */
async function loadDecisionData(ask: Ask, decisions: readonly Decision[]) {
  const ids = decisions.map(({ proposalId }) => proposalId);
  const proposals = await ask(proposalsById, ids);
  return { proposals, confirmsContacts: await ask(seesContacts, {}) };
}

type DecisionData = Awaited<ReturnType<typeof loadDecisionData>>;

const withdrawnReason = 'Withdrawn by the person who entered it.';

/**
 * Returns the reason to record with the verdict. An approval records none. A withdrawal without a reason gets a
 * standard one if its command requires a reason.
 */
function chooseReason(verdict: Decision['verdict'], commandType: string, reason: string | undefined) {
  if (verdict === 'FOR') return undefined;
  if (verdict === 'WITHDRAW' && requiresReason(commandType)) return reason ?? withdrawnReason;
  return reason;
}

/** The type of the command that carries out the verdict. */
async function findCommand({ ask }: MutationContext, proposal: ProposalDocument, verdict: Decision['verdict']) {
  if (verdict === 'FOR') return proposal.approve;
  if (verdict === 'AGAINST') return proposal.reject;
  const withdrawal = await ask(withdrawalOf, proposal);
  if (withdrawal) return withdrawal;
  throw new MalformedCommand([refusal('NOT_PERMITTED', { who: 'the person who entered it' })]);
}

/**
 * Decides on one proposal. It sends the command that approves or rejects this kind of proposal, and the rules of that
 * command apply.
 */
async function decideOnOne(
  context: MutationContext,
  { proposalId, verdict, reason, login, number, buyerResult }: Decision,
  { proposals, confirmsContacts }: DecisionData,
  requests: JoinRequests,
): Promise<Outcome> {
  const proposal = proposals.find(({ id }) => id === proposalId);
  if (!proposal) throw unknownId('proposal', 'proposalId');
  const type = await findCommand(context, proposal, verdict);
  const recordedReason = chooseReason(verdict, type, reason);
  const reasonField = recordedReason === undefined ? undefined : { reason: recordedReason };
  const input = fieldsAcceptedBy(type, {
    ...proposal.data,
    identity: hashLogin(context, login),
    ...reasonField,
    ...ifSet({ buyerResult }),
  });
  if (type === ConfirmRequestedMandate.type) return approveRequest(context, requests, input, number);
  // Whoever confirms a role or a mandate sees the holder's telephone number and e-mail address, and confirms them too.
  const { personId } = proposal;
  const confirmsPerson = personId && (type === ConfirmRole.type || type === ConfirmMandate.type);
  if (confirmsPerson && confirmsContacts) {
    // Whoever confirms their own successor loses the role, and could not confirm the contacts after that. So the
    // contacts are confirmed first. Before that, a dry run (`rehearsed`) checks that the approval will be accepted.
    await context.rehearsed().send({ type }, input);
    await context.send(ConfirmFirstContacts, { personId });
  }
  // `ConfirmJoin` merges a duplicate entry of the register into the original. The duplicate must have no history, and
  // may have got one while the proposal waited. The dry run comes first, so that only an officer learns of a history.
  if (type === ConfirmJoin.type) {
    const { repeated } = await context.rehearsed().send({ type }, input);
    if (!repeated) await requireNoHistory(context, proposal.subjectId);
  }
  if (type === `Approve${CloseAssociation.type}`) await requireClosable(context, { type }, input);
  if (type === `Approve${EraseEntry.type}`) await requireSameDebts(context, { type }, input);
  // `sendUnlessCounted` refuses what would count twice, such as an invoice that a record has already.
  // `withInvitedMembers` adds the present members to the approval of a known price.
  const outcome = await sendUnlessCounted(context, { type }, await withInvitedMembers(type, input, context.ask));
  // A consortium's net assets limit what its meeting can pay out. The approved entry may have changed them, so they are
  // recorded again while a meeting still has something to decide.
  // `book` names the owner of the accounts that the entry belongs to.
  const book = proposal.data['book'] as string | undefined;
  if (!book || !isIdOf(book, 'consortium')) return outcome;
  const isVoteOpen = await context.ask(hasOpenVote, book);
  if (isVoteOpen) await noteNetAssets(context, book);
  return outcome;
}

/** Whether the decision is on a mandate. Requests to join are left out, since they share a file and may share a person. */
const isOnMandate = ({ proposalId, number }: Decision): boolean =>
  proposalId.startsWith('proposal_mandate_') && number === undefined;

export const decide = defineMutation(
  { type: 'Decide', description, input },
  {
    cost: 2_000,
    inject: [JoinRequests],
    async resolve({ idempotencyKey, decisions }: Envelope & Static<typeof input>, { run }, requests): Promise<Answer> {
      // Decisions are carried out in their order, since one may depend on an earlier one. For example, a sign-in code
      // may need its owner's role. Mandates don't depend on each other, and an imported list of members creates
      // thousands. So if all decisions are on mandates, their proposals are loaded once and decided concurrently.
      const areIndependent = decisions.every(isOnMandate);
      const getId = ({ proposalId }: Decision) => proposalId;
      let dataOfAllDecisions: Promise<DecisionData> | undefined;
      const loadDataFor = (item: Decision, ask: Ask) => {
        if (!areIndependent) return loadDecisionData(ask, [item]);
        dataOfAllDecisions ??= loadDecisionData(ask, decisions);
        return dataOfAllDecisions;
      };
      const list = {
        field: 'decisions',
        items: decisions,
        idempotencyKey,
        nameOf: getId,
        // The decisions of one group are carried out one after another.
        groupOf: areIndependent ? getId : () => 'all',
      };
      const { answer } = await carryOutEach(list, (item, itemEnvelope, inputPath) => {
        const handle: MutationHandler = async (context) =>
          decideOnOne(context, item, await loadDataFor(item, context.ask), requests);
        return run(itemEnvelope, { ...item }, handle, { within: inputPath });
      });
      return { ...answer, decidedOn: decisions.map(getId) };
    },
  },
);
