import { RecordJointAction } from '../../kinds/recorded-action';
import { coordinator, etb, memberId, RecordStory } from '../../testing';
import { withKeptValues } from '.';

it('A row of a record keeps its rate of tax if the member’s other row is removed', () => {
  const flour = { enterpriseId: memberId(1), quantity: '380', taxRate: '0.07' };
  const soap = { enterpriseId: memberId(1), quantity: '100' };
  const story = new RecordStory().records({ tax: etb(46), rows: [flour, { ...soap, taxRate: '0.19' }] });
  const input = { ...story.flour, corrects: story.id, amount: etb(100), tax: etb(19), rows: [soap] };
  const command = { ...story.world.command(RecordJointAction, input, coordinator), keptFields: ['rows.0.taxRate'] };
  const { events } = story.world.decide(withKeptValues(RecordJointAction), command);
  expect(events).toMatchObject([{ data: { said: { rows: [{ taxRate: '0.19' }] } } }]);
});
