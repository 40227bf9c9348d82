// Gives the commands of an aggregate their mutations, so that no list in the API has to name them.
import type { Type } from '@nestjs/common';
import { systemOnly } from '@jointly/domain';
import type { AnyAggregate, AnyCommandDefinition } from '@jointly/kernel';
import { hasMutation, mutation } from './mutation';
import type { PayloadField } from './payload';

const registered = new Map<string, { command: AnyCommandDefinition; returns: readonly PayloadField[] }>();

/**
 * Offers every command of the aggregate that people send by itself. Its payload has the fields `returns`. A command
 * that needs further options, such as `creates`, is listed with `mutation()` in a module's providers.
 */
export const RegisterCommands =
  ({ commands }: AnyAggregate, returns: readonly PayloadField[]): ClassDecorator =>
  () => {
    for (const command of commands)
      if (!command.isStep && !command.policies.includes(systemOnly)) registered.set(command.type, { command, returns });
  };

/** Whether the API has a mutation for this command. */
export const isOffered = (command: string): boolean => hasMutation(command) || registered.has(command);

/** The mutations for the registered commands that have none yet. Call it when all modules are loaded. */
export const defineRemainingMutations = (): Type[] =>
  [...registered.values()]
    .filter(({ command }) => !hasMutation(command.type))
    .map(({ command, returns }) => mutation(command, { returns }));
