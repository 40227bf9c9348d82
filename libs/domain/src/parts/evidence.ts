// Documents as evidence, and how a party agreed to something.
import { Type, type Static } from '@sinclair/typebox';
import { evidenceAbout } from '../framework/evidence';
import { idSchema, personIdSchema, objectSchema } from '../framework/schemas';

export * from '../framework/evidence';

/**
 * How a party agreed: through its delegate under a mandate, or on a signed paper that a coordinator recorded, since
 * many members have no smartphone. What binds a member and comes from a paper takes effect only after another person
 * has confirmed it.
 */
export const consentAbout = (subject: string) =>
  Type.Union([
    objectSchema({ how: Type.Literal('DELEGATE'), mandateId: idSchema }),
    objectSchema({ how: Type.Literal('RECORDED_ON_BEHALF'), evidence: evidenceAbout(subject) }),
    // `wordId` is the id of the record from the signed paper, or from the phone call.
    objectSchema({
      how: Type.Literal('CONFIRMED_ON_BEHALF'),
      wordId: idSchema,
      recordedBy: personIdSchema,
      byPhone: Type.Optional(Type.Literal(true)),
    }),
  ]);

/** The consent of an enterprise, which the event names as `enterpriseId`. */
export const consentSchema = consentAbout('enterpriseId');

export type Consent = Static<typeof consentSchema>;
