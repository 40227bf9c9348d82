// The places at which members collect the goods of a round, and who collects where.
import type { Static } from '@sinclair/typebox';
import { defineEvent, defineInertEvent, described, named, optional } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, nameSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
import { consentSchema } from '../../../parts/evidence';

export const mostPlaces = 20;

export const placeFields = {
  placeId: described(idSchema, 'It stays the same in later rounds, and when the place is renamed.'),
  name: described(nameSchema, 'What members call it, such as "School".'),
  details: optional(nameSchema, 'When and where exactly members collect there.'),
};

export const collectionPlaceSchema = named(
  'CollectionPlace',
  'One of several places at which members collect the goods of a round.',
  objectSchema(placeFields),
);
export type CollectionPlace = Static<typeof collectionPlaceSchema>;

/** The places of a round that has several. A round with one place has `pickUp` instead. */
export const severalPlacesField = { places: optional(nonEmptyListSchema(collectionPlaceSchema, mostPlaces)) };

export const RoundPlacesSet = defineEvent(
  'RoundPlacesSet',
  'The places to collect the goods of a round were changed. These values replace the earlier ones, also if they are absent.',
  { roundId: idSchema, ...severalPlacesField, pickUp: optional(nameSchema) },
);

export const RoundPlaceChosen = defineInertEvent(
  'RoundPlaceChosen',
  'A member collects its goods at this place, in this round and in later ones.',
  {
    roundId: idSchema,
    enterpriseId: enterpriseIdSchema,
    placeId: idSchema,
    placeName: nameSchema,
    /** Absent if an officer chose for the member. */
    consent: optional(consentSchema),
  },
);
