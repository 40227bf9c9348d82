import { NameCustodians, ReportDowntime } from '@jointly/domain';
import { AssetStory, delegateOf, memberId, monday } from '@jointly/domain/testing';
import { History } from '../../history';
import { areDue } from './deadlines';

const own = delegateOf(memberId(1));

/** Whether the log may have a displacement in the place where the booking is a no-show today. */
function acceptsDisplacement(isDown: boolean): boolean {
  const story = new AssetStory().knows(own);
  story.does(NameCustodians, { custodians: [own] });
  story.book(1, monday('10:00'), monday('12:00'));
  story.at(monday('09:00'));
  if (isDown) story.does(ReportDowntime, { expectedEndAt: monday('09:30'), cause: 'BREAKDOWN' }, own);
  const events = story.at(monday('15:00')).events.filter(({ stream }) => stream === story.stream);
  const place = events.findIndex(({ type }) => type === 'BookingMissed');
  const history = new History();
  for (const event of events.slice(0, place)) history.add(event);
  return areDue({
    sequence: place,
    events: [{ ...events[place]!, type: 'BookingDisplaced' }],
    state: history.at(story.stream).state,
  });
}

it('The audit accepts that an earlier release displaced a no-show booking only if the asset was out of service', () => {
  expect([acceptsDisplacement(true), acceptsDisplacement(false)]).toEqual([true, false]);
});
