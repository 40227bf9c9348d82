// Corrections that need a second person. By changing a name, one officer could pass a person's rights or a firm's
// payments to somebody else. By changing a supplier's contact, one officer could receive its link for bidding.
import type { Static } from '@sinclair/typebox';
import {
  defineEvent,
  enumSchema,
  defineIdKind,
  optional,
  personal,
  type Command,
  type EventOf,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import {
  idSchema,
  keyedHashSchema,
  nameSchema,
  phoneSchema,
  recordedEmailSchema,
  textSchema,
} from '../../framework/schemas';
import { listedAsAbout } from '../../parts/edited-rows';

const detailSchema = enumSchema('CorrectedDetail', 'What a correction changes.', {
  NAME: 'The name of a person, an enterprise or a supplier.',
  PHONE: 'The telephone number of a supplier.',
  EMAIL: 'The e-mail address of a supplier.',
  REGISTRATION_NUMBER: 'The registration number of an enterprise.',
});
export type CorrectedDetail = Static<typeof detailSchema>;

/** The field of an entry that each detail is stored in. */
export const fieldOfDetail = {
  NAME: 'name',
  PHONE: 'phone',
  EMAIL: 'email',
  REGISTRATION_NUMBER: 'registrationNumber',
} as const;
export const correctedDetails = Object.keys(fieldOfDetail) as CorrectedDetail[];

/** Puts an id under the name of its field: "supplier_1" becomes `{ supplierId: 'supplier_1' }`. */
export const asNamedId = (id: string) => ({ [`${id.split('_')[0]}Id`]: id });

export const correctionFields = { subjectId: idSchema, detail: detailSchema, correctionId: idSchema };

export const CorrectionProposed = defineEvent(
  'CorrectionProposed',
  'A coordinator entered another name for a person or a firm, another contact for a supplier, or another registration number for an enterprise. It applies once another person has confirmed it.',
  {
    ...correctionFields,
    name: optional(personal(nameSchema, 'subjectId')),
    phone: optional(personal(phoneSchema, 'subjectId')),
    email: optional(personal(recordedEmailSchema, 'subjectId')),
    registrationNumber: optional(personal(textSchema(100), 'subjectId')),
    legalIdentity: optional(keyedHashSchema, 'The keyed hash of the registration number.'),
    listedAs: listedAsAbout('subjectId'),
  },
);

export const CorrectionConfirmed = defineEvent(
  'CorrectionConfirmed',
  'Another person confirmed a name, a registration number or a supplier’s contact. It replaces the previous one.',
  correctionFields,
);

export const CorrectionRejected = defineEvent(
  'CorrectionRejected',
  'A proposed name, number or contact was rejected. The previous one stays.',
  correctionFields,
);

export const correctionEvents = [CorrectionProposed, CorrectionConfirmed, CorrectionRejected];
export type CorrectionEvent = EventOf<typeof correctionEvents>;

/** Builds one `CorrectionProposed` event for each detail that has a value in `values`. */
export const proposedCorrections = (
  { id, data }: Command<{ readonly id: string }>,
  values: { readonly [Field in (typeof fieldOfDetail)[CorrectedDetail]]?: string | undefined },
): CorrectionEvent[] =>
  correctedDetails
    .filter((detail) => values[fieldOfDetail[detail]] !== undefined)
    .map((detail) => {
      const field = fieldOfDetail[detail];
      const correction = { subjectId: data.id, detail, correctionId: defineIdKind('correction')(id) };
      return { type: 'CorrectionProposed', data: { ...correction, [field]: values[field] } };
    });

export interface HasCorrections {
  /** What waits for another person. A later correction of the same detail replaces the earlier one. */
  readonly corrections?: {
    readonly [Detail in CorrectedDetail]?: { readonly correctionId: string; readonly by: PersonId };
  };
}

/** Folds all three events. Each removes the waiting correction of its detail, and a proposal then adds its own. */
function withCorrection<Entry extends HasCorrections>(entry: Entry, event: RecordedEvent<CorrectionEvent>): Entry {
  const { detail, correctionId } = event.data;
  const { [detail]: _, ...otherCorrections } = entry.corrections ?? {};
  const proposedCorrection = event.type === 'CorrectionProposed' && {
    [detail]: { correctionId, by: event.metadata.actor },
  };
  return { ...entry, corrections: { ...otherCorrections, ...proposedCorrection } };
}

export const correctionFolds = {
  CorrectionProposed: withCorrection,
  CorrectionConfirmed: withCorrection,
  CorrectionRejected: withCorrection,
};
