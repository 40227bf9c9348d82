import type { Type } from '@nestjs/common';
import { plainToInstance } from 'class-transformer';
import { validateSync } from 'class-validator';
import { LRUCache } from 'lru-cache';
import { badInput } from '../http/fault';

/** Longer arguments, such as a whole file, are not remembered. */
const maxKeyLength = 2_000;

/**
 * The arguments that have passed validation. The key is the name of their class and their JSON. The value is the class
 * itself, since two classes may have the same name.
 */
const validArguments = new LRUCache<string, Type>({ max: 10_000 });

/**
 * Validates the arguments of a field with class-validator, as Nest's `ValidationPipe` would. Valid arguments are
 * remembered, since the same queries are sent again and again.
 * @throws Fault BAD_USER_INPUT, since a query has no payload for refusals
 */
export function checkArguments<Args extends object>(type: Type<Args>, args: Args): void {
  const key = `${type.name} ${JSON.stringify(args)}`;
  if (validArguments.get(key) === type) return;
  // GraphQL has checked the types already. A class with only enums has no rules of its own.
  const options = { stopAtFirstError: true, forbidUnknownValues: false };
  const [error] = validateSync(plainToInstance(type, args), options);
  if (error) {
    const { property: field, constraints = {} } = error;
    const [message] = Object.values(constraints);
    throw badInput(`${field} ${message}.`, { field });
  }
  if (key.length < maxKeyLength) validArguments.set(key, type);
}
