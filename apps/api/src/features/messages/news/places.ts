// Tells the members of a round with several places that theirs has changed, is gone, or has to be chosen.
import { flatMapAsync } from 'es-toolkit';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';
import { describeOwnPlace } from '../../order-round/places';
import { findRoundsOf } from './rounds';

export const newsOfPlaces: FindNews = async (member, models) =>
  flatMapAsync(await findRoundsOf(member, models), async (round): Promise<FoundNews[]> => {
    if (round.places.length === 0) return [];
    const about = { subjectId: round.id, title: round.title };
    const choice = (await models.orderRounds.placeChoices(round.id))[member];
    const place = await describeOwnPlace(member, round, models);
    if (!choice?.changed || !isRecent(choice.changed.at, models))
      return place || round.receivedAt ? [] : [{ ...about, became: 'PLACE_NEEDED' }];
    const version = String(choice.changed.sequence);
    return [{ ...about, became: place ? 'PLACE_CHANGED' : 'PLACE_REMOVED', place: place ?? choice.name, version }];
  });
