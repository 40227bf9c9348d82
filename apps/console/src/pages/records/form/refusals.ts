// Refuses a name in the form of a record if it is missing or unknown, or if several parties share it.
import type { Refusal } from '@jointly/console-contract';
import { refuse } from '../../../forms/refuse';
import type { Names } from '../../../parts/pickers/names';

export function refuseMember(typed: string, path: string, members: Names): Refusal {
  if (!typed) return refuse('ROW_WITHOUT_MEMBER', path);
  return members.isShared(typed) ? refuseShared(typed, path, members) : refuse('NO_MEMBER_OF_NAME', path, { typed });
}

export function refuseShared(typed: string, path: string, names: Names): Refusal {
  const namesakes = names.suggest(typed).map(({ name }) => name);
  return refuse('NAME_SHARED', path, { typed, names: namesakes.join(', ') });
}
