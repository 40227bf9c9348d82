// An entry of a menu opens its form at the address of its page, with `?form=<mutation>&row=<id>`.
import type { Visit } from '../../visit';

/** `again` names an earlier entry that fills the form. `currency` and `supplier` are choices within it. */
const formParameters = new Set(['form', 'row', 'again', 'currency', 'supplier']);

/** Whether the address opens this form for any row. Long lists of options are loaded only then. */
export const isOpened = ({ address }: Visit, name: string): boolean => address.searchParams.get('form') === name;

/** The page's address with this form open. Without a form, it is the address of the page itself. */
export function addressWithForm({ address }: Visit, form?: Readonly<Record<'form' | 'row', string>>): string {
  const otherParameters = [...address.searchParams].filter(([name]) => !formParameters.has(name));
  const query = new URLSearchParams([...otherParameters, ...Object.entries(form ?? {})]);
  return query.size > 0 ? `${address.pathname}?${query}` : address.pathname;
}
