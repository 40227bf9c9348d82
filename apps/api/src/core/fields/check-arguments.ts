import type { Type } from '@nestjs/common';
import { plainToInstance } from 'class-transformer';
import { validateSync } from 'class-validator';
import { LRUCache } from 'lru-cache';
import { badInput } from '../http/fault';

/** Each entry has the class that accepted the arguments, since two classes may have the same name. */
const validArguments = new LRUCache<string, Type>({ max: 10_000 });

/**
 * Checks the arguments of a query, which has no payload for refusals. Valid arguments are remembered, since the same
 * queries are sent again and again. @throws Fault
 */
export function checkArguments<Args extends object>(type: Type<Args>, args: Args): void {
  const key = `${type.name} ${JSON.stringify(args)}`;
  if (validArguments.get(key) === type) return;
  // GraphQL has checked the types already. A class with only enums has no rules of its own.
  const checks = { stopAtFirstError: true, forbidUnknownValues: false };
  const [wrong] = validateSync(plainToInstance(type, args), checks);
  if (wrong) {
    const { property: field, constraints = {} } = wrong;
    throw badInput(`${field} ${Object.values(constraints)[0]}.`, { field });
  }
  // A whole file is not kept.
  if (key.length < 2_000) validArguments.set(key, type);
}
