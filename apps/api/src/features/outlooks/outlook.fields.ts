// The query `outlooks`: what a person should know about a form before they fill it in.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { ArrayMaxSize } from 'class-validator';
import { mapAsync } from 'es-toolkit';
import {
  associationBook,
  enterpriseIdSchema,
  personIdSchema,
  shareSchema,
  thirdPersonRuleSchema,
} from '@jointly/domain';
import { described, inputRefusals, moneySchema, nullable, optional } from '@jointly/kernel';
import { consortia, defineDocument, directory } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { inputType } from '../../core/graphql/types/input';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { badInput } from '../../core/http/fault';
import { draftSchema, readDraft, type DraftInput } from './draft';
import { findSenderRefusal } from './sender';
import { listThirdPersons } from './third-persons';

const thirdPersonShape = defineDocument('ThirdPersonCase', 'A case in which two officers are not enough.', {
  rule: described(thirdPersonRuleSchema, 'Why a third person has to approve.'),
  enterpriseId: optional(enterpriseIdSchema, 'The officer’s firm that the entry would have to concern.'),
  personId: optional(personIdSchema, 'The officer whom the entry would have to concern.'),
  limit: optional(moneySchema, 'The amount above which the rule applies.'),
  tolerance: optional(shareSchema, 'The share by which an invoice may exceed the agreed sum.'),
  isNamed: described(
    Type.Boolean(),
    'Whether the known ids already point to this firm or officer, or to an action in which it may gain.',
  ),
  hasNobody: described(Type.Boolean(), 'Whether nobody could be the third person at present.'),
});

const outlookShape = defineDocument('Outlook', 'What is known about a mutation before its input is filled in.', {
  refusal: nullable(userErrorShape, 'Why the viewer has no right to send it. Null if some input may be accepted.'),
  thirdPersonCases: described(
    Type.Array(thirdPersonShape),
    'When it would need a third person. Empty unless the viewer keeps the book or splits an expense. For officers’ records, see `recordThirdPerson`.',
  ),
});

class OutlooksArgs {
  @OptionalArg([inputType('DraftInput', draftSchema)], 'The mutations to check, 100 at most.')
  @ArrayMaxSize(100, { message: 'must have 100 entries at most' })
  drafts?: DraftInput[] | null;

  @OptionalArg(ID, 'The joint action or consortium in which they would be sent, where their ids don’t say so.')
  about?: string | null;
}

export const outlooks = defineField('Query', 'outlooks', {
  description:
    'For each draft, in their order: whether the viewer lacks the right to send it, and when it would need a third person. Nothing is recorded. `viewerActions` says whether the stage of a joint action allows it.',
  type: [outlookShape],
  args: OutlooksArgs,
  cost: 1_000,
  waitsFor: [directory, consortia],
  answer: (viewer, { drafts, about }, models) =>
    mapAsync(drafts ?? [], async (input) => {
      const [fault] = inputRefusals(draftSchema, input);
      if (fault) throw badInput(fault.message, { field: 'drafts' });
      const draft = readDraft(input, about ?? associationBook);
      const refusal = draft && (await findSenderRefusal(draft, viewer, models));
      if (refusal) return { refusal: userError(refusal), thirdPersonCases: [] };
      return { refusal: null, thirdPersonCases: draft ? await listThirdPersons(draft, viewer, models) : [] };
    }),
});
