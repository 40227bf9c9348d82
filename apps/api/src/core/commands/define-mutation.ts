import type { Type } from '@nestjs/common';
import { Type as Schema } from '@sinclair/typebox';
import type { AnyCommandDefinition, JsonObject } from '@jointly/kernel';
import { fieldName } from '../graphql/types/field-name';
import { domainData, explainWrongCurrency, inputType } from '../graphql/types/input';
import { envelope, type Envelope, type UserError } from '../graphql/types/mutation-payload';
import { payloadType } from './payload';
import { defineField, type Instances } from '../fields/define-field';
import type { FieldRequest, Provided } from '../fields/resolver';
import type { Answer, MutationHandler, RunOptions } from './handler';
import { describeKeptFields, listKeptFields } from './kept-fields';
import { Mutations } from './mutations.service';

interface MutationRequest extends FieldRequest {
  /** The paths of the absent fields that keep their earlier value. */
  readonly keptFields: readonly string[];
  /** Carries out the commands that `handle` sends. A mutation about a list calls it once for each entry. */
  readonly run: (
    envelope: Envelope,
    data: JsonObject,
    handle: MutationHandler,
    options?: RunOptions,
  ) => Promise<Answer>;
}

interface MutationField<Input, Services extends readonly Provided[]> {
  /** The type of the payload. It is needed only if the payload has more than the fields that all payloads have. */
  readonly type?: Type;
  readonly cost?: number;
  /** The providers that Nest injects. `resolve` gets them after `request`, in this order. */
  readonly inject?: Services;
  /** `input` is converted as commands need it: amounts are in minor units, and no field is null unless it is invalid. */
  resolve(input: Input, request: MutationRequest, ...services: Instances<Services>): Promise<Answer>;
}

/** The cost of writing in the work budget. It is higher than the time suggests, since events are stored forever. */
const writingCost = 500;

/**
 * Declares a field of `Mutation`, with the input and the payload that all mutations have. Use `mutation()` instead,
 * unless the mutation needs a provider or answers for a whole list.
 */
export function defineMutation<Input extends Envelope, const Services extends readonly Provided[] = []>(
  command: Pick<AnyCommandDefinition, 'type' | 'description' | 'input'>,
  field: MutationField<Input, Services>,
): Type {
  const { type: name, description } = command;
  const { type = payloadType({ name }), cost = writingCost, inject, resolve } = field;
  // The envelope has the input fields of every mutation, which is the idempotency key.
  const inputSchema = Schema.Object({ ...envelope.properties, ...command.input.properties }, { description });
  const providers: readonly [typeof Mutations, ...Provided[]] = [Mutations, ...(inject ?? [])];
  return defineField('Mutation', fieldName(name), {
    description: describeKeptFields(name, description),
    input: inputType(`${name}Input`, inputSchema),
    type,
    cost,
    inject: providers,
    async resolve(sentInput: object, request, mutations, ...services) {
      const input = domainData(inputSchema, sentInput) as unknown as Input;
      const run: MutationRequest['run'] = (...args) => mutations.run(request.context, ...args);
      const keptFields = listKeptFields(name, sentInput, request.context.absentFields);
      const answer = await resolve(input, { ...request, run, keptFields }, ...(services as Instances<Services>));
      return { ...answer, userErrors: answer.userErrors.map((error) => blameCurrency(error, sentInput)) };
    },
  });
}

/** Only the message names the currency. The path stays that of the amount, where programs expect it. */
function blameCurrency(error: UserError, sentInput: object): UserError {
  const message = error.code === 'INVALID_INPUT' && explainWrongCurrency(sentInput, error.path);
  return message ? { ...error, message } : error;
}
