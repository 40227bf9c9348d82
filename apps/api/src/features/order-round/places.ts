// Finds where the members of a round collect.
import { describePlace, findPlace, type CollectionPlace, type Round } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';
import type { OrderRoundDocument } from '@jointly/read-models';
import type { BasketsArgs } from './round.args';

interface MembersPlace {
  readonly place: CollectionPlace | null;
  readonly removedPlace: string | null;
}
export type PlaceOfMember = (member: EnterpriseId) => MembersPlace;

export async function loadPlaces({ roundId, places }: Round, models: ReadModels): Promise<PlaceOfMember> {
  const choices = places ? await models.orderRounds.placeChoices(roundId) : {};
  return (member) => {
    const place = findPlace(places, choices[member]?.placeId) ?? null;
    return { place, removedPlace: place ? null : (choices[member]?.name ?? null) };
  };
}

export const isAtAskedPlace = ({ placeId, withoutPlace }: BasketsArgs, { place }: MembersPlace): boolean =>
  (!placeId || place?.placeId === placeId) && (!withoutPlace || !place);

/** The position of a member's place in the round's list. Members without a place come last. */
export const rankOfPlace = ({ places = [] }: Round, { place }: MembersPlace): number =>
  place ? places.indexOf(place) : places.length;

/** Where a message tells the member to collect. Undefined if nobody has said, or if the member has not chosen. */
export async function describeOwnPlace(
  member: EnterpriseId,
  { id, places, pickUp }: OrderRoundDocument,
  models: ReadModels,
): Promise<string | undefined> {
  if (places.length === 0) return pickUp;
  const place = findPlace(places, (await models.orderRounds.placeChoices(id))[member]?.placeId);
  if (!place) return undefined;
  return pickUp ? `${describePlace(place)} (${pickUp})` : describePlace(place);
}
