import { Type, type Static } from '@sinclair/typebox';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import {
  ConfirmFirstContacts,
  ConfirmJoin,
  ConfirmMandate,
  ConfirmRole,
  idSchema,
  nonEmptyListSchema,
  refusal,
  reasonSchema,
} from '@jointly/domain';
import { described, enumSchema, named, optional } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { defineMutation } from '../../core/commands/define-mutation';
import { hasOpenVote, noteNetAssets } from '../consortium/books.fields';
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
  }),
);

const description =
  'Approves or rejects proposals of other people, such as an award, a payment, a booking, a baseline, an invoice, a distribution, a role or a signed paper. It also withdraws the sender’s own proposals. Each decision is independent. Decisions that `userErrors` does not name were carried out.';

const input = Type.Object({
  decisions: described(nonEmptyListSchema(decision, 50), 'The decisions, one for each proposal, 50 at most.'),
});

type Decision = Static<typeof decision>;

/** What decisions need of the read models. */
async function loadKnown(ask: Ask, decisions: readonly Decision[]) {
  const ids = decisions.map(({ proposalId }) => proposalId);
  const proposals = await ask(proposalsById, ids);
  return { proposals, confirmsContacts: await ask(seesContacts, {}) };
}

type Known = Awaited<ReturnType<typeof loadKnown>>;

const withdrawnReason = 'Withdrawn by the person who entered it.';

/** An approval records no reason. A withdrawal without one gets a standard reason if its command requires one. */
function chooseReason(verdict: Decision['verdict'], commandType: string, reason: string | undefined) {
  if (verdict === 'FOR') return undefined;
  return verdict === 'WITHDRAW' && requiresReason(commandType) ? (reason ?? withdrawnReason) : reason;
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
  work: MutationContext,
  { proposalId, verdict, reason, login }: Decision,
  { proposals, confirmsContacts }: Known,
): Promise<Outcome> {
  const proposal = proposals.find(({ id }) => id === proposalId);
  if (!proposal) throw unknownId('proposal', 'proposalId');
  const type = await findCommand(work, proposal, verdict);
  const recordedReason = chooseReason(verdict, type, reason);
  const reasonField = recordedReason === undefined ? undefined : { reason: recordedReason };
  const input = fieldsAcceptedBy(type, { ...proposal.data, identity: hashLogin(work, login), ...reasonField });
  // Whoever confirms a role or a mandate sees the holder's telephone number and e-mail address, and confirms them too.
  const { personId } = proposal;
  const confirmsPerson = personId && (type === ConfirmRole.type || type === ConfirmMandate.type);
  if (confirmsPerson && confirmsContacts) {
    // Whoever confirms their own successor loses the role, and could not confirm the contacts after that. So the
    // confirmation is only tried at first, and recorded last.
    await work.rehearsed().send({ type }, input);
    await work.send(ConfirmFirstContacts, { personId });
  }
  // The duplicate may have got a history while the proposal waited.
  if (type === ConfirmJoin.type) {
    const { repeated } = await work.rehearsed().send({ type }, input);
    if (!repeated) await requireNoHistory(work, proposal.subjectId);
  }
  const outcome = await work.send({ type }, input);
  // An entry that is approved after the last vote still limits a payout.
  const book = proposal.data['book'] as string | undefined;
  if (book?.startsWith('consortium_') && (await work.ask(hasOpenVote, book))) await noteNetAssets(work, book);
  return outcome;
}

/**
 * Decisions are carried out in their order, since one may depend on an earlier one: a sign-in code on the role of its
 * owner, or a payment on the bills that the last one left open. Mandates do not, and a list of members leaves thousands.
 * So if a request has nothing else, they are looked up once and decided at the same time.
 */
const isOnMandate = ({ proposalId }: Decision): boolean => proposalId.startsWith('proposal_mandate_');

export const decide = defineMutation(
  { type: 'Decide', description, input },
  {
    cost: 2_000,
    async resolve({ idempotencyKey, decisions }: Envelope & Static<typeof input>, { run }): Promise<Answer> {
      const areIndependent = decisions.every(isOnMandate);
      const getId = ({ proposalId }: Decision) => proposalId;
      let knownOfAll: Promise<Known> | undefined;
      const knownFor = (item: Decision, ask: Ask) => {
        if (!areIndependent) return loadKnown(ask, [item]);
        knownOfAll ??= loadKnown(ask, decisions);
        return knownOfAll;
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
        const handle: MutationHandler = async (work) => decideOnOne(work, item, await knownFor(item, work.ask));
        return run(itemEnvelope, { ...item }, handle, { within: inputPath });
      });
      return { ...answer, decidedOn: decisions.map(getId) };
    },
  },
);
