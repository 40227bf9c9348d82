import { shown, visitBy } from '../../shown-pages.fixture';

/** The page of a meeting, for somebody who can call meetings. */
const pageOf = (found: object, more: object = {}): Promise<string> => {
  const consortium = {
    ...{ id: 'consortium_1', title: 'REOP plc', capTable: [], officers: [], rules: [], law: [] },
    ...{ viewerActions: [{ command: 'callMeeting', refusal: null }], ...more },
  };
  const times = { startsAt: '2026-02-20T11:00:00Z', endsAt: '2026-02-20T13:00:00Z' };
  const node = { __typename: 'Meeting', id: 'meeting_1', title: 'First', proxies: [], ...times, consortium, ...found };
  return shown(
    visitBy(['COORDINATOR'], () => ({ node, proposals: [] })),
    'meetings',
    'meeting_1',
  );
};

const item = (outcome: string, motion: object) => {
  const rule = { clause: 'art. 7', value: '1/2', votes: 2 };
  const result = {
    outcome,
    electorate: 4,
    present: 4,
    votesFor: 3,
    votesAgainst: 1,
    abstained: 0,
    quorum: rule,
    majority: rule,
  };
  return { id: `item_${outcome}`, motion, ballots: [], standing: null, result };
};

it('A meeting without a quorum offers "Call a second meeting" until a second meeting is called', async () => {
  const items = [item('NO_QUORUM', { subject: 'DISSOLVE' })];
  expect(await pageOf({ items, isCalledAgain: false })).toContain('Call a second meeting');
  expect(await pageOf({ items, isCalledAgain: true })).not.toContain('Call a second meeting');
});

it('A meeting that left a seat on the board free says so, and links to calling the next meeting', async () => {
  const items = ['PASSED', 'OUTVOTED'].map((outcome) =>
    item(outcome, { subject: 'ELECT', office: 'BOARD', person: { name: 'Sara' } }),
  );
  const rules = [{ rule: 'BOARD_SEATS', value: '1' }];
  const hint = 'One seat on the board is free.';
  const page = await pageOf({ items }, { rules, officers: [{ office: 'CHAIR' }] });
  expect(page).toContain(hint);
  expect(page).toContain('href="consortia/consortium_1/call"');
  expect(await pageOf({ items }, { rules, officers: [{ office: 'BOARD' }] })).not.toContain(hint);
});
