import { daysBefore, ifSet, parseStreamId, type PersonId, type StreamId } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import { associationStream, enterpriseStream, recordedActionStream } from '../framework/streams';
import { RecordJointAction, type RecordedAction, type RecordInput } from '../kinds/recorded-action';
import { etb, memberId, officers, price, supplierId, treasurer } from './cast';
import { delegateAppointed, oilCluster, paper } from './parties';
import { Story } from './story';
import { coordinator, testAssociation, type Answer } from './world';

/** A field that is undefined is left out of the input. */
type Changes = { readonly [Field in keyof RecordInput]?: RecordInput[Field] | undefined };

/** Three members bought 600 kg of flour last month, for 480 and 30 of freight. Alone, it would have cost them 660. */
export class RecordStory extends Story<'recordId'> {
  override approvesChanges = false;
  /** The record that was entered last. */
  id = '';

  readonly flour: RecordInput = {
    clusterId: oilCluster,
    kind: 'PURCHASE',
    title: 'Flour',
    happenedAt: daysBefore(this.world.now, 26),
    supplierId,
    unit: 'kg',
    amount: etb(480),
    costs: etb(30),
    priceAlone: price('1.1'),
    comparedAt: daysBefore(this.world.now, 38),
    settlement: 'OUTSIDE',
    rows: ['300', '200', '100'].map((quantity, index) => ({ enterpriseId: memberId(index + 1), quantity })),
    evidence: paper,
    comparisonEvidence: { uri: 'file:receipt.jpg', sha256: 'c'.repeat(64) },
  };

  override get named() {
    return { recordId: this.id };
  }

  override get stream(): StreamId {
    return recordedActionStream(testAssociation, this.id);
  }

  get record(): RecordedAction {
    return this.world.state(this.stream);
  }

  /** Makes an officer a delegate of the member with this number. */
  owns(officer: PersonId, member: number): this {
    const mandate = { enterpriseId: memberId(member), mandateId: `mandate_${officer}` };
    this.world.tell(enterpriseStream(testAssociation, memberId(member)), delegateAppointed(officer, mandate));
    return this;
  }

  /** Takes the roles of these people away. */
  dismisses(...people: PersonId[]): this {
    for (const [personId, role] of officers.filter(([person]) => people.includes(person)))
      this.world.tell(associationStream(testAssociation), { type: 'RoleRevoked', data: { personId, role } });
    return this;
  }

  /** Sends the purchase of flour for approval, with these changes. */
  enters(changes: Changes = {}, actor = coordinator): Answer {
    const input = JSON.parse(JSON.stringify({ ...this.flour, ...changes })) as RecordInput;
    const answer = this.world.ask(RecordJointAction, input, actor);
    if (answer.events[0]) this.id = parseStreamId(answer.events[0].stream).id;
    return answer;
  }

  /** Approves what waits. A delegate who stands in names its `memberId`. */
  approves(actor = treasurer, standIn: { readonly memberId?: string } = {}): Answer {
    const { command, changeId, said, ...opened } = this.events.findLast(({ type }) => type === 'ChangeProposed')!.data;
    const approval = allCommands.find(({ type }) => type === `Approve${command as string}`)!;
    return this.world.ask(
      approval,
      { changeId, said, opened, ...ifSet({ reason: opened['reason'] }), ...standIn },
      actor,
    );
  }

  /** Enters and approves the purchase of flour, with these changes. Both steps must be accepted. */
  records(changes: Changes = {}): this {
    const refusal = this.enters(changes).refusal ?? this.approves().refusal;
    if (refusal) throw new Error(`${refusal.code} ${refusal.message}`);
    return this;
  }

  corrects(changes: Changes): this {
    return this.records({ ...changes, corrects: this.id });
  }
}
