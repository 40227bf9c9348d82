// What a command's description says about a second person is what the command does.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AnyCommandDefinition, RecordedEvent } from '@jointly/kernel';
import { lookUp } from '../framework/proposals';
import { enterpriseStream } from '../framework/streams';
import {
  CampaignStory,
  enterpriseRegistered,
  happened,
  january,
  memberId,
  morning,
  paper,
  stateAfter,
  testAssociation,
  treasurer,
} from '../testing';
import { allCommands, allProposals } from './catalogue';
import { stories } from './changes.fixture';

const golden = 'test/storage/golden-events';
const fair = { place: 'Quito', heldAt: january(25, '00:00'), closesAt: january(20, '00:00'), minimumMembers: 2 };
const events = [
  ...new CampaignStory(undefined, fair).world.log,
  ...Object.values(stories).flatMap((story) => story().world.log),
  ...readdirSync(golden)
    .filter((name) => /\.v\d+\.json$/.test(name))
    .map((name) => JSON.parse(readFileSync(join(golden, name), 'utf8')) as RecordedEvent),
];

const commandsGiving = (isMeant: (event: RecordedEvent) => unknown) =>
  new Set(events.filter(isMeant).map(({ metadata }) => metadata.command));
const proposing = commandsGiving((event) => lookUp(allProposals.opened, event));
const inPairs = commandsGiving(({ type }) => allProposals.byTwoPeople.some((pair) => pair.includes(type)));

/** Whether a member's command that comes from a signed paper is only recorded, for another person to confirm. */
function paperWaits(definition: AnyCommandDefinition): boolean {
  const enterpriseId = memberId(1);
  const stream = enterpriseStream(testAssociation, enterpriseId);
  const enterprise = { state: stateAfter([happened(stream, 0, enterpriseRegistered(enterpriseId))], stream) };
  const { commandId: id } = events.find(({ metadata }) => metadata.commandId)!.metadata;
  const command = {
    id,
    type: definition.type,
    actor: treasurer,
    now: morning,
    data: { enterpriseId, evidence: paper },
  };
  try {
    const decision = definition.decide(command as never, { demandClosed: true, words: [] }, { enterprise });
    return decision.events.some(({ type }) => type === 'WordRecorded');
  } catch {
    // It went on to decide, and needs a real state for that.
    return false;
  }
}

const proposes = ({ type, steps }: AnyCommandDefinition): boolean => steps !== undefined || proposing.has(type);
const saying = (words: RegExp) => allCommands.filter(({ isStep, description }) => !isStep && words.test(description));
const typesOf = (commands: readonly AnyCommandDefinition[]) => commands.map(({ type }) => type).sort();
const onePerson = /One person is enough/;

/** Commands that need two people in another way, which the specs beside them show. */
const otherwiseByTwo = {
  'It refuses whoever took the step before': [
    'AbsorbExcessCost',
    'AcceptRoundFigures',
    'BillRound',
    'ConfirmFirstContacts',
    'ConfirmRoundHandOuts',
    'OpenBids',
  ],
  'The step after it refuses its sender': ['RecordRoundExtra', 'RecordRoundHandOut', 'RecordSaleCost'],
  'It opens a proposal that no story here has': [
    'ChangeBooking',
    'ChangeOwnContacts',
    'CorrectRunCost',
    'PledgeByPhone',
    'PromiseToSellByPhone',
    'RequestBookingByPhone',
    'WithdrawFromPurchaseByPhone',
    'WithdrawPledgeByPhone',
  ],
};

it('A command whose description says that it takes two people needs a second person’s step', () => {
  const alone = saying(/It takes two people|once another person/i).filter(
    (definition) =>
      !onePerson.test(definition.description) &&
      !proposes(definition) &&
      !inPairs.has(definition.type) &&
      !paperWaits(definition),
  );
  expect(typesOf(alone)).toEqual(Object.values(otherwiseByTwo).flat().sort());
});

it('A command described as needing one person awaits no approval, except three whose figures are checked later', () => {
  expect(typesOf(saying(onePerson).filter(proposes))).toEqual(['NoteGatePrices', 'RecordOffer', 'ReportCampaignSales']);
});
