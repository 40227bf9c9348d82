import * as rounds from '..';
import { enterpriseStream } from '../../../framework/streams';
import { article, billAccepting, coordinator, honey, keysToAccept, lastExtraCode } from '../../../testing';
import {
  delegateAppointed,
  memberId,
  price,
  RoundStory,
  takeExtra,
  testAssociation,
  treasurer,
} from '../../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const cheese = article('CHEESE', '20', { unit: 'kg', unitDecimals: 3, step: '0.2', caseSize: '0.2' });

function invoiced() {
  const story = new RoundStory().agreed([cheese]).opened();
  story.closedWith({ CHEESE: 0.2 }).ordered().received().invoice();
  story.grant(treasurer, 'INSPECTOR');
  return story;
}

const billing = (story: RoundStory, input: object = {}) =>
  story.tries(rounds.BillRound, input, treasurer).refusal?.code;

function confirmHandOuts(story: RoundStory) {
  const entries = rounds.entriesToConfirm(story.round, new Set([treasurer])).map(({ by: _by, ...entry }) => entry);
  story.does(rounds.ConfirmRoundHandOuts, { entries });
}

const figures = {
  difference: (story: RoundStory, by = coordinator, step = 0) => story.handedOut(ama, { CHEESE: 0.26 + step }, by),
  price: (story: RoundStory, by = coordinator) => takeExtra(story, bekele, honey, by),
};

describe.each([
  ['A difference of scales', figures.difference, 'MORE_THAN_RECEIVED'],
  ['A price that is not listed', figures.price, 'PRICE_NOT_ACCEPTED'],
])('%s', (_what, record, code) => {
  it('is billed only once a second officer accepts it, and later billings don’t ask again', () => {
    const story = invoiced();
    record(story);
    expect(billing(story)).toBe(code);
    expect(billAccepting(story).events[0]?.type).toBe('RoundFigureAccepted');
    expect(billing(story.handedOut(bekele, { CHEESE: 0 }))).toBeUndefined();
  });

  it('can be accepted only with the figures that were shown to the accepting officer', () => {
    const story = invoiced();
    record(story);
    const accepts = keysToAccept(story);
    record(story, coordinator, 1);
    expect(billing(story, { accepts })).toBe('FIGURES_CHANGED');
  });

  it('can’t be accepted by the officer who recorded it, who can bill it once another officer has accepted it', () => {
    const story = invoiced();
    record(story, treasurer);
    confirmHandOuts(story);
    const accepts = keysToAccept(story);
    expect(billing(story, { accepts })).toBe('SAME_PERSON');
    expect(story.tries(rounds.AcceptRoundFigures, { accepts }, treasurer).refusal?.code).toBe('SAME_PERSON');
    story.does(rounds.AcceptRoundFigures, { accepts });
    expect(billing(story)).toBeUndefined();
  });

  it('must be accepted by both officers if both changed it', () => {
    const story = invoiced();
    record(story);
    record(story, treasurer, 1);
    confirmHandOuts(story);
    story.does(rounds.AcceptRoundFigures, { accepts: keysToAccept(story) });
    expect([billing(story), billAccepting(story).refusal]).toEqual([code, undefined]);
  });
});

it('Members pay for the weight that they took, and the association gains the difference', () => {
  const story = figures.difference(invoiced());
  const [accepted] = billAccepting(story).events;
  expect(accepted?.data).toMatchObject({ kind: 'DIFFERENCE', quantity: '0.06', amount: { minor: 1_20 } });
  expect([story.owes(ama), story.round.billing?.borne.minor]).toEqual([5_20, -1_20]);
});

it('When an officer lowered a price for her own firm, the acceptance of that price names the firm', () => {
  const story = invoiced();
  story.world.tell(enterpriseStream(testAssociation, bekele), delegateAppointed(coordinator, { enterpriseId: bekele }));
  takeExtra(story, bekele, honey);
  billAccepting(story);
  story.does(rounds.RecordRoundExtra, { ...honey, unitPrice: price('1'), corrects: lastExtraCode(story) });
  expect(billAccepting(story).events[0]?.data).toMatchObject({ ownFirmIds: [bekele], amount: { minor: 1_00 } });
});
