import { days, later, systemActor, type PersonId } from '@jointly/kernel';
import {
  ChangeRoundCollection,
  NotePhoneOrderMessageLost,
  NotePhoneOrderTold,
  PlaceRoundOrder,
  RecordPhoneOrder,
  SetBasket,
} from '.';
import { allCommands } from '../../catalogue/catalogue';
import { article, basketLines, coordinator, delegateOf, memberId, RoundStory, treasurer } from '../../testing';

const enterpriseId = memberId(1);
const delegate = delegateOf(enterpriseId);
const commandOf = (type: string) => allCommands.find((definition) => definition.type === type)!;

class PhoneStory extends RoundStory {
  phones = (SOAP: number) => this.tries(RecordPhoneOrder, { enterpriseId, lines: basketLines({ SOAP }) });

  get word() {
    return { enterpriseId, wordId: this.round.words.keySeq().first('word_none') };
  }

  get quantity() {
    return this.round.baskets.get(enterpriseId)?.lines[0]?.quantity;
  }

  confirms = (by: PersonId) => this.tries(commandOf('ConfirmOrderRoundWord'), this.word, by);

  told = (personId = delegate) => this.does(NotePhoneOrderTold, { ...this.word, personId }, systemActor);

  waits(time: number) {
    this.world.now = later(this.world.now, time);
    this.world.tick(this.stream);
  }
}

function phoned(): PhoneStory {
  const story = new PhoneStory().agreed([article('SOAP', '10')]).opened();
  story.phones(3);
  return story;
}

describe('An order by phone', () => {
  it.each([delegate, treasurer])(
    'becomes binding once %s confirms it, and can’t be confirmed by the officer who entered it',
    (person) => {
      const story = phoned();
      expect([story.confirms(coordinator).refusal?.code, story.quantity]).toEqual(['SAME_PERSON', undefined]);
      story.confirms(person);
      expect(story.quantity).toBe('3');
    },
  );

  it('becomes binding without confirmation one day after the member was first told of it', () => {
    const story = phoned();
    story.waits(days(1));
    story.told();
    story.waits(days(1) - 1);
    story.told();
    expect(story.quantity).toBeUndefined();
    story.waits(1);
    expect([story.quantity, story.round.words.size]).toEqual(['3', 0]);
  });

  it('does not become binding by a lost message, but a day after the one that replaces it', () => {
    const story = phoned();
    story.does(NotePhoneOrderMessageLost, { ...story.word, personId: delegate }, systemActor);
    story.waits(days(1));
    story.told();
    story.waits(days(1) - 1);
    expect(story.quantity).toBeUndefined();
    story.waits(1);
    expect(story.quantity).toBe('3');
  });

  it('becomes binding a day after its message arrived, although the report came later and another message was lost', () => {
    const story = phoned();
    const message = { ...story.word, personId: delegate };
    const toldAt = story.world.now;
    story.waits(days(1) - 1);
    story.does(NotePhoneOrderTold, { ...message, toldAt }, systemActor);
    story.does(NotePhoneOrderMessageLost, message, systemActor);
    expect(story.quantity).toBeUndefined();
    story.waits(1);
    expect(story.quantity).toBe('3');
  });

  it('does not become binding if release 0.6 recorded its message as sent and then as lost', () => {
    const story = phoned();
    const { data } = story.told().events[0]!;
    story.world.tell(story.stream, { type: 'PhoneOrderMessageLost', data });
    story.waits(days(2));
    expect([story.quantity, story.round.words.size]).toEqual([undefined, 1]);
  });

  it('blocks the round’s order if the message about it reached nobody who acts for the member', () => {
    const story = phoned();
    story.told(delegateOf(memberId(2)));
    story.waits(days(5));
    expect(story.tries(PlaceRoundOrder, {}).refusal?.code).toBe('PAPER_BASKETS_WAIT');
  });

  it.each<[string, (story: PhoneStory) => unknown, string?]>([
    [
      'rejects it',
      (story) => story.does(commandOf('TurnDownOrderRoundWord'), { ...story.word, reason: 'No' }, delegate),
    ],
    ['fills its own basket', (story) => story.fill(enterpriseId, { SOAP: 1 }), '1'],
    ['phones again', (story) => story.phones(9)],
  ])(
    'does not become binding a day after the message about it if the member %s',
    (_what, answer, quantity = undefined) => {
      const story = phoned();
      story.told();
      answer(story);
      story.waits(days(2));
      expect(story.quantity).toBe(quantity);
    },
  );

  it.each<[string, (story: PhoneStory) => unknown]>([
    ['basket', (story) => story.fill(enterpriseId, { SOAP: 1 })],
    ['empty basket', (story) => story.fill(enterpriseId, {})],
    [
      'paper',
      (story) => story.does(SetBasket, { enterpriseId, lines: basketLines({ SOAP: 1 }), evidence: story.paper }),
    ],
  ])('never replaces the member’s own %s', (_what, answer) => {
    const story = phoned();
    answer(story);
    expect(story.phones(9).refusal?.code).toBe('MEMBER_HAS_ANSWERED');
  });

  it('replaces an earlier order by phone', () => {
    const story = phoned();
    story.confirms(treasurer);
    story.phones(9);
    story.confirms(treasurer);
    expect(story.quantity).toBe('9');
  });
});

it('ChangeRoundCollection records only what changes, so that members are told of nothing else', () => {
  const story = phoned();
  const change = (data: object) => story.does(ChangeRoundCollection, data).events.map((event) => event.data);
  const { roundId } = story.named;
  const deliveryAt = later(story.world.now, days(5));
  change({ pickUp: 'The hall' });
  expect(change({ pickUp: 'The hall', deliveryAt })).toEqual([{ roundId, deliveryAt }]);
  expect(change({ deliveryAt })).toEqual([]);
  expect(story.round).toMatchObject({ pickUp: 'The hall', deliveryAt });
});
