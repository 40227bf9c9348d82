import type { EnterpriseId } from '@jointly/kernel';
import { AssignRoundPlace, ChangeRoundCollection, ChooseRoundPlace, SetRoundPlaces } from '.';
import { delegateOf } from '../../testing/cast';
import { article, RoundStory } from '../../testing/round-story';

const hall = { name: 'Hall', details: 'Friday, 16 to 18' };
const school = { name: 'School' };

function withTwoPlaces() {
  const story = new RoundStory().agreed([article('FLOUR', '100')]).opened();
  story.does(ChangeRoundCollection, { pickUp: 'The mill yard' });
  story.does(SetRoundPlaces, { places: [hall, school] });
  const [hallId = '', schoolId = ''] = idsIn(story);
  const [enterpriseId, rival] = story.members as [EnterpriseId, EnterpriseId];
  return { story, hallId, schoolId, enterpriseId, rival };
}

const idsIn = ({ round }: RoundStory) => (round.places ?? []).map(({ placeId }) => placeId);

describe('The pick-up places of a round', () => {
  it('replace the round’s single pick-up place, and leave the supplier’s delivery address unchanged', () => {
    const { round } = withTwoPlaces().story;
    expect(round).toMatchObject({ places: [hall, school], deliveryAddress: 'The mill yard' });
    expect(round.pickUp).toBeUndefined();
  });

  it('are copied to the next round', () => {
    const { story } = withTwoPlaces();
    const { places } = story.round;
    expect(story.opened().round.places).toEqual(places);
  });

  it('keep their ids when they are renamed, and when they are removed and added again', () => {
    const { story, hallId, schoolId } = withTwoPlaces();
    story.does(SetRoundPlaces, { places: [{ placeId: hallId, name: 'Barn' }, { name: 'Hall' }] });
    expect(new Set([...idsIn(story), schoolId]).size).toBe(3);
    story.does(SetRoundPlaces, { places: [{ placeId: hallId, name: 'Barn' }, { name: 'school' }] });
    expect(idsIn(story)).toEqual([hallId, schoolId]);
  });

  it('turn back into a single pick-up place if all but one are removed', () => {
    const { story, hallId, enterpriseId } = withTwoPlaces();
    story.does(SetRoundPlaces, { places: [{ placeId: hallId, ...hall }] });
    expect([story.round.pickUp, story.round.places]).toEqual(['Hall, Friday, 16 to 18', undefined]);
    expect(story.tries(AssignRoundPlace, { enterpriseId, placeId: hallId }).refusal?.code).toBe('ROUND_HAS_ONE_PLACE');
  });

  it('are not recorded again if nothing changes', () => {
    expect(withTwoPlaces().story.does(SetRoundPlaces, { places: [hall, school] }).events).toEqual([]);
  });

  it('are refused with a repeated name, a repeated id or an unknown id', () => {
    const { story, hallId: placeId } = withTwoPlaces();
    const lists = [
      [hall, { name: 'hall ' }],
      [hall, school].map((place) => ({ ...place, placeId })),
      [hall, { ...school, placeId: 'place_1' }],
    ];
    const codes = lists.map((places) => story.tries(SetRoundPlaces, { places }).refusal?.code);
    expect(codes).toEqual(['PLACE_REPEATED', 'PLACE_REPEATED', 'PLACE_NOT_OFFERED']);
  });
});

describe('A member’s pick-up place', () => {
  it('can be chosen by the member until the goods arrive, and by an officer even after that', () => {
    const { story, schoolId: placeId, enterpriseId } = withTwoPlaces();
    const choose = () => story.tries(ChooseRoundPlace, { enterpriseId, placeId }, delegateOf(enterpriseId));
    story.closedWith({ FLOUR: 1 }).ordered();
    expect(choose().events).toMatchObject([{ type: 'RoundPlaceChosen', data: { placeId, placeName: 'School' } }]);
    story.received();
    expect(choose().refusal?.code).toBe('PLACE_FIXED');
    expect(story.does(AssignRoundPlace, { enterpriseId, placeId }).events).toHaveLength(1);
  });

  it('must be one of the round’s places, and can’t be set by another member', () => {
    const { story, hallId: placeId, enterpriseId, rival } = withTwoPlaces();
    const answers = [
      story.tries(ChooseRoundPlace, { enterpriseId, placeId: 'place_1' }, delegateOf(enterpriseId)),
      story.tries(ChooseRoundPlace, { enterpriseId, placeId }, delegateOf(rival)),
      story.tries(AssignRoundPlace, { enterpriseId, placeId }, delegateOf(rival)),
    ];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(['PLACE_NOT_OFFERED', 'NO_MANDATE', 'NOT_PERMITTED']);
  });
});
