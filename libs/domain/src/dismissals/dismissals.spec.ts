import { coordinator, delegateOf, memberId, Story } from '../testing';
import { SetReminder } from '.';

const ana = memberId(1);

function setUp() {
  const { world } = new Story({});
  return (isDismissed: boolean, actor = delegateOf(ana)) => {
    const { events, refusal } = world.ask(SetReminder, { enterpriseId: ana, subjectId: 'sale_1', isDismissed }, actor);
    return refusal?.code ?? events.map(({ type }) => type);
  };
}

describe('A reminder', () => {
  it('is dismissed and restored, and saying either twice records nothing', () => {
    const set = setUp();
    expect([true, true, false, false].map((isDismissed) => set(isDismissed))).toEqual([
      ['ReminderDismissed'],
      [],
      ['ReminderRestored'],
      [],
    ]);
  });

  it.each([coordinator, delegateOf(memberId(2))])('of another firm can’t be dismissed by %s', (actor) => {
    expect(setUp()(true, actor)).toBe('NOT_PERMITTED');
  });
});
