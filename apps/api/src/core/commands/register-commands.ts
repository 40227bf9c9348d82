// Gives the commands of an aggregate their mutations, so that no list in the API has to name them.
import type { Type } from '@nestjs/common';
import { systemOnly } from '@jointly/domain';
import type { AnyAggregate, AnyCommandDefinition } from '@jointly/kernel';
import { hasMutation, mutation } from './mutation';
import type { PayloadField } from './payload';

const registeredCommands = new Map<string, { command: AnyCommandDefinition; returns: readonly PayloadField[] }>();

/**
 * A decorator for a feature's module. It gives each command of the aggregate a mutation, whose payload has the fields
 * `returns`. Commands that are only a step of another mutation, or that only the server sends, get none. A command that
 * needs further options, such as `creates`, is listed with `mutation()` in a module's providers.
 */
export function RegisterCommands({ commands }: AnyAggregate, returns: readonly PayloadField[]): ClassDecorator {
  return () => {
    for (const command of commands) {
      const isInternal = command.isStep || command.policies.includes(systemOnly);
      if (!isInternal) registeredCommands.set(command.type, { command, returns });
    }
  };
}

/** Whether the API has a mutation for this command. */
export const isOffered = (command: string): boolean => hasMutation(command) || registeredCommands.has(command);

/** Makes the mutations for the registered commands that have none yet. Call it when all modules are loaded. */
export const defineRemainingMutations = (): Type[] =>
  [...registeredCommands.values()]
    .filter(({ command }) => !hasMutation(command.type))
    .map(({ command, returns }) => mutation(command, { returns }));
