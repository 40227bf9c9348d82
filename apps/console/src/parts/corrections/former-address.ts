import type { Mutation } from '../../api/mutations';
import type { Visit } from '../../visit';

/** Earlier versions opened some forms with a parameter such as `?edit`. This changes the visit's address to `?form=`. */
export function openFormByParameter({ address: { searchParams } }: Visit, parameter: string, mutation: Mutation): void {
  if (!searchParams.has(parameter)) return;
  searchParams.delete(parameter);
  searchParams.set('form', mutation);
}
