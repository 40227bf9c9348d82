import { uniq } from 'es-toolkit';
import type { PersonId, RecordedEvent, StreamId } from '@jointly/kernel';
import { lookUp } from '../framework/proposals';
import { approvalsIn, decidingCommand, officers, stateAfter } from '../testing';
import { decideOn, withLookups } from '../testing/deciding';
import { allProposals } from './catalogue';
import { stories } from './changes.fixture';

/** Every proposal of the stories, with the log before and after its approval. The stories have all kinds of proposals. */
const cases = Object.values(stories).flatMap((story) => {
  const { world } = story();
  return approvalsIn(world).map(({ opening, effects }) => {
    const proposal = lookUp(allProposals.opened, opening)!;
    return {
      world,
      opening,
      proposal,
      proposer: proposal.proposedById ?? opening.metadata.actor,
      approver: effects[0]!.metadata.actor,
      now: effects[0]!.recordedAt,
      before: world.log.slice(0, world.log.indexOf(effects[0]!)),
      after: world.log.slice(0, world.log.indexOf(effects.at(-1)!) + 1),
    };
  });
});
type Case = (typeof cases)[number];

/** A command on the proposal, and the streams as they are after the log. */
function commandOn({ world, proposal, now }: Case, type: string, actor: PersonId, log: readonly RecordedEvent[]) {
  const { definition, input } = decidingCommand(type, proposal);
  const command = { ...world.command(definition, input, actor), now, occurredAt: now };
  const at = (stream: StreamId) => ({ stream, revision: 0, state: stateAfter(log, stream) });
  return [definition, command, at] as const;
}

/** Asks every rule, since the proposer in a story may lack the role too. */
function refusesProposer(proposalCase: Case, type: string): boolean {
  const [definition, command, at] = commandOn(proposalCase, type, proposalCase.proposer, proposalCase.before);
  return withLookups(definition, command, at, (state, known) =>
    definition.policies.some((policy) => policy(command, state, known)?.code === 'SAME_PERSON'),
  );
}

const commandsOf = (someCases: readonly Case[], step: 'approve' | 'reject'): string[] =>
  uniq(someCases.map(({ proposal }) => proposal[step])).sort();

describe('Every command that approves a proposal', () => {
  it('is refused to the proposer, except for two commands that approve a member’s own request', () => {
    const unchecked = cases.filter((proposalCase) => !refusesProposer(proposalCase, proposalCase.proposal.approve));
    expect(commandsOf(unchecked, 'approve')).toEqual(['ApproveBooking', 'VerifyCampaignSales']);
  });

  it('refuses a second approval by the same person', () => {
    const repeatable = cases.filter(
      (proposalCase) =>
        !decideOn(...commandOn(proposalCase, proposalCase.proposal.approve, proposalCase.approver, proposalCase.after))
          .refusal,
    );
    expect(commandsOf(repeatable, 'approve')).toEqual([]);
  });
});

describe('Every command that rejects a proposal', () => {
  function endsProposal(proposalCase: Case, actor: PersonId): boolean {
    const { events } = decideOn(...commandOn(proposalCase, proposalCase.proposal.reject, actor, proposalCase.before));
    return events.some((event) =>
      [allProposals.rejected, allProposals.lapsed]
        .flatMap((table) => lookUp(table, { ...proposalCase.opening, ...event }))
        .includes(proposalCase.proposal.id),
    );
  }

  it('records an event that ends the proposal', () => {
    const deciders = ({ approver }: Case) => [approver, ...officers.map(([person]) => person)];
    const stillOpen = cases.filter(
      (proposalCase) => !deciders(proposalCase).some((actor) => endsProposal(proposalCase, actor)),
    );
    expect(commandsOf(stillOpen, 'reject')).toEqual([]);
  });

  it('is open to every officer who can approve the proposal', () => {
    const refusalOf = (proposalCase: Case, step: 'approve' | 'reject', actor: PersonId) =>
      decideOn(...commandOn(proposalCase, proposalCase.proposal[step], actor, proposalCase.before)).refusal;
    const oneWay = cases.filter((proposalCase) =>
      officers.some(
        ([person]) => !refusalOf(proposalCase, 'approve', person) && refusalOf(proposalCase, 'reject', person),
      ),
    );
    expect(commandsOf(oneWay, 'reject')).toEqual([]);
  });
});
