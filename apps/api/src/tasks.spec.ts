import { allProposals, DeclineBooking, enterpriseStream } from '@jointly/domain';
import {
  AssetStory,
  CampaignStory,
  ConsortiumStory,
  coordinator,
  custodian,
  delegateAppointed,
  delegateOf,
  Disputes,
  hawi,
  idIn,
  MarkStory,
  memberId,
  monday,
  Story,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import type { PersonId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { findPaymentsToEnter } from './features/accounts/to-enter';
import { campaignKind } from './features/campaign/kind';
// The module registers its kind.
import './features/campaign/campaign.module';
import { consortiumKind } from './features/consortium/kind';
import { findDisputesToAnswer } from './features/dispute/tasks';
import { collectTasks } from './features/joint-actions/to-do.queries';
import { proposalsByCommands } from './features/proposals/proposal.fields';
import { findMarkTasks } from './features/quality-mark/tasks';
import { Viewer } from './core/rights/viewer';
import { assetKind } from './features/shared-asset/kind';

const own = memberId(1);

/** The person as a viewer of the story, and the story with these read models. */
async function viewing({ world }: Story, person: PersonId, files: object) {
  const load = (stream: never) => Promise.resolve({ stream, state: world.state(stream), revision: 0 });
  const models = {
    consortia: { naming: () => Promise.resolve([]) },
    ...files,
    association: testAssociation,
    load,
    clock: { now: () => world.now },
  } as unknown as ReadModels;
  return { viewer: await Viewer.of(person, models), models };
}

it('Approving a booking that came off the waitlist is a task of the custodian, not of the member', async () => {
  const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
  const from = monday('12:00');
  const until = monday('13:00');
  const declined = story.book(1, from, until);
  const other = memberId(2);
  const bookingId = story.book(2, from, until, { orWait: true });
  const { events } = story.does(DeclineBooking, { ...story.naming(declined), reason: 'Not then.' }, custodian);
  const held = { id: bookingId, assetId: story.id, expiresAt: events.at(-1)!.data['expiresAt'] };
  const listed = (...entries: object[]) => Promise.resolve({ entries });
  const proposal = allProposals.opened['BookingPromoted'] as (data: object) => object;
  const files = {
    sharedAssets: { assets: () => listed() },
    bookings: { bookings: () => listed(held), heldFor: () => Promise.resolve([held]) },
    proposals: { madeBy: () => Promise.resolve([{ ...proposal(events.at(-1)!.data), status: 'OPEN' }]) },
  };
  const { viewer, models } = await viewing(story, delegateOf(other), files);
  expect(await collectTasks(assetKind.tasks, { viewer, own: [other], models })).toEqual([]);
  // Whoever frees the time does not learn who gets it, unless they keep the asset.
  const seenBy = async (person: PersonId) =>
    (await proposalsByCommands.answer((await viewing(story, person, files)).viewer, [], models)).length;
  expect([await seenBy(delegateOf(own)), await seenBy(delegateOf(other)), await seenBy(custodian)]).toEqual([0, 1, 1]);
});

describe('The tasks of a delegate', () => {
  it('include a vote only if the mandate includes votes', async () => {
    const story = new ConsortiumStory();
    story.world.tell(
      enterpriseStream(testAssociation, own),
      delegateAppointed(hawi, { enterpriseId: own, scopes: ['BOOK'] }),
    );
    const [itemId] = story.begins(story.calls([{ subject: 'DISSOLVE' }]));
    const items = [{ id: itemId, result: null, ballots: [{ enterpriseId: own, choice: null }] }];
    const meeting = { id: 'meeting_1', consortiumId: story.id, endsAt: story.world.now, minutes: null, items };
    const consortia = {
      meetingsEndingAfter: () => Promise.resolve([meeting]),
      newest: () => Promise.resolve({ entries: [] }),
    };
    const tasks = async (person: PersonId) => {
      const { viewer, models } = await viewing(story, person, { consortia });
      return (await collectTasks(consortiumKind.tasks, { viewer, own: [own], models })).map(({ command }) => command);
    };
    expect([await tasks(delegateOf(own)), await tasks(hawi)]).toEqual([['castBallot'], []]);
  });

  it('include answering an audit finding on a quality mark, until the finding is rejected', async () => {
    const story = new MarkStory().licenses(1);
    const audit = story.audits(1, 'LICENCE', false);
    const { decidableAt } = audit.events[0]!.data;
    const holder = { markId: story.id, enterpriseId: own, audits: [{ passed: false, decidableAt }], application: null };
    const listed = (...entries: object[]) => Promise.resolve({ entries });
    const qualityMarks = { marks: () => listed({ id: story.id }), holdersAmong: () => Promise.resolve([holder]) };
    const tasks = async () => {
      const { viewer, models } = await viewing(story, delegateOf(own), { qualityMarks });
      return (await collectTasks([findMarkTasks], { viewer, own: [own], models })).map(({ command }) => command);
    };
    expect(await tasks()).toEqual(['answerMarkNotice']);
    story.turnsDown(audit);
    expect(await tasks()).toEqual([]);
  });
});

it('The association still has to answer a dispute after the member has made two statements', async () => {
  const story = new Story();
  const disputes = new Disputes(story);
  const action = { kind: 'sharedAsset', id: 'asset_1' } as const;
  const id = idIn(disputes.opens({ enterpriseId: own, lineId: 'booking_1', action }), 'disputeId');
  const openedAt = story.world.now;
  const waiting = async (...people: PersonId[]) => {
    const statements = people.map((saidById) => ({ saidById, saidAt: openedAt }));
    const dispute = { id, side: 'MEMBER', enterpriseId: own, openedAt, statements };
    const files = { disputes: { disputes: () => Promise.resolve([dispute]) } };
    const { viewer, models } = await viewing(story, coordinator, files);
    return (await findDisputesToAnswer({ viewer, own: [], models })).length;
  };
  const delegate = delegateOf(own);
  expect([await waiting(delegate, delegate), await waiting(delegate, treasurer)]).toEqual([1, 0]);
});

it('The treasurer’s task list includes an old open campaign even if 60 closed campaigns are newer', async () => {
  const story = new CampaignStory().budgets(100);
  const budget = { lines: [{ name: 'Stand' }] };
  const old = { id: story.id, phase: 'UNDERWAY', budget, costs: [{ line: 'Stand', status: 'VOIDED' }], open: [] };
  const all = [...Array<object>(60).fill({ id: 'campaign_1', phase: 'CLOSED' }), old];
  const { viewer, models } = await viewing(story, treasurer, {
    campaigns: { campaigns: ({ first }: { first: number }) => Promise.resolve({ entries: all.slice(0, first) }) },
    fundings: { ofAction: () => Promise.resolve([{ outcome: 'REACHED' }]) },
  });
  expect(await collectTasks(campaignKind.tasks, { viewer, own: [], models })).toMatchObject([
    { command: 'recordCampaignCost' },
  ]);
});

it('The task to record a joint action’s due payments is listed even behind 1,000 bills that are not due', async () => {
  const story = new Story();
  const item = (actionId: string, inFavourOf: string) => ({
    id: actionId,
    actionId,
    inFavourOf,
    kind: 'CHARGE',
    dueAt: story.world.now,
  });
  // The two that are due come after a thousand bills that are not.
  const notDue = Array.from({ length: 1_000 }, () => ({ ...item('round_1', 'ASSOCIATION'), dueAt: '2099-01-01' }));
  const all = [...notDue, item('sale_PARTY', 'PARTY'), item('sale_ASSOCIATION', 'ASSOCIATION')];
  const items = ({ first }: { first: number }, { open }: { open?: boolean }) =>
    Promise.resolve({ entries: open ? all.slice(0, first) : [] });
  const { viewer, models } = await viewing(story, treasurer, {
    accounts: { items },
    consortia: { consortia: () => Promise.resolve({ entries: [] }) },
  });
  expect(await findPaymentsToEnter({ viewer, own: [], models })).toMatchObject([
    { subjectId: 'sale_ASSOCIATION', isPayout: false },
    { subjectId: 'sale_PARTY', isPayout: true },
  ]);
});
