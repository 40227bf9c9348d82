// What is accepted early is never refused late: a text that a command takes has to fit every event that later carries
// it. `World` checks each event against its schema, and throws if a consequence is refused.
import { Type, type TSchema } from '@sinclair/typebox';
import { mapValues } from 'es-toolkit';
import { checkOf } from '@jointly/kernel';
import { priceListStream } from '../framework/streams';
import { ApproveSupplyTerms, ProposeSupplyTerms } from '../kinds/order-round';
import { article, committee, RoundStory, supplierId, testAssociation, World } from '../testing';
import { stories } from './changes.fixture';

/** These are compared with other fields, or with a list of names. */
const fixedTexts = new Set(['unit', 'meterUnit', 'timeZone']);

/** The value with each free text as long as its schema allows, and with blanks around it where they are allowed. */
function stretch(schema: TSchema, value: unknown): unknown {
  const { items, properties, format, maxLength } = schema as {
    items?: TSchema;
    properties?: Record<string, TSchema>;
    format?: string;
    maxLength?: number;
  };
  if (items && Array.isArray(value)) return value.map((item) => stretch(items, item));
  if (properties && value)
    return mapValues(value as Record<string, unknown>, (item, name) =>
      fixedTexts.has(name) ? item : stretch(properties[name] ?? Type.Unknown(), item),
    );
  if (format !== 'visible' || typeof value !== 'string') return value;
  const texts = [`\uFEFF${value}`, value].map((start) => `${start.padEnd(maxLength! - 1, 'x')} `);
  return texts.find((text) => checkOf(schema).Check(text)) ?? value;
}

const billed = (story: RoundStory) => story.opened().closedWith({ OATS: 2 }).ordered().received().billed();

describe('With the longest texts that commands accept, and blanks around them', () => {
  afterEach(() => jest.restoreAllMocks());

  const allStories = { ...stories, 'a billed round': () => billed(new RoundStory().agreed([article('OATS', '5')])) };
  it.each(Object.entries(allStories))('the story "%s" records as many events as with ordinary texts', (_name, play) => {
    const usualCount = play().world.log.length;

    const { ask } = World.prototype;
    jest.spyOn(World.prototype, 'ask').mockImplementation(function (this: World, definition, data, ...rest) {
      return ask.call(this, definition, stretch(definition.input, data), ...rest);
    });
    expect(play().world.log).toHaveLength(usualCount);
  });
});

it.each([' Oats', '\uFEFFOats'])(
  'An order round can be billed although an article’s stored name begins with a blank character: %j',
  (name) => {
    const story = new RoundStory();
    const priceListId = 'priceList_old';
    const articles = [article('OATS', '5', { name })];
    const data = { priceListId, supplierId, articles, isLast: true };
    story.world.tell(priceListStream(testAssociation, priceListId), { type: 'ArticlesListed', data });
    story.does(ProposeSupplyTerms, { ...story.proposal(articles), priceListId });
    story.does(ApproveSupplyTerms, { version: 1 }, committee);
    expect(billed(story).owes(story.members[0]!)).toBe(10_00);
  },
);
