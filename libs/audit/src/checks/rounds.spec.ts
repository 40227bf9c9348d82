import { orderRound, priceList } from '@jointly/domain';
import { article, RoundStory } from '@jointly/domain/testing';
import { parseStreamId, type AnyAggregate, type RecordedEvent } from '@jointly/kernel';
import { billedAsOrdered } from './rounds';

const story = new RoundStory()
  .agreed([article('SALT', '5')])
  .opened()
  .closedWith({ SALT: 2 }, { SALT: 3 });
const { log } = story.ordered().received().billed().world;

/** The faults of the log, after one text was replaced in the first event of this type. */
function faultsAfter(type: string, text: string, replacement: string): string[] {
  const forged = log.find((event) => event.type === type);
  const check = billedAsOrdered();
  const states = new Map<string, unknown>();
  return log.flatMap((recorded) => {
    const event =
      recorded === forged
        ? (JSON.parse(JSON.stringify(recorded).replace(text, replacement)) as RecordedEvent)
        : recorded;
    const aggregate = ([priceList, orderRound] as AnyAggregate[]).find(
      ({ category }) => category === parseStreamId(event.stream).category,
    );
    if (!aggregate) return [];
    states.set(event.stream, aggregate.evolve(states.get(event.stream) ?? aggregate.initial, event));
    return check(event, states.get(event.stream));
  });
}

describe('the audit of an order round', () => {
  it('finds no fault in an unchanged round', () => expect(faultsAfter('', '', '')).toEqual([]));

  it.each([
    ['ArticleAllotted', '"quantity":"2"', '"quantity":"3"', 'enterprise_1 is allotted more of SALT than it accepted'],
    ['RoundOrderPlaced', '"quantity":"5"', '"quantity":"4"', 'more of SALT is allotted than was ordered'],
    [
      'RoundMemberBilled',
      '"minor":1000',
      '"minor":1001',
      'enterprise_1 is not billed for what it took of SALT, at the list price or less',
    ],
    ['RoundBilled', '"borne":{"minor":0', '"borne":{"minor":7', 'the members’ invoices are off by 7'],
  ])('finds a changed figure in %s', (type, text, replacement, fault) => {
    expect(faultsAfter(type, text, replacement)).toContain(fault);
  });
});
