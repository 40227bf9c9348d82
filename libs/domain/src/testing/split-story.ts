import { daysBefore, parseStreamId, type PersonId } from '@jointly/kernel';
import { ConfirmRecordedAction, SplitExpense, type SplitInput } from '../kinds/recorded-action';
import { RecordStory } from './record-story';
import { delegateOf, etb, memberId } from './cast';

/** The first member paid 120 for boxes, and splits that with the second and the third. */
export class SplitStory extends RecordStory {
  constructor(rules = {}) {
    super({ members: 4, rules: { membersMayStart: true, costLimit: etb(1_000), ...rules } });
  }

  readonly boxes: SplitInput = {
    enterpriseId: memberId(1),
    clusterId: this.flour.clusterId,
    title: 'Boxes',
    happenedAt: daysBefore(this.world.now, 1),
    paid: etb(120),
    rows: [1, 2, 3].map((member) => ({ enterpriseId: memberId(member) })),
  };

  splits(changes: Partial<SplitInput> = {}, actor: PersonId = delegateOf(changes.enterpriseId ?? memberId(1))) {
    const answer = this.world.ask(SplitExpense, { ...this.boxes, ...changes }, actor);
    if (answer.events[0]) this.id = parseStreamId(answer.events[0].stream).id;
    return answer;
  }

  confirms(member: number) {
    return this.does(ConfirmRecordedAction, { enterpriseId: memberId(member) }, delegateOf(memberId(member)));
  }
}
