// The events of an enterprise: its membership, its mandates and its plots.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, optional, personal, enumSchema, type EventOf } from '@jointly/kernel';
import { consentAbout } from '../../parts/evidence';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  personIdSchema,
  plotSchema,
  reasonSchema,
  objectSchema,
} from '../../framework/schemas';
import { listedAsAbout } from '../../parts/edited-rows';
import type { JoinEvent } from '../duplicates/events';
import { ownNumberSchema, type EntryEvent } from '../entry/events';
import { type CorrectionEvent } from '../entry/corrections';

export const enterpriseKindSchema = enumSchema('EnterpriseKind', 'The form in which an enterprise does business.', {
  FIRM: 'A registered firm.',
  ARTISAN: 'A person with a trade.',
  FAMILY: 'A producer family.',
  CONSORTIUM: 'A legal person that other enterprises founded together.',
});

export type EnterpriseKind = Static<typeof enterpriseKindSchema>;

export const enterpriseSizeSchema = enumSchema(
  'EnterpriseSize',
  'The class of an enterprise by the number of people who work there.',
  {
    MICRO: 'Fewer than 10 people.',
    SMALL: '10 to 49 people.',
    MEDIUM: '50 to 249 people.',
  },
);

export const mandateScopeSchema = enumSchema('MandateScope', 'What a delegate may do for an enterprise.', {
  COMMIT: 'State demands and commit it to purchases.',
  BOOK: 'Book shared equipment.',
  VOTE: 'Vote in decisions.',
  PLEDGE: 'Pledge contributions.',
});
export type MandateScope = Static<typeof mandateScopeSchema>;
export const mandateScopesSchema = Type.Array(mandateScopeSchema, { minItems: 1, maxItems: 4, uniqueItems: true });

/** The number that the association gives to an enterprise without a registration number. */
export const memberNumberSchema = Type.String({ pattern: '^M-\\d{1,7}$', must: 'be a member number, such as M-17' });

export const EnterpriseRegistered = defineEvent(
  'EnterpriseRegistered',
  'A firm, an artisan or a producer family was entered in the association’s register.',
  {
    enterpriseId: enterpriseIdSchema,
    name: personal(nameSchema, 'enterpriseId'),
    kind: enterpriseKindSchema,
    size: enterpriseSizeSchema,
    clusterId: idSchema,
    sector: nameSchema,
    village: optional(personal(nameSchema, 'enterpriseId')),
    memberNumber: optional(memberNumberSchema),
    ownNumber: optional(ownNumberSchema),
  },
);

export const EnterpriseReclassified = defineEvent(
  'EnterpriseReclassified',
  'The size, the kind or the cluster of an enterprise was corrected. Dues that it was charged before stay.',
  {
    enterpriseId: enterpriseIdSchema,
    size: enterpriseSizeSchema,
    clusterId: idSchema,
    kind: optional(enterpriseKindSchema),
  },
);

export const MemberAdmitted = defineEvent(
  'MemberAdmitted',
  'The enterprise became a member, for the first time or again. Its history stays.',
  { enterpriseId: enterpriseIdSchema },
);

export const MembershipEnded = defineEvent(
  'MembershipEnded',
  'The enterprise ceased to be a member. What it owes stays owed.',
  { enterpriseId: enterpriseIdSchema, reason: personal(reasonSchema, 'enterpriseId') },
);

export const mandateFields = {
  enterpriseId: enterpriseIdSchema,
  mandateId: idSchema,
  personId: personIdSchema,
  scopes: mandateScopesSchema,
  /** The largest amount of one commitment under the mandate; absent if there is no limit. */
  most: optional(amountSchema),
  start: instantSchema,
  end: optional(instantSchema),
};

/** The person asked for the mandate by the association's link, and a coordinator passed the request on. */
const ownRequestSchema = objectSchema({
  how: Type.Literal('OWN_REQUEST'),
  requestId: idSchema,
  /** The mandate ends at this time unless another officer has confirmed it. */
  lapsesAt: instantSchema,
  /** Set if the confirmation also admits the enterprise as a member. */
  admits: optional(Type.Boolean()),
  /** Set if a delegate of the enterprise has refused the request, and the coordinator passed it on again. */
  overrules: optional(Type.Boolean()),
});

export const DelegateAppointed = defineEvent(
  'DelegateAppointed',
  'A person was given a mandate to act for the enterprise, within its scopes and dates. It was given by the enterprise’s delegate. Or it rests on a signed paper or on the person’s own request, and another person still has to confirm it.',
  {
    ...mandateFields,
    /**
     * How the enterprise agreed. A signed mandate is a paper about the person, so it is sealed with the person's key.
     */
    consent: Type.Union([consentAbout('personId'), objectSchema({ how: Type.Literal('ELECTED') }), ownRequestSchema]),
    listedAs: listedAsAbout('personId'),
  },
);

export const JoinRequestAgreed = defineEvent(
  'JoinRequestAgreed',
  'A delegate of the enterprise agreed that the person who asked for a mandate gets it. An officer need not wait a day to confirm it.',
  { enterpriseId: enterpriseIdSchema, mandateId: idSchema },
);

export const MandateMoved = defineEvent(
  'MandateMoved',
  'Two officers joined two entries, so a confirmed mandate of the duplicate passed to the original.',
  {
    ...mandateFields,
    joinId: idSchema,
    /** The coordinator who proposed to join the entries. */
    recordedBy: personIdSchema,
  },
);

export const MandateConfirmed = defineEvent(
  'MandateConfirmed',
  'Another person confirmed a mandate that was signed or asked for. It takes effect, within its dates.',
  { enterpriseId: enterpriseIdSchema, mandateId: idSchema },
);

export const MandateEnded = defineEvent(
  'MandateEnded',
  'A mandate to act for the enterprise was ended before its end date.',
  {
    enterpriseId: enterpriseIdSchema,
    mandateId: idSchema,
    /** Set if the mandate was asked for, and nobody confirmed it in time. */
    isLapsed: optional(Type.Boolean()),
    /** Set if it was asked for, and was refused or taken back before it took effect. */
    isRequest: optional(Type.Boolean()),
    /** Set if a mandate that the same person asked for takes its place. */
    isReplaced: optional(Type.Boolean()),
  },
);

export const PlotLocated = defineEvent(
  'PlotLocated',
  'The place of a plot where a harvest grows was recorded, replaced or, without coordinates, removed.',
  {
    enterpriseId: enterpriseIdSchema,
    plot: plotSchema,
    latitude: optional(personal(nameSchema, 'enterpriseId')),
    longitude: optional(personal(nameSchema, 'enterpriseId')),
  },
);

export type EnterpriseEvent = EventOf<typeof import('./events')> | EntryEvent | JoinEvent | CorrectionEvent;
