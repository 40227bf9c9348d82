// A supplier that is added beside a form is then selected in that form.
import type { MemberVisit } from '../../visit';

/** The page to show after a supplier was added. The server replaces `{id}`, which must not be encoded. */
export function linkWithAddedSupplier({ address }: MemberVisit): string {
  const kept = [...address.searchParams].filter(([name]) => ['from', 'again', 'suggestion'].includes(name));
  return `${address.pathname}?${new URLSearchParams([...kept, ['added', '']]).toString()}{id}`;
}

export const findAddedSupplier = ({ address }: MemberVisit, suppliers: readonly { readonly id: string }[]) =>
  suppliers.find(({ id }) => id === address.searchParams.get('added'))?.id;
