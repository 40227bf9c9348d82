// How a member gave its consent. Members can see what others declared in their name.
import { idSchema, type Consent } from '@jointly/domain';
import { nullable, described, enumSchema, type EventMetadata } from '@jointly/kernel';

export const consentFields = {
  given: described(
    enumSchema('WordGiven', 'How an enterprise gave its consent.', {
      DELEGATE: 'By its delegate.',
      RECORDED_ON_BEHALF:
        'A coordinator recorded it from a signed paper or a request to join. Nobody else has confirmed it.',
      CONFIRMED_ON_BEHALF:
        'An officer recorded it from a signed paper, a phone call or a request to join, and another person confirmed it.',
      ELECTED: 'By an election, in its network or in its own meeting.',
    }),
    'How the enterprise gave its consent.',
  ),
  givenById: described(idSchema, 'The person who gave or recorded it.'),
  confirmedById: nullable(
    idSchema,
    'The person who confirmed what was recorded from a signed paper. Null if nobody did.',
  ),
};

/** How the consent in an event was given. */
export const toConsentFields = (
  consent: Consent | { readonly how: 'ELECTED' | 'OWN_REQUEST' },
  { actor }: EventMetadata,
) => ({
  // Programs take RECORDED_ON_BEHALF to mean that a mandate waits, so a request has this value too.
  given: consent.how === 'OWN_REQUEST' ? 'RECORDED_ON_BEHALF' : consent.how,
  givenById: consent.how === 'CONFIRMED_ON_BEHALF' ? consent.recordedBy : actor,
  confirmedById: consent.how === 'CONFIRMED_ON_BEHALF' ? actor : null,
});
