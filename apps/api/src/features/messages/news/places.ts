// Some order rounds have several places to collect goods. This file tells a member with a basket in such a round that
// its place has changed, that its place was removed, or that it still has to choose a place.
import { flatMapAsync } from 'es-toolkit';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';
import { describeOwnPlace } from '../../order-round/places';
import { findRoundsWithBasket } from './rounds';

export const newsOfPlaces: FindNews = async (member, models) => {
  const rounds = await findRoundsWithBasket(member, models);
  return flatMapAsync(rounds, async (round): Promise<FoundNews[]> => {
    if (round.places.length === 0) return [];
    const subject = { subjectId: round.id, title: round.title };
    const choice = (await models.orderRounds.placeChoices(round.id))[member];
    const place = await describeOwnPlace(member, round, models);
    if (choice?.changed && isRecent(choice.changed.at, models)) {
      const became = place ? 'PLACE_CHANGED' : 'PLACE_REMOVED';
      return [{ ...subject, became, place: place ?? choice.name, version: String(choice.changed.sequence) }];
    }
    const mustChoose = !place && !round.receivedAt;
    return mustChoose ? [{ ...subject, became: 'PLACE_NEEDED' }] : [];
  });
};
