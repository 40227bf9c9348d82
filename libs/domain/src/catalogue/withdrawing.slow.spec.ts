// Every kind of proposal can be withdrawn by its proposer, and entered again.
import { uniq } from 'es-toolkit';
import {
  systemActor,
  type AnyCommandDefinition,
  type JsonObject,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import { lookUp, proposalKindSchema, type Proposal } from '../framework/proposals';
import { associationStream } from '../framework/streams';
import { coordinator, decidingCommand, officers, testAssociation, treasurer, World } from '../testing';
import { allProposals } from './catalogue';
import { stories } from './changes.fixture';

/** A world in which the events of another one have happened. */
class Replay extends World {
  constructor(events: readonly RecordedEvent[]) {
    super(events.at(-1)?.recordedAt);
    for (const event of events) this.keep(event);
  }

  /** Sends a command with a key that no earlier one had. */
  send(definition: AnyCommandDefinition, input: JsonObject, actor: PersonId) {
    return this.decide(definition, this.command(definition, input, actor, { key: `again ${this.log.length}` }));
  }
}

function play(story: (typeof stories)[string]) {
  const decided = jest.spyOn(World.prototype, 'decide');
  const { log } = story().world;
  const commands = [...decided.mock.calls];
  decided.mockRestore();
  return { log, commands };
}

/** Each proposal of the stories, with the command that entered it and the log until the next person acted. */
const cases = Object.values(stories)
  .map(play)
  .flatMap(({ log, commands }) =>
    log.flatMap((opening, place) => {
      const proposal = lookUp(allProposals.opened, opening);
      const { commandId, actor } = opening.metadata;
      const entry = commands.find(([, command]) => command.id === commandId);
      if (!proposal || !entry) return [];
      const later = log.slice(place);
      const next = later.find(({ metadata }) => metadata.commandId !== commandId && metadata.actor !== systemActor);
      const until = log.slice(0, next && log.indexOf(next));
      return [{ proposal, opening, entry, until, proposer: proposal.proposedById ?? actor }];
    }),
  );
type Case = (typeof cases)[number];

function sendStep(world: Replay, type: string, proposal: Proposal, actor: PersonId) {
  const { definition, input } = decidingCommand(type, proposal);
  return world.send(definition, input, actor);
}

const withdraw = (world: Replay, { proposal }: Case, actor: PersonId) =>
  sendStep(world, proposal.withdraw ?? proposal.reject, proposal, actor);

function afterWithdrawal(example: Case) {
  const world = new Replay(example.until);
  return { world, ...withdraw(world, example, example.proposer) };
}

/** The server gives a split the next free number, once the first one is taken back. */
const withNextNumber = ({ entry: [definition, command], ...example }: Case): Case => {
  const number = definition.type === 'SplitExpense' && { splitNumber: 1 };
  return { ...example, entry: [definition, { ...command, data: { ...command.data, ...number } }] };
};

const enterAgain = (world: Replay, { entry: [definition, { data, actor }] }: Case) =>
  world.send(definition, data, actor);

const endedBy = (events: readonly RecordedEvent[]) =>
  events.flatMap((event) => [allProposals.rejected, allProposals.lapsed].flatMap((table) => lookUp(table, event)));

const openedBy = (events: readonly RecordedEvent[]) =>
  events.flatMap((event) => lookUp(allProposals.opened, event) ?? []);

/** The types of the opening events of the cases in which this is so. */
const where = (isSo: (example: Case) => unknown) => uniq(cases.filter(isSo).map(({ opening }) => opening.type)).sort();

describe('Every kind of proposal', () => {
  it('occurs in at least one of the test stories, so that its withdrawal is tested', () => {
    const kinds = new Set<string>(cases.map(({ proposal }) => proposal.kind));
    const declared = JSON.stringify(proposalKindSchema).match(/(?<=")[A-Z_]{4,}(?=")/g) ?? [];
    expect(declared.length).toBeGreaterThan(30);
    // Credits are entered and decided by the commands of charges.
    expect(uniq(declared.filter((kind) => !kinds.has(kind)))).toEqual(['CREDITS']);
  });

  it('can be withdrawn by its proposer, and then waits no longer', () => {
    const stuck = cases.flatMap((example) => {
      const { refusal, events } = afterWithdrawal(example);
      return endedBy(events).includes(example.proposal.id) ? [] : `${example.opening.type}: ${refusal?.code}`;
    });
    expect(stuck).toEqual([]);
  });

  it('can’t be withdrawn by an outsider', () => {
    const stranger = 'person_stranger' as PersonId;
    expect(where((example) => !withdraw(new Replay(example.until), example, stranger).refusal)).toEqual([]);
  });

  it('can be neither approved nor withdrawn once it is withdrawn', () => {
    const isAlive = (example: Case) => {
      const { world } = afterWithdrawal(example);
      const { proposal, proposer } = example;
      const approves = ([person]: (typeof officers)[number]) =>
        !sendStep(world, proposal.approve, proposal, person).refusal;
      return officers.some(approves) || !withdraw(world, example, proposer).refusal;
    };
    expect(where(isAlive)).toEqual([]);
  });

  it('counts against nobody once it is withdrawn, and has no effect', () => {
    const withFacts = (example: Case) => {
      const { world, events } = afterWithdrawal(example);
      return world.facts(events).length > 0;
    };
    // These gave an estimate while they waited, which their withdrawal takes back.
    expect(where(withFacts)).toEqual(['CampaignSalesReported', 'SaleContractProposed']);
  });

  it('can be entered again after it was withdrawn, with three listed exceptions', () => {
    const isFinal = (example: Case) =>
      openedBy(enterAgain(afterWithdrawal(example).world, withNextNumber(example)).events).length === 0;
    // The first two follow from what somebody else entered. The cost of a completed run is entered as a correction.
    expect(where(isFinal)).toEqual(['BookingPromoted', 'InvoiceQuestioned', 'RunCostStated']);
  });

  it('can’t be pending twice for the same thing, except for entries that add up, such as costs', () => {
    const waitsBeside = (example: Case) => {
      const { events } = enterAgain(new Replay(example.until), example);
      const { id } = example.proposal;
      const opened = openedBy(events).map((next) => next.id);
      return opened.length > 0 && ![...opened, ...endedBy(events)].includes(id);
    };
    // The only such record from a signed paper in the stories is a delivery to a sale.
    const addingUp = [
      'AssetCostRecorded',
      'CampaignCostRecorded',
      'ItemEntered',
      'ProgramKeyProposed',
      'SignInSheetPrepared',
      'WordRecorded',
    ];
    expect(where(waitsBeside)).toEqual(addingUp);
  });
});

describe('A proposal whose proposer has lost all roles', () => {
  function afterLeaving({ until, proposer }: Case) {
    const world = new Replay(until);
    const stream = associationStream(testAssociation);
    const { grants } = world.state<{ grants: { personId: PersonId; role: string }[] }>(stream);
    const revoked = grants.filter(({ personId }) => personId === proposer);
    world.tell(stream, ...revoked.map(({ personId, role }) => ({ type: 'RoleRevoked', data: { personId, role } })));
    return world;
  }
  const isByOfficer = ({ proposer }: Case) => proposer === coordinator || proposer === treasurer;

  it('can be rejected by somebody else', () => {
    const isStuck = (example: Case) => {
      const world = afterLeaving(example);
      const others = officers.filter(([person]) => person !== example.proposer);
      return others.every(([person]) => sendStep(world, example.proposal.reject, example.proposal, person).refusal);
    };
    expect(where((example) => isByOfficer(example) && isStuck(example))).toEqual([]);
  });

  it('can’t be withdrawn by that person any more', () => {
    const isWithdrawn = (example: Case) => !withdraw(afterLeaving(example), example, example.proposer).refusal;
    expect(where((example) => isByOfficer(example) && isWithdrawn(example))).toEqual([]);
  });
});
