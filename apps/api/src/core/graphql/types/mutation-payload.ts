import { Field, InterfaceType } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import {
  instantSchema,
  formatFigure,
  optional,
  remedySchema,
  described,
  inputRefusals,
  type Instant,
  moneySchema,
  nullable,
  quantitySchema,
  type Refusal,
} from '@jointly/kernel';
import { ConsistencyToken } from './scalars';
import { refusalCodeSchema } from '@jointly/domain';
import { defineDocument } from '@jointly/read-models';
import { toOutputType } from './output';

/** The input fields that every mutation has beside its command's data. */
export const envelope = Type.Object({
  idempotencyKey: described(
    Type.String({ minLength: 1, maxLength: 200 }),
    'Chosen by the client, a new one for each intended action. The same input with the same key is carried out once and gets the same answer.',
  ),
});
export type Envelope = Static<typeof envelope> & { readonly occurredAt?: Instant };

/** An additional field of mutations that can be recorded afterwards. */
export const occurredAtField = {
  occurredAt: optional(
    instantSchema,
    'When it happened, if it is recorded later. If this is absent, it happens now. Deadlines are checked against the time of recording.',
  ),
};

const occurredAtSchema = Type.Object(occurredAtField);

/** Refuses a time that is too early for an event's fields. The command itself refuses one in the future. */
export const earlyTimeRefusals = ({ occurredAt }: Envelope) =>
  occurredAt && occurredAt < '1900' ? inputRefusals(occurredAtSchema, { occurredAt }) : [];

const figureShape = defineDocument('NamedFigure', 'A figure in the message of a refusal.', {
  name: described(Type.String(), 'Its name, such as "limit", "most" or "version".'),
  text: described(Type.String(), 'The text in the message, such as "12.50 ETB", "300 kg" or "3".'),
  money: nullable(moneySchema, 'Set if it is an amount.'),
  quantity: nullable(quantitySchema, 'Set if it is a quantity.'),
});

export const userErrorShape = defineDocument('UserError', 'Why an action was refused, or would be.', {
  code: described(refusalCodeSchema, 'The error code, for programs.'),
  message: described(
    Type.String(),
    'What happened and what to do, for people, in the language of the header Accept-Language. Programs should use `code`.',
  ),
  path: nullable(Type.String(), 'The input field that it is about, such as "quantity.value" or "lines.1.amount".'),
  values: described(Type.Array(figureShape), 'The figures in the message, for programs.'),
  remedy: described(remedySchema, 'What to do.'),
});
export type UserError = Static<typeof userErrorShape>;

const userErrorsType = toOutputType([userErrorShape]);

/** Joins "payments.3" and "amount" to "payments.3.amount". The result is null if both are empty. */
function joinPath(within: string, field: string | undefined): string | null {
  if (within && field) return `${within}.${field}`;
  return within || field || null;
}

/** A refusal in the form of the API. @param within the path of the refused part in the input */
export const userError = ({ code, message, field, values = {}, remedy }: Refusal, within = ''): UserError => ({
  code,
  message,
  remedy,
  path: joinPath(within, field),
  values: Object.entries(values).map(([name, value]) => ({
    name,
    text: formatFigure(value),
    money: typeof value === 'object' && 'minor' in value ? value : null,
    quantity: typeof value === 'object' && 'unit' in value ? value : null,
  })),
});

@InterfaceType({ description: 'The fields that every mutation returns.' })
export abstract class MutationPayload {
  @Field(() => ConsistencyToken, {
    nullable: true,
    description:
      'Send it with the next request in the header Jointly-At-Least, and the answer includes what was written. Null if the input was invalid.',
  })
  consistencyToken!: string | null;

  @Field(() => userErrorsType, {
    description: 'Empty if the action was carried out. Otherwise nothing was done, and this says why.',
  })
  userErrors!: UserError[];
}
