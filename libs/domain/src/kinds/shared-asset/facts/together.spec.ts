import type { EnterpriseId } from '@jointly/kernel';
import { AssetStory, coordinator, delegateOf, etb, idIn, kg, memberId, monday } from '../../../testing';
import * as commands from '../commands';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

describe('the analytics facts of a joint run', () => {
  const scheduled = (joined: readonly (readonly [EnterpriseId, number])[], more = {}) => {
    const story = new AssetStory();
    const slot = { start: monday('14:00'), end: monday('18:00'), joiningEndsAt: monday('12:00') };
    const terms = { capacity: kg(500), sharing: 'PROPORTIONAL', estimatedCost: etb(900), ...more } as const;
    const runId = idIn(story.does(commands.ScheduleRun, { title: 'Test pressing', ...slot, ...terms }), 'runId');
    for (const [enterpriseId, quantity] of joined)
      story.does(commands.JoinRun, { runId, enterpriseId, quantity: kg(quantity) }, delegateOf(enterpriseId));
    return { story, runId, action: { kind: 'sharedAsset', id: story.id, part: runId } };
  };

  it('record each member’s quantity as a commitment, and its withdrawal when the member leaves', () => {
    const { story, runId, action } = scheduled([
      [first, 100],
      [first, 150],
      [second, 50],
    ]);
    story.does(commands.LeaveRun, { runId, enterpriseId: second }, delegateOf(second));
    const [once, again, other, left] = story.facts('committed');
    expect(again).toMatchObject({ quantity: kg(150), value: null, supersedes: once!.id, action });
    expect(left).toMatchObject({ enterprise: second, binding: false, supersedes: other!.id });
  });

  it('record that commitments are withdrawn if the run is cancelled', () => {
    const joined = [
      [first, 100],
      [second, 50],
    ] as const;
    const { story } = scheduled(joined, { minimum: kg(151) });
    expect(story.at(monday('12:00')).types()).toContain('RunCancelled');
    expect(story.facts('committed').slice(2)).toMatchObject([{ binding: false }, { binding: false }]);
  });

  it('record an obligation as kept for each member who was present, and as broken for each absent one', () => {
    const { story, runId, action } = scheduled([
      [first, 100],
      [second, 50],
      [third, 50],
    ]);
    const completion = { runId, cost: etb(800), absent: [third] };
    story.at(monday('20:00')).does(commands.CompleteRun, completion, coordinator, monday('18:00'));
    expect(story.facts('tie')).toMatchObject([{ parties: [first, second], action }]);
    const due = { of: 'CONTRIBUTION', dueAt: monday('18:00') };
    expect(story.facts('obligationDue')).toMatchObject([
      { ...due, enterprise: first, value: etb(400) },
      { ...due, enterprise: second, value: etb(200) },
      { ...due, enterprise: third, value: etb(200) },
    ]);
    expect(story.facts('obligationDischarged').map(({ enterprise, outcome }) => [enterprise, outcome])).toEqual([
      [first, '1'],
      [second, '1'],
      [third, '0'],
    ]);
  });
});
