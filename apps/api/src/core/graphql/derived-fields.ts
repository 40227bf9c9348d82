import type { Type } from '@nestjs/common';
import { defineRemainingMutations } from '../commands/register-commands';
import { derivedFields } from '../fields/define-field';

/** The fields that no module lists, since they follow from what the modules register. */
export function listDerivedFields(): readonly Type[] {
  // Making a mutation also adds the fields of its payload to the list.
  const mutations = defineRemainingMutations();
  derivedFields.push(...mutations);
  return derivedFields;
}
